// Watches one leadership from its announcement to its end. The leader components write one transaction at a
// time, so a check can see which component writes what, and the state that it read.

import type { SwarmWorld } from '../../cluster/types.ts';
import type { ReactorJob, States } from '../../manager/reactors.ts';
import type { InFlight, Leadership, ManagerState } from '../../manager/state.ts';
import type { ManagerCall, ManagerReply } from '../../model/calls.ts';
import type { ServiceRace } from '../../model/races.ts';
import { normalRatePpm, readClock } from '../../sim/clock.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { Reader } from '../../store/reader.ts';
import { reader } from '../../store/store.ts';

/** A transaction and the job that produced it. */
export type Write = ReactorJob & {
  readonly actions: readonly StoreEvent[];
  /** Whether this transaction is the whole job. If not, the state may have changed since the job made its decision. */
  readonly isWholeJob: boolean;
};

/**
 * The IDs of changed records. A service or node also counts as changed when one of its tasks or volumes has.
 */
export interface ChangedIds {
  readonly tasks: ReadonlySet<string>;
  readonly services: ReadonlySet<string>;
  readonly nodes: ReadonlySet<string>;
}

/** The hooks that an invariant can implement for a leadership. All run after an event, in this order. */
export interface LeadershipChecks {
  /** A write is committed, and the state includes it. */
  applied?(write: Write): void;
  /** A component has proposed a write. The state does not include it yet. */
  proposed?(write: Write): void;
  /** The leader has handled a call and sent these replies. */
  served?(call: ManagerCall, replies: readonly ManagerReply[]): void;
  /**
   * Called on a tick with no pending writes, if records have changed since the last such tick. The first call lists all
   * records.
   */
  settled?(changed: ChangedIds): void;
  /** Called on every tick with no pending writes. */
  idle?(): void;
  /** The manager is still running but has lost leadership. It sent `replies`, and `write` was in flight. */
  ended?(replies: readonly ManagerReply[], write: Write | undefined): void;
}

/** What an invariant can read of a leadership. */
export type LeadershipView = Readonly<
  Pick<
    WatchedLeadership,
    | 'host'
    | 'manager'
    | 'components'
    | 'state'
    | 'fullyObserved'
    | 'isSteadySince'
    | 'now'
    | 'clockReading'
    | 'wasHarmed'
  >
>;

interface LeadershipOptions
  extends Pick<WatchedLeadership, 'host' | 'manager' | 'leadership' | 'components' | 'fullyObserved'> {
  readonly world: Pick<SwarmWorld, 'now' | 'hostOf' | 'races'>;
}

export class WatchedLeadership {
  readonly host: string;
  readonly manager: ManagerState;
  readonly leadership: Leadership;
  readonly components: States;
  /** The state that the leader has applied. */
  readonly state: Reader;
  /** Whether the leadership began after watching did, so that all its writes are known. */
  readonly fullyObserved: boolean;
  /** When the leader's last clock fault or pause ended: Infinity while it lasts, and undefined if there was none. */
  #unsteadyUntil: number | undefined;
  readonly #world: Pick<SwarmWorld, 'now' | 'hostOf' | 'races'>;
  readonly #checks: { readonly [Name in keyof LeadershipChecks]-?: NonNullable<LeadershipChecks[Name]>[] };
  #inFlight: InFlight | undefined;
  #write: Write | undefined;
  /** Jobs that have written part of their work. */
  readonly #partialJobs = new Set<ReactorJob>();
  #changed: { readonly [Name in keyof ChangedIds]: Set<string> } | undefined;

