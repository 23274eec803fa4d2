// The record of a run: its events and committed changes, collected in a replay, with the queries that `lab explain`
// needs. Explanations read only this record and its replayed world, never the original world, so they do not depend on
// when they are requested.

import { type SwarmState, SwarmView } from '../../simulation/cluster/swarm-view.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import type { ManagerState } from '../../simulation/manager/state.ts';
import { defaultClusterSpec } from '../../simulation/model/defaults.ts';
import type { Kind, Node, Service, Task } from '../../simulation/model/objects.ts';
import type { ClusterSpec } from '../../simulation/model/spec.ts';
import { assert } from '../../simulation/sim/assert.ts';
import type { Sender } from '../../simulation/sim/event.ts';
import type { Reader } from '../../simulation/store/reader.ts';
import { budgetOf } from '../base/event-budget.ts';
import { type Change, type Event, managerOn, Recording, stateOf } from './recording.ts';
import { continueReplay, type ReplayableRun, replay, replayBefore } from './replay.ts';

export type { Change, ChangeOrigin, Draw, Event, Note, RecordedUpdate } from './recording.ts';
export { containerOf, managerOn, stateOf } from './recording.ts';

/** Whether an event came from outside, as a command or a fault does, and not from another event. */
export function isExternal({ cause }: Event): boolean {
  return cause === 0;
}

/** An explanation costs about this many runs, because a record keeps every event, and the run is replayed again. */
const runsPerExplanation = 4;

/** What a report says in place of an explanation that its budget cannot pay for. Otherwise undefined. */
export function tooLongText(run: ReplayableRun, subject: string): string | undefined {
  if (runsPerExplanation * run.handled <= budgetOf(run).ofStep) return undefined;
  return `The run is too long to explain here. Run \`lab explain ${subject}\` at the failure.`;
}

/** How many past states a record keeps, as starting points for later questions about the past. */
const maxPastWorlds = 8;

/** Caches the last result of `RunRecord.kept`, by its run. The map has only one entry, because a record is large. */
let keptRecord = new WeakMap<ReplayableRun, RunRecord>();

export class RunRecord extends Recording {
  /** The original run, for further replays. */
  readonly run: ReplayableRun;
  #swarm: SwarmState | undefined;
  #foundings: readonly Event[] | undefined;
  /** The command line of each command or fault, by its body. Covers the first `#inputCount` entries of the journal. */
  readonly #senders = new Map<unknown, Sender | undefined>();
  #inputCount = 0;
  #edition: object = {};
  /** The past states that were requested last, the most recent request first. */
  #pastWorlds: readonly SwarmWorld[] = [];

  private constructor(run: ReplayableRun, world: SwarmWorld) {
    super(world);
    this.run = run;
  }

  /** Replays `run` up to its current time and records it. */
  static of(run: ReplayableRun): RunRecord {
    return RunRecord.#record(run);
  }

  /**
   * Like `of`, but caches the record. The next call for the same run replays only the new events, and extends the
   * cached record in place.
   */
  static kept(run: ReplayableRun): RunRecord {
    const earlier = keptRecord.get(run);
    // A replay that throws must not leave half a record behind.
    keptRecord = new WeakMap();
    const record =
      earlier !== undefined && earlier.world.focus === run.focus ? earlier.#extend() : RunRecord.of(run);
    keptRecord.set(run, record);
    return record;
  }

