// Watches a replay, and records every event, note, random draw and committed change, and which component decided
// each change and when. record.ts adds the queries. Events are identified by their sequence number, `seq`.

import type { Container } from '../../simulation/agent/container.ts';
import { replacedBy } from '../../simulation/cluster/daemon/daemon-json.ts';
import { isInOtherSwarm, swarmOfMachine, swarmsOf } from '../../simulation/cluster/swarm-under-test.ts';
import type { SwarmTypes, SwarmWorld } from '../../simulation/cluster/types.ts';
import type { Grace } from '../../simulation/cluster/waits.ts';
import { isFault, recordOf } from '../../simulation/faults/records.ts';
import type { Update } from '../../simulation/manager/orchestrator/update.ts';
import type { ReactorJob } from '../../simulation/manager/reactors.ts';
import type { ManagerState } from '../../simulation/manager/state.ts';
import type { Kind } from '../../simulation/model/objects.ts';
import { lastIndex } from '../../simulation/raft/index.ts';
import { assert } from '../../simulation/sim/assert.ts';
import type { FaultEvent, SimEvent } from '../../simulation/sim/event.ts';
import type { Watcher } from '../../simulation/sim/world.ts';
import type { StoreEvent } from '../../simulation/store/event.ts';
import type { Reader } from '../../simulation/store/reader.ts';
import { reader } from '../../simulation/store/store.ts';
import { addToGroup } from '../base/groups.ts';
import { DataObserver } from '../observe/data/observer.ts';
import { type Commit, watchCommits } from '../observe/events/change-feed.ts';
import { ServiceOutages } from '../observe/outages/service-outages.ts';
import { SplitVotes } from '../observe/raft/split-vote.ts';
import type { SplitVote } from '../observe/view-model/view-model.ts';
import { ContainerHistory } from './tasks/container-history.ts';

export type Event = SimEvent<SwarmTypes>;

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
type ContainerState = Pick<Container, 'behaviour' | 'lacks' | 'signalled' | 'refusal'>;

export class Recording implements Watcher<SwarmTypes> {
  readonly world: SwarmWorld;
  /** When the record begins, if another release ran the world until then. */
  readonly since: number | undefined;
  /** In the order in which they were handled. */
  readonly events: Event[] = [];
  /** The events that are faults, which include changes of the setup. */
  readonly faults: FaultEvent<SwarmTypes>[] = [];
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
  /** The grace period of a node that has ended, by the sequence number of the timer event. */
  readonly graces = new Map<number, Grace | undefined>();
  /** The containers that belong to no service. */
  readonly standalone: ContainerHistory;
  readonly outages: ServiceOutages;
  readonly data: DataObserver;
  /** The machines that each fault has hit, by its sequence number. */
  readonly hits = new Map<number, readonly string[]>();
  /** The sequence numbers of the events in which the registry went down. */
  readonly registryOutages = new Set<number>();
  /** By node ID, the last command or fault that could take that identity from its machine. */
  readonly departures = new Map<string, Event>();
  /** The index of each event in `events`, by its sequence number. */
  protected readonly positions = new Map<number, number>();
  protected readonly changesByKind = new Map<Kind, Change[]>();
  /** By the ID of the changed record. */
  protected readonly changesById = new Map<string, Change[]>();
  protected readonly noOpFaults = new Set<number>();
  /** The events in which a machine started or joined another swarm, beside the one under test. */
  protected readonly otherFoundings = new Set<number>();
  #hasBegun: boolean;
  readonly #changesBySeq = new Map<number, Change[]>();
  /** How many events were handled before the record begins. */
  protected readonly skippedEvents: number;
  /** When each waiting job was first seen in the writer's queue. */
  readonly #requested = new Map<ReactorJob, number>();
  /** The transaction in flight, by manager. */
  readonly #inFlight = new Map<string, ChangeOrigin & { readonly request: number }>();
  readonly #updates = new Map<Update, RecordedUpdate>();
  readonly #splitVotes = new SplitVotes();
  protected readonly nodeNames = new Map<string, string>();

