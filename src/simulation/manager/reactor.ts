// The interface of the leader components (scheduler, orchestrators, allocator, dispatcher ...), called
// reactors, and their context. A reactor watches committed changes and timers, and writes only when the
// leader's single writer calls it. Its state is plain data, without closures or class instances, and is lost
// with the leadership.

import type { EngineChange } from '../model/engine-versions.ts';
import type { CallFailure } from '../model/failure.ts';
import type { Simplification } from '../model/not-simulated.ts';
import type { MapOrder } from '../sim/map-order.ts';
import type { Race } from '../sim/races.ts';
import type { StoreEvent } from '../store/event.ts';
import type { Reader } from '../store/reader.ts';
import type { Transaction } from '../store/transaction.ts';

/**
 * What a reactor may use: the leader's store, clock, timers, random streams and writer, and nothing else of
 * the world. `Timer` and `Job` are the reactor's own unions of plain data.
 */
export interface ReactorContext<Timer, Job> {
  readonly nodeId: string;
  /** How often this manager has been leader before, since it started. */
  readonly endedLeaderships: number;
  /**
   * Whether the dispatcher has leaked from an earlier leadership (dispatcher/leak.ts), and so marks no node as unknown
   * (R-R246). Valid only while the reactors start.
   */
  readonly keepsNodeStates?: boolean;
  /** The committed state. Only a transaction changes it. */
  readonly store: Reader;
  /** This manager's clock, integer microseconds. */
  now(): number;
  /**
   * Hands `timer` to the reactor after `delay` microseconds of this manager's clock; ends with the
   * leadership.
   */
  later(delay: number, timer: Timer): number;
  /** Cancels a timer. Cancelling one that has already fired is harmless. */
  cancel(timerId: number): void;
  /** A random integer from the named stream, uniform in [0, bound). */
  random(stream: string, bound: number): number;
  /** Whether the run takes the harmful side of a race. Call it only where both sides are possible. */
  race(race: Race, subject: string): boolean;
  /** A source of orders for one step, where SwarmKit iterates over a Go map (R-S45). */
  mapOrder(): MapOrder;
  /** A new object ID: 25 characters, base 36. */
  newId(): string;
  /** Queues `job` for the writer: first come, first served, one transaction in flight (R-R200). */
  request(job: Job): void;
  /**
   * Reports that the simulation differs from Docker here. Skipped if this manager's engine version has the change
   * `fix`, which removes the difference. Has no other effect.
   */
  simplified(simplification: Simplification, fix?: EngineChange): void;
}

/**
 * How a job ended.
 * - `lost`: leadership was lost, and the entry may still commit elsewhere (R-R26).
 * - `dropped`: it will never commit, because its transaction was too large (R-R8), or because a user or an
 *   agent waits for it and Raft accepted no proposals during a leadership transfer (R-R34). Other jobs wait
 *   until the transfer has ended.
 */
export type JobOutcome = 'committed' | 'lost' | 'dropped';

/**
 * A leader component. reactors.ts fixes the order in which reactors start and receive changes.
 *
 * Every reactor sees a committed transaction: its events in order (`change`), then its end (`commit`,
 * R-R203). A job queued by `request` comes back in `write` when it is its turn, with a transaction on the
 * newest committed state. `write` returns `'again'` when it stopped because of `tx.full` (R-R202): what it
 * wrote is committed, and the same job is called again after the others in the queue. `written` follows when
 * the transaction is committed, or has written nothing, after the events of that transaction.
 */
export interface Reactor<State, Timer, Job> {
  start(context: ReactorContext<Timer, Job>): State;
  change(context: ReactorContext<Timer, Job>, state: State, event: StoreEvent): void;
  commit(context: ReactorContext<Timer, Job>, state: State): void;
  timer(context: ReactorContext<Timer, Job>, state: State, timer: Timer): void;
  write(context: ReactorContext<Timer, Job>, state: State, job: Job, tx: Transaction): 'done' | 'again';
  written(context: ReactorContext<Timer, Job>, state: State, job: Job, outcome: JobOutcome): void;
  /**
   * Called when `write` threw a `CallFailure`, so that nothing was written, or when leadership was lost
   * before `write` was called. Only for reactors that respond to users; others must not throw a `CallFailure`
   * and are not notified when leadership ends.
   */
  refused?(context: ReactorContext<Timer, Job>, state: State, job: Job, failure: CallFailure): void;
}