  #extend(): RunRecord {
    continueReplay(this.world, this.run);
    this.outages.advanceTo(this.world.now);
    this.#swarm = undefined;
    this.#foundings = undefined;
    this.#edition = {};
    return this;
  }

  /** The key for a cache of anything that is derived from this record. It changes when the record is extended. */
  get edition(): object {
    return this.#edition;
  }

  /** The record of the same run, with another swarm as the one under test. */
  about(swarmId: string): RunRecord {
    const { seed, origin, digest, journal, handled, now, meter } = this.run;
    return RunRecord.#record({ seed, origin, digest, focus: swarmId, journal, handled, now, meter }, handled);
  }

  /** The record of the run as if it had ended with event `seq`. It knows nothing that came later. */
  until(seq: number): RunRecord {
    const position = this.positions.get(seq);
    assert(position !== undefined, `event ${seq} was handled in the run`);
    const { at } = this.eventOf(seq);
    if (at === this.world.now && this.events.slice(position + 1).every((event) => !isExternal(event)))
      return this;
    const handled = this.skippedEvents + position + 1;
    const { seed, origin, digest, focus, journal, meter } = this.run;
    const earlierInputs = journal.filter(({ after }) => after < handled);
    return RunRecord.#record(
      { seed, origin, digest, focus, journal: earlierInputs, handled, now: at, meter },
      handled,
    );
  }

  /** @param events stop after this many, and do not compare digests */
  static #record(run: ReplayableRun, events?: number): RunRecord {
    let record: RunRecord | undefined;
    replay(run, {
      ...(events !== undefined && { events }),
      onStart: (world) => {
        record = new RunRecord(run, world);
        world.watch(record);
      },
    });
    assert(record !== undefined, 'a run made again is watched');
    record.outages.advanceTo(record.world.now);
    return record;
  }

  /** @throws Error if no event with that sequence number was handled */
  eventOf(seq: number): Event {
    const event = this.events[this.positions.get(seq) ?? -1];
    assert(event !== undefined, `event ${seq} was handled in the run`);
    return event;
  }

  /** The command line behind an input event. Undefined for other events, and if it was not recorded. */
  senderOf({ body }: Event): Sender | undefined {
    const { journal } = this.world;
    for (const { input, sender } of journal.slice(this.#inputCount))
      this.#senders.set(input.kind === 'fault' ? input.fault : input.body, sender);
    this.#inputCount = journal.length;
    return this.#senders.get(body);
  }

  /** Whether an event is a fault that changed nothing, such as crashing a machine that was already off. */
  isNoOpFault({ seq }: Event): boolean {
    return this.noOpFaults.has(seq);
  }

  /** The changes of records of one kind, in order. */
  changesOf<K extends Kind>(kind: K): readonly Change<K>[] {
    return ofKind(kind, this.changesByKind.get(kind));
  }

  /** The changes of one record, in order. */
  historyOf<K extends Kind>(kind: K, id: string): readonly Change<K>[] {
    return ofKind(kind, this.changesById.get(id));
  }

  /** The last event up to and including `seq` that satisfies `test`. */
  lastEvent(seq: number, test: (event: Event) => boolean): Event | undefined {
    for (let i = this.positions.get(seq) ?? -1; i >= 0; i--) {
      const event = this.events[i];
      if (event !== undefined && test(event)) return event;
    }
    return undefined;
  }

  /** The events after the event `from`, up to and including `to`. */
  eventsBetween(from: number, to: number): readonly Event[] {
    return this.events.slice((this.positions.get(from) ?? -1) + 1, (this.positions.get(to) ?? -1) + 1);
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
    return this.events[(this.positions.get(seq) ?? 0) - 1]?.seq ?? 0;
  }

  /** Whether event `a` was handled before event `b`. */
  isBefore(a: number, b: number): boolean {
    return (this.positions.get(a) ?? -1) < (this.positions.get(b) ?? -1);
  }

  /** Replays the run and returns a copy of the world right after event `seq`. The caller may modify it. */
  worldAfter(seq: number): SwarmWorld {
    const position = this.positions.get(seq);
    assert(position !== undefined, `event ${seq} was handled in the run`);
    return this.#worldWith(position + 1);
  }

  /** Like `worldAfter`, for the last event before a time. Unlike `worldBefore`, it leaves out no scheduled input. */
  worldAtLastEventBefore(time: number): SwarmWorld {
    return this.#worldWith(this.events.findLastIndex(({ at }) => at < time) + 1);
  }

  /** A copy of the world after the first `count` events of the record. The replay starts at the nearest past state. */
  #worldWith(count: number): SwarmWorld {
    const events = this.skippedEvents + count;
    const [nearest] = this.#pastWorlds
      .filter(({ handled }) => handled <= events)
      .sort((a, b) => b.handled - a.handled);
    const start = nearest?.handled === events ? nearest : nearest?.fork();
    const world = start ? continueReplay(start, this.run, events) : replay(this.run, { events });
    this.#pastWorlds = [world, ...this.#pastWorlds.filter((each) => each !== world)].slice(0, maxPastWorlds);
    return world.fork();
  }

  /** Replays the run until just before a time, without its inputs from then on. */
  worldBefore(time: number): SwarmWorld {
    return replayBefore(this.run, time);
  }

  /** The end of the run, as the time and event for `linkAt`. The time can be later than that of the last event. */
  get present(): Pick<Event, 'at' | 'seq'> {
    return { at: this.world.now, seq: this.last.seq };
  }

  /** The swarm at the end of the run. */
  get swarm(): SwarmState {
    this.#swarm ??= SwarmView.of(this.world);
    return this.#swarm;
  }

  /**
   * The successful `docker swarm init` commands, with or without `--force-new-cluster`, except those of other swarms.
   */
  get foundings(): readonly Event[] {
    this.#foundings ??= this.events.filter(
      ({ body, seq }) =>
        body.kind === 'node.init' &&
        !this.otherFoundings.has(seq) &&
        !this.notes.some(
          ({ note }) => note.kind === 'answer' && note.command === body.command && 'error' in note,
        ),
    );
    return this.#foundings;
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
    return this.nodeNames.get(nodeId) ?? nodeId;
  }

  /**
   * A name like `web.3`. A task of a global service or job has the name of its node, and the first task of a
   * replicated job has the slot 0 wherever it runs. A network attachment has the name of its container.
   */
  taskName({ id, serviceAnnotations: { name }, slot, nodeId, spec, jobIteration }: Task): string {
    if (spec.attachment !== undefined)
      return this.standalone.get(spec.attachment)?.container.config.name ?? spec.attachment;
    const hasSlot = slot !== 0 || (jobIteration !== undefined && this.taskOf(id)?.nodeId === '');
    return `${name}.${hasSlot ? slot : this.nodeName(nodeId)}`;
  }

  /** A task as it was created, even if it has been deleted. */
  taskOf(id: string): Task | undefined {
    const { event } = this.historyOf('task', id)[0] ?? {};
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
    const { event } = this.historyOf(kind, id)[0] ?? {};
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
    const last = this.historyOf(kind, id).findLast((change) => this.isBefore(change.seq, seq));
    return last === undefined || last.event.action === 'remove' ? undefined : last.event.after;
  }
}

function ofKind<K extends Kind>(kind: K, changes: readonly Change[] = []): readonly Change<K>[] {
  return changes.filter((change): change is Change<K> => change.event.kind === kind);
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