  protected constructor(world: SwarmWorld) {
    this.world = world;
    this.standalone = new ContainerHistory(world);
    this.outages = ServiceOutages.watching(world);
    this.data = DataObserver.of(world);
    watchCommits(world, (commit) => this.#commit(commit));
    this.skippedEvents = world.handled;
    this.#hasBegun = swarmsOf(world).some((swarmId) => swarmId === world.focus);
    this.since = world.handled === 0 ? undefined : world.now;
    for (const { id, description } of stateOf(world)?.list('node') ?? []) {
      this.nodeNames.set(id, description?.hostname ?? id);
    }
  }

  event(event: Event): void {
    this.positions.set(event.seq, this.events.length);
    this.events.push(event);
    if (event.kind === 'fault') this.faults.push(event);
    if (event.kind === 'fault' && changesNothing(this.world, event.body)) this.noOpFaults.add(event.seq);
    if (event.kind === 'fault' && isFault(event.body)) {
      const fault = event.body;
      const hosts = fault.kind === 'firewall' ? [fault.host] : recordOf(fault).count?.hits(fault, this.world);
      if (hosts !== undefined) this.hits.set(event.seq, hosts);
    }
    this.#noteDeparture(event);
    if (stopsRegistry(this.world, event.body)) this.registryOutages.add(event.seq);
    if (event.body.kind === 'manager.reactor' && event.body.timer.kind === 'expire') {
      const { dispatcher } = managerOn(this.world, event.to)?.leadership?.reactors ?? {};
      this.graces.set(event.seq, dispatcher?.nodes.get(event.body.timer.nodeId)?.grace);
    }
    if (event.body.kind !== 'agent.container') return;
    const container = containerOf(this.world, event.to, event.body.taskId);
    if (container === undefined) return;
    const { behaviour, lacks, signalled, refusal } = container;
    this.containers.set(event.seq, { behaviour, lacks, signalled, refusal });
  }

  #noteDeparture(event: Event): void {
    const { body, to } = event;
    const host =
      body.kind === 'node.leave'
        ? to
        : body.kind === 'wipe' || (body.kind === 'write-files' && replacedBy(body) === 'swarm folder')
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
    if (this.#isForeign(host)) {
      if (note.kind === 'answer' && 'joined' in note) this.otherFoundings.add(seq);
      if (note.kind.startsWith('raft.')) return;
    }
    this.notes.push({ at, host, note, seq });
    this.#splitVotes.note(host, note);
  }

  /** Whether a machine is in another swarm. The swarms that came before the one under test are part of its history. */
  #isForeign(host: string): boolean {
    this.#hasBegun ||= swarmOfMachine(this.world, host) === this.world.focus;
    return this.#hasBegun && isInOtherSwarm(this.world, host);
  }

  #commit({ host, entry, events }: Commit): void {
    if (this.#isForeign(host)) return;
    const { at, seq } = this.last;
    // The leader that proposed the entry may not be the one that commits it.
    const origin = this.proposals.get(`${entry.term}/${entry.index}`);
    const first = this.changes.length;
    const changes = events.map((event, i): Change => ({ at, seq, index: first + i, host, event, origin }));
    this.changes.push(...changes);
    for (const change of changes) {
      const { event } = change;
      addToGroup(this.changesByKind, event.kind, change);
      addToGroup(this.changesById, event.id, change);
      addToGroup(this.#changesBySeq, seq, change);
      if (event.kind === 'node' && event.action !== 'remove') {
        this.nodeNames.set(event.id, event.after.description?.hostname ?? event.id);
      }
    }
  }

  handled(event: Event): void {
    const { to, seq, at } = event;
    this.standalone.update(event);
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

  /** The changes that were committed while an event was handled. */
  changesIn(seq: number): readonly Change[] {
    return this.#changesBySeq.get(seq) ?? [];
  }

  /** The last event of the run. */
  get last(): Event {
    const event = this.events.at(-1);
    assert(event !== undefined, 'a run has events');
    return event;
  }

  /** The ID of the latest node on this machine, if it was ever one. */
  nodeId(host: string): string | undefined {
    return [...this.nodeNames].findLast(([, name]) => name === host)?.[0];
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

/** The manager of the swarm under test that runs on `host`, if any. */
export function managerOn(world: SwarmWorld, host: string): ManagerState | undefined {
  const state = world.stateOf(host);
  const manager = state?.role === 'node' && state.manager?.expelled === false ? state.manager : undefined;
  return manager === undefined || isInOtherSwarm(world, host) ? undefined : manager;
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