  constructor(
    options: LeadershipOptions,
    watchers: readonly ((leader: LeadershipView) => LeadershipChecks)[],
  ) {
    this.host = options.host;
    this.manager = options.manager;
    this.leadership = options.leadership;
    this.components = options.components;
    this.fullyObserved = options.fullyObserved;
    this.#world = options.world;
    if (!this.#isSteady()) this.onClockChange();
    this.state = reader(this.manager.store);
    const { task, service, node } = this.manager.store.tables;
    this.#changed = {
      tasks: new Set(task.keys()),
      services: new Set(service.keys()),
      nodes: new Set(node.keys()),
    };
    const all = watchers.map((watch) => watch(this));
    this.#checks = {
      applied: all.flatMap(({ applied }) => applied ?? []),
      proposed: all.flatMap(({ proposed }) => proposed ?? []),
      served: all.flatMap(({ served }) => served ?? []),
      settled: all.flatMap(({ settled }) => settled ?? []),
      idle: all.flatMap(({ idle }) => idle ?? []),
      ended: all.flatMap(({ ended }) => ended ?? []),
    };
    if (this.fullyObserved) return;
    // The progress of the queued jobs is unknown, and so is the time at which the write in flight was
    // proposed.
    for (const job of this.leadership.queue) this.#partialJobs.add(job);
    this.#readInFlightWrite();
  }

  /** Whether an update of the service has taken the harmful side of `race` at or after the virtual time `since`. */
  wasHarmed(race: ServiceRace, service: string, since: number): boolean {
    return (this.#world.races.lastHarm(race, service)?.at ?? -1) >= since;
  }

  /** Virtual time, microseconds. */
  get now(): number {
    return this.#world.now;
  }

  /** What the leader's own clock shows. It keeps the offset of a repaired clock fault. */
  get clockReading(): number {
    return readClock(this.#world.hostOf(this.host).clock, this.now);
  }

  /**
   * Whether the leader's clock has kept pace with virtual time, and its timers have fired on time, from `since` on.
   * Invariants check a duration only if this is true.
   */
  isSteadySince(since: number): boolean {
    return this.#unsteadyUntil === undefined || this.#unsteadyUntil < since;
  }

  /** Called after the leader's clock was set, or its machine paused or resumed. */
  onClockChange(): void {
    this.#unsteadyUntil = this.#isSteady() ? this.now : Number.POSITIVE_INFINITY;
  }

  #isSteady(): boolean {
    const { clock, paused } = this.#world.hostOf(this.host);
    return clock.ratePpm === normalRatePpm && !paused;
  }

  /** Called after each event of the leader. */
  afterEvent(): void {
    if (this.leadership.inFlight === this.#inFlight) return;
    if (this.#write !== undefined) this.#apply(this.#write);
    this.#readInFlightWrite();
    if (this.#write !== undefined) for (const proposed of this.#checks.proposed) proposed(this.#write);
  }

  afterCall(call: ManagerCall, replies: readonly ManagerReply[]): void {
    for (const served of this.#checks.served) served(call, replies);
  }

  tick(): void {
    if (this.#inFlight !== undefined || this.leadership.queue.length > 0) return;
    if (this.#changed !== undefined) for (const settled of this.#checks.settled) settled(this.#changed);
    this.#changed = undefined;
    for (const idle of this.#checks.idle) idle();
  }

  end(replies: readonly ManagerReply[]): void {
    for (const ended of this.#checks.ended) ended(replies, this.#write);
  }

  #apply(write: Write): void {
    this.#changed ??= { tasks: new Set(), services: new Set(), nodes: new Set() };
    const { tasks, services, nodes } = this.#changed;
    for (const event of write.actions) {
      if (event.kind === 'service') services.add(event.id);
      else if (event.kind === 'node') nodes.add(event.id);
      else if (event.kind === 'volume' && event.action !== 'create') {
        for (const { nodeId } of event.before.publish) nodes.add(nodeId);
      } else if (event.kind === 'task') {
        const { serviceId, nodeId } = event.action === 'remove' ? event.before : event.after;
        tasks.add(event.id);
        services.add(serviceId);
        if (nodeId !== '') nodes.add(nodeId);
      }
    }
    for (const applied of this.#checks.applied) applied(write);
  }

  #readInFlightWrite(): void {
    const { inFlight } = this.leadership;
    this.#inFlight = inFlight;
    this.#write = undefined;
    if (inFlight === undefined) return;
    const entry = this.manager.raft.log.entries.findLast(
      (each) => each.kind === 'normal' && each.data !== null,
    );
    if (entry?.kind !== 'normal' || entry.data?.kind !== 'transaction') return;
    const { job, again } = inFlight;
    const isWholeJob = !this.#partialJobs.delete(job) && !again;
    if (again) this.#partialJobs.add(job);
    this.#write = { actions: entry.data.actions, isWholeJob, ...job };
  }
}
