// The record of a run: every event, note, random draw and committed change, and which component decided each
// change and when. Explanations use only this record, so they are the same whenever they are requested. It
// holds the replayed world, never the original. Events are identified by their sequence number, `seq`.

import type { Container } from '../../simulation/agent/container.ts';
import { type SwarmState, SwarmView } from '../../simulation/cluster/swarm-view.ts';
import type { SwarmTypes, SwarmWorld } from '../../simulation/cluster/types.ts';
import { isFault, recordOf } from '../../simulation/faults/records.ts';
import type { Update } from '../../simulation/manager/orchestrator/update.ts';
import type { ReactorJob } from '../../simulation/manager/reactors.ts';
import type { ManagerState } from '../../simulation/manager/state.ts';
import { defaultClusterSpec } from '../../simulation/model/defaults.ts';
import type { Kind, Node, Service, Task } from '../../simulation/model/objects.ts';
import type { ClusterSpec } from '../../simulation/model/spec.ts';
import { lastIndex } from '../../simulation/raft/index.ts';
import { assert } from '../../simulation/sim/assert.ts';
import type { Input, Sender, SimEvent } from '../../simulation/sim/event.ts';
import type { Watcher } from '../../simulation/sim/world.ts';
import type { StoreEvent } from '../../simulation/store/event.ts';
import type { Reader } from '../../simulation/store/reader.ts';
import { reader } from '../../simulation/store/store.ts';
import { type Commit, watchCommits } from '../observe/events/change-feed.ts';
import { ServiceOutages } from '../observe/outages/service-outages.ts';
import { SplitVotes } from '../observe/raft/split-vote.ts';
import type { RequestTraces } from '../observe/view-model/network/request-traces.ts';
import type { SplitVote } from '../observe/view-model/view-model.ts';
import { type ReplayableRun, replay, replayBefore, replayModified, replayRequests } from './replay.ts';
import { ContainerHistory } from './tasks/container-history.ts';

export type Event = SimEvent<SwarmTypes>;

/** Whether an event came from outside, as a command or a fault does, and not from another event. */
export function isExternal({ cause }: Event): boolean {
  return cause === 0;
}

/** The origin of a transaction: the leader, and the job of the leader's component that asked for it. */
export interface ChangeOrigin {
  readonly host: string;
  readonly job: ReactorJob;
  /** The event in which the job was queued. */
  readonly requested: number;
  /** The event in which the transaction was proposed. */
  readonly begun: number;
}

/** A committed change of one record. `seq` is the event in which the first manager applied it. */
export interface Change<K extends Kind = Kind> {
  readonly at: number;
  readonly seq: number;
  /** Its position in `RunRecord.changes`. */
  readonly index: number;
  readonly host: string;
  readonly event: StoreEvent<K>;
  /** Undefined if the transaction's origin was not recorded. */
  readonly origin: ChangeOrigin | undefined;
}

/** A random number: `drawn` lies in [0, `bound`), and comes from the named random stream. */
export interface Draw {
  readonly stream: string;
  readonly bound: number;
  readonly drawn: number;
  /** The event during which it was drawn. */
  readonly seq: number;
  readonly at: number;
}

/** Something that a machine reported to observers during event `seq`, such as a won election. */
export interface Note {
  readonly at: number;
  readonly host: string;
  readonly note: SwarmTypes['note'];
  readonly seq: number;
}

/** An updater, and when it was first seen. It keeps its final state after it has finished. */
export interface RecordedUpdate {
  readonly update: Update;
  readonly seq: number;
  readonly at: number;
  /** By task ID, the event in which the updater counted the task as failed. */
  readonly countedFailures: Map<string, number>;
}

/** A container's image behaviour, missing dependency and termination signal when one of its timers fired. */
export type ContainerState = Pick<Container, 'behaviour' | 'lacks' | 'signalled'>;

export class RunRecord implements Watcher<SwarmTypes> {
  /** The original, for further replays. */
  readonly run: ReplayableRun;
  readonly world: SwarmWorld;
  /** When the record begins, if another release ran the world until then. */
  readonly since: number | undefined;
  /** In the order in which they were handled. */
  readonly events: Event[] = [];
  readonly notes: Note[] = [];
  readonly draws: Draw[] = [];
  readonly changes: Change[] = [];
  readonly updates: RecordedUpdate[] = [];
  /** The split votes, each with the event that settled it. */
  readonly splitVotes: (SplitVote & { readonly seq: number; readonly at: number })[] = [];
  /** The origin of each transaction that was proposed, by `TERM/INDEX` of its entry. */
  readonly proposals = new Map<string, ChangeOrigin>();
  /** The state of a container when one of its timers fired, by the sequence number of the timer event. */
  readonly containers = new Map<number, ContainerState>();
  /** The containers that belong to no service. */
  readonly standalone: ContainerHistory;
  readonly outages: ServiceOutages;
  /** The machines that each fault has hit, by its sequence number. */
  readonly hits = new Map<number, readonly string[]>();
  /** The sequence numbers of the events in which the registry went down. */
  readonly registryOutages = new Set<number>();
  /** By node ID, the last command or fault that could take that identity from its machine. */
  readonly departures = new Map<string, Event>();
  /** The index of each event in `events`, by its sequence number. */
  readonly #positions = new Map<number, number>();
  readonly #noOpFaults = new Set<number>();
  readonly #changesBySeq = new Map<number, Change[]>();
  #swarm: SwarmState | undefined;
  #foundings: readonly Event[] | undefined;
  #senders: ReadonlyMap<unknown, Sender | undefined> | undefined;
  /** Caches the last past state requested, because the next question is often about the same moment. */
  #past: { readonly seq: number; readonly world: SwarmWorld } | undefined;
  /** How many events were handled before the record begins. */
  readonly #skippedEvents: number;
  /** When each waiting job was first seen in the writer's queue. */
  readonly #requested = new Map<ReactorJob, number>();
  /** The transaction in flight, by manager. */
  readonly #inFlight = new Map<string, ChangeOrigin & { readonly request: number }>();
  readonly #updates = new Map<Update, RecordedUpdate>();
  readonly #splitVotes = new SplitVotes();
  readonly #nodeNames = new Map<string, string>();

  private constructor(run: ReplayableRun, world: SwarmWorld) {
    this.run = run;
    this.world = world;
    this.standalone = new ContainerHistory(world);
    this.outages = new ServiceOutages(world);
    watchCommits(world, (commit) => this.#commit(commit));
    this.#skippedEvents = world.handled;
    this.since = world.handled === 0 ? undefined : world.now;
    for (const { id, description } of stateOf(world)?.list('node') ?? []) {
      this.#nodeNames.set(id, description?.hostname ?? id);
    }
  }

  /** Replays `run` up to its current time and records it. */
  static of(run: ReplayableRun): RunRecord {
    return RunRecord.#record(run);
  }

  /** The paths of the run's requests. It takes another replay. */
  requestTraces(): RequestTraces {
    return replayRequests(this.run);
  }

  /** The record of the run as if it had ended with event `seq`. It knows nothing that came later. */
  until(seq: number): RunRecord {
    const position = this.#positions.get(seq);
    assert(position !== undefined, `event ${seq} was handled in the run`);
    const { at } = this.eventOf(seq);
    if (at === this.world.now && this.events.slice(position + 1).every((event) => !isExternal(event)))
      return this;
    const handled = this.#skippedEvents + position + 1;
    const { seed, origin, digest, journal } = this.run;
    const earlierInputs = journal.filter(({ after }) => after < handled);
    return RunRecord.#record({ seed, origin, digest, journal: earlierInputs, handled, now: at }, handled);
  }

  /** @param events stop after this many, and do not compare digests */
  static #record(run: ReplayableRun, events?: number): RunRecord {
    let record: RunRecord | undefined;
    replay(run, {
      ...(events !== undefined && { events }),
      watcher: (world) => {
        record = new RunRecord(run, world);
        return record;
      },
    });
    assert(record !== undefined, 'a run made again is watched');
    return record;
  }

  // Recording.

  event(event: Event): void {
    this.#positions.set(event.seq, this.events.length);
    this.events.push(event);
    if (event.kind === 'fault' && changesNothing(this.world, event.body)) this.#noOpFaults.add(event.seq);
    if (event.kind === 'fault' && isFault(event.body)) {
      const fault = event.body;
      const hosts = fault.kind === 'firewall' ? [fault.host] : recordOf(fault).count?.hits(fault, this.world);
      if (hosts !== undefined) this.hits.set(event.seq, hosts);
    }
    this.#noteDeparture(event);
    if (stopsRegistry(this.world, event.body)) this.registryOutages.add(event.seq);
    if (event.body.kind !== 'agent.container') return;
    const container = containerOf(this.world, event.to, event.body.taskId);
    if (container === undefined) return;
    const { behaviour, lacks, signalled } = container;
    this.containers.set(event.seq, { behaviour, lacks, signalled });
  }

  #noteDeparture(event: Event): void {
    const { body, to } = event;
    const host =
      body.kind === 'node.leave'
        ? to
        : body.kind === 'wipe' || body.kind === 'write-files'
          ? body.host
          : undefined;
    const nodeId = host && this.nodeId(host);
    if (nodeId) this.departures.set(nodeId, event);
  }

  draw(stream: string, bound: number, drawn: number, seq: number): void {
    this.draws.push({ stream, bound, drawn, seq, at: this.world.now });
  }

  note(host: string, note: SwarmTypes['note'], seq: number): void {
    const at = this.world.now;
    this.notes.push({ at, host, note, seq });
    this.#splitVotes.note(host, note);
  }

  #commit({ host, entry, events }: Commit): void {
    const { at, seq } = this.last;
    // The leader that proposed the entry may not be the one that commits it.
    const origin = this.proposals.get(`${entry.term}/${entry.index}`);
    const first = this.changes.length;
    const changes = events.map((event, i): Change => ({ at, seq, index: first + i, host, event, origin }));
    this.changes.push(...changes);
    this.#changesBySeq.set(seq, [...this.changesIn(seq), ...changes]);
    for (const event of events) {
      if (event.kind === 'node' && event.action !== 'remove') {
        this.#nodeNames.set(event.id, event.after.description?.hostname ?? event.id);
      }
    }
  }

  handled(event: Event): void {
    const { to, seq, at } = event;
    this.standalone.update(event);
    this.outages.update(event);
    const split = this.#splitVotes.take(this.world);
    if (split !== undefined) this.splitVotes.push({ ...split, seq, at });
    if (to === '') return;
    const manager = managerOn(this.world, to);
    const leadership = manager?.leadership;
    if (manager === undefined || leadership === undefined) {
      this.#inFlight.delete(to);
      return;
    }
    for (const job of leadership.queue) if (!this.#requested.has(job)) this.#requested.set(job, seq);
    const { inFlight, reactors } = leadership;
    if (inFlight === undefined) this.#inFlight.delete(to);
    else if (this.#inFlight.get(to)?.request !== inFlight.request) {
      const { job, request } = inFlight;
      const requested = this.#requested.get(job) ?? seq;
      const origin = { host: to, job, requested, begun: seq, request };
      this.#inFlight.set(to, origin);
      this.proposals.set(`${leadership.term}/${lastIndex(manager.raft.log)}`, origin);
    }
    for (const { updates } of reactors === undefined ? [] : [reactors.replicated, reactors.global]) {
      for (const update of updates.active.values()) {
        let seen = this.#updates.get(update);
        if (seen === undefined) {
          seen = { update, seq, at, countedFailures: new Map() };
          this.#updates.set(update, seen);
          this.updates.push(seen);
        }
        if (seen.countedFailures.size === update.failedTasks.size) continue;
        for (const taskId of update.failedTasks)
          if (!seen.countedFailures.has(taskId)) seen.countedFailures.set(taskId, seq);
      }
    }
  }

  // Queries.

  /** @throws Error if no event with that sequence number was handled */
  eventOf(seq: number): Event {
    const event = this.events[this.#positions.get(seq) ?? -1];
    assert(event !== undefined, `event ${seq} was handled in the run`);
    return event;
  }

  /** The command line behind an input event. Undefined for other events, and if it was not recorded. */
  senderOf({ body }: Event): Sender | undefined {
    this.#senders ??= new Map(
      this.world.journal.map(({ input, sender }) => [
        input.kind === 'fault' ? input.fault : input.body,
        sender,
      ]),
    );
    return this.#senders.get(body);
  }

  /** Whether an event is a fault that changed nothing, such as crashing a machine that was already off. */
  isNoOpFault({ seq }: Event): boolean {
    return this.#noOpFaults.has(seq);
  }

  /** The changes that were committed while an event was handled. */
  changesIn(seq: number): readonly Change[] {
    return this.#changesBySeq.get(seq) ?? [];
  }

  /** The changes of records of one kind, in order. */
  changesOf<K extends Kind>(kind: K): readonly Change<K>[] {
    return this.changes.filter((change): change is Change<K> => change.event.kind === kind);
  }

  /** The last event up to and including `seq` that satisfies `test`. */
  lastEvent(seq: number, test: (event: Event) => boolean): Event | undefined {
    for (let i = this.#positions.get(seq) ?? -1; i >= 0; i--) {
      const event = this.events[i];
      if (event !== undefined && test(event)) return event;
    }
    return undefined;
  }

  /** The events after the event `from`, up to and including `to`. */
  eventsBetween(from: number, to: number): readonly Event[] {
    return this.events.slice((this.#positions.get(from) ?? -1) + 1, (this.#positions.get(to) ?? -1) + 1);
  }

  /** The last change before `change` that satisfies `test`. */
  lastChange(change: Change, test: (change: Change) => boolean): Change | undefined {
    for (let i = change.index - 1; i >= 0; i--) {
      const earlier = this.changes[i];
      if (earlier !== undefined && test(earlier)) return earlier;
    }
    return undefined;
  }

  /** The sequence number of the event handled before event `seq`. */
  previous(seq: number): number {
    return this.events[(this.#positions.get(seq) ?? 0) - 1]?.seq ?? 0;
  }

  /** Whether event `a` was handled before event `b`. */
  isBefore(a: number, b: number): boolean {
    return (this.#positions.get(a) ?? -1) < (this.#positions.get(b) ?? -1);
  }

  /** The last draw from a random stream in event `seq` or earlier. */
  lastDraw(stream: string, seq: number): Draw | undefined {
    return this.draws.findLast((draw) => draw.stream === stream && !this.isBefore(seq, draw.seq));
  }

  /** Replays the run and returns a copy of the world right after event `seq`. The caller may modify it. */
  worldAfter(seq: number): SwarmWorld {
    const position = this.#positions.get(seq);
    assert(position !== undefined, `event ${seq} was handled in the run`);
    if (this.#past?.seq !== seq) {
      this.#past = { seq, world: replay(this.run, { events: this.#skippedEvents + position + 1 }) };
    }
    return this.#past.world.fork();
  }

  /** Replays the run until just before a time, without its inputs from then on. */
  worldBefore(time: number): SwarmWorld {
    return replayBefore(this.run, time);
  }

  /** Replays the run with modified inputs, until `test` is true or the end time of this run is reached. */
  worldIf(
    change: (input: Input<SwarmTypes>) => Input<SwarmTypes>,
    test: (world: SwarmWorld) => boolean,
  ): SwarmWorld {
    return replayModified(this.run, change, test);
  }

  /** The swarm at the end of the run. */
  get swarm(): SwarmState {
    this.#swarm ??= SwarmView.of(this.world);
    return this.#swarm;
  }

  /** The commands `docker swarm init` that were not refused, with or without `--force-new-cluster`. */
  get foundings(): readonly Event[] {
    this.#foundings ??= this.events.filter(
      ({ body }) =>
        body.kind === 'node.init' &&
        !this.notes.some(
          ({ note }) => note.kind === 'answer' && note.command === body.command && 'error' in note,
        ),
    );
    return this.#foundings;
  }

  /** The last event of the run. */
  get last(): Event {
    const event = this.events.at(-1);
    assert(event !== undefined, 'a run has events');
    return event;
  }

  /** The final store of the running manager that has applied the most; undefined if no manager is running. */
  state(): Reader | undefined {
    return stateOf(this.world);
  }

  /** The leader at the end of the run. If several managers claim to lead, the one with the highest term. */
  leader(): Leader | undefined {
    return leaderOf(this.world);
  }

  /** A node's host name. */
  nodeName(nodeId: string): string {
    return this.#nodeNames.get(nodeId) ?? nodeId;
  }

  /** The ID of the latest node on this machine, if it was ever one. */
  nodeId(host: string): string | undefined {
    return [...this.#nodeNames].findLast(([, name]) => name === host)?.[0];
  }

  /**
   * A name like `web.3`. Tasks without a slot (global services, and the first task of a job) use the name of
   * their current or future node. A network attachment has the name of its container.
   */
  taskName({ id, serviceAnnotations: { name }, slot, nodeId, spec }: Task): string {
    if (spec.attachment !== undefined)
      return this.standalone.get(spec.attachment)?.container.config.name ?? spec.attachment;
    if (slot !== 0) return `${name}.${slot}`;
    return `${name}.${this.nodeName(nodeId === '' ? this.#eventualNode(id) : nodeId)}`;
  }

  /** The node that a task was eventually assigned to; empty if it never had one. */
  #eventualNode(taskId: string): string {
    const change = this.changesOf('task').findLast(({ event }) => event.id === taskId);
    if (change === undefined) return '';
    return change.event.action === 'remove' ? change.event.before.nodeId : change.event.after.nodeId;
  }

  /** A task as it was created, even if it has been deleted. */
  taskOf(id: string): Task | undefined {
    const { event } = this.changesOf('task').find((change) => change.event.id === id) ?? {};
    return event && (event.action === 'remove' ? event.before : event.after);
  }

  /** The name of a task or standalone container by ID, even if it has been deleted. */
  taskNameOf(id: string): string {
    const task = this.taskOf(id);
    return task === undefined ? (this.standalone.get(id)?.container.config.name ?? id) : this.taskName(task);
  }

  /** The image of a task or standalone container by ID. */
  imageOf(id: string): string {
    return this.taskOf(id)?.spec.container.image ?? this.standalone.get(id)?.container.config.image ?? '';
  }

  /** The name of an object by ID, even if it has been deleted; the ID itself if it never existed. */
  nameOf(kind: 'service' | 'config' | 'secret' | 'network' | 'volume', id: string): string {
    const { event } = this.changesOf(kind).find((change) => change.event.id === id) ?? {};
    if (event === undefined) return id;
    return (event.action === 'remove' ? event.before : event.after).spec.name;
  }

  /** The swarm's settings at the time of event `seq`. */
  clusterSpec(seq: number): ClusterSpec {
    const last = this.changesOf('cluster').findLast((change) => !this.isBefore(seq, change.seq));
    return last === undefined || last.event.action === 'remove' ? defaultClusterSpec : last.event.after.spec;
  }

  /** A service as it was before event `seq`. */
  serviceBefore(serviceId: string, seq: number): Service | undefined {
    return this.#before('service', serviceId, seq);
  }

  /** A node as it was before event `seq`. */
  nodeBefore(nodeId: string, seq: number): Node | undefined {
    return this.#before('node', nodeId, seq);
  }

  #before<K extends 'service' | 'node'>(kind: K, id: string, seq: number) {
    const last = this.changesOf(kind).findLast(
      (change) => change.event.id === id && this.isBefore(change.seq, seq),
    );
    return last === undefined || last.event.action === 'remove' ? undefined : last.event.after;
  }
}

function changesNothing(world: SwarmWorld, fault: Event['body']): boolean {
  switch (fault.kind) {
    case 'crash':
    case 'stop':
      return !world.isUp(fault.host) && !world.hasExited(fault.host);
    case 'restart':
      return world.isUp(fault.host);
    case 'pause':
      return !world.isUp(fault.host) || world.isPaused(fault.host);
    case 'resume':
      return !world.isPaused(fault.host);
    default:
      return false;
  }
}

function stopsRegistry(world: SwarmWorld, body: Event['body']): boolean {
  if (body.kind !== 'configure' || body.config.role !== 'registry' || !body.config.state.down) return false;
  const before = world.configOf(body.host);
  return before.role === 'registry' && !before.state.down;
}

export type Leader = readonly [host: string, manager: ManagerState];

/** All managers that claim to lead. */
export function leadersOf(world: SwarmWorld): readonly Leader[] {
  return world.hostNames().flatMap((host): readonly Leader[] => {
    const manager = managerOn(world, host);
    return manager?.leadership === undefined ? [] : [[host, manager]];
  });
}

/** The leader. If several managers claim to lead, the one with the highest term. */
export function leaderOf(world: SwarmWorld): Leader | undefined {
  const termOf = ([, { leadership }]: Leader): number => leadership?.term ?? 0;
  return leadersOf(world).toSorted((a, b) => termOf(b) - termOf(a))[0];
}

/** The manager running on `host`, if any. */
export function managerOn(world: SwarmWorld, host: string): ManagerState | undefined {
  const state = world.stateOf(host);
  return state?.role === 'node' && state.manager?.expelled === false ? state.manager : undefined;
}

/** The store of the running manager that has applied the most; undefined if no manager is running. */
export function stateOf(world: SwarmWorld): Reader | undefined {
  let best: ManagerState | undefined;
  for (const host of world.hostNames()) {
    const manager = managerOn(world, host);
    if (manager !== undefined && (best === undefined || manager.store.version > best.store.version)) {
      best = manager;
    }
  }
  return best && reader(best.store);
}

/** The container with this key on `host`, if there is one. */
export function containerOf(world: SwarmWorld, host: string, taskId: string): Container | undefined {
  const state = world.hostNames().includes(host) ? world.stateOf(host) : undefined;
  return state?.role === 'node' ? state.daemon.containers.get(taskId) : undefined;
}
