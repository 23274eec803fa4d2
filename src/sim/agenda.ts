// The pending events and the numbers of events: the queue, the events that waited during a pause that is over, and the cancelled timers.
// The world decides what happens with an event when its time comes.

import type { Delivery, DeliveryKind, Intervention, SimEvent, WorldTypes } from './event.ts';
import { byTurn, EventQueue } from './queue.ts';

/** The plain data of an agenda. */
export interface AgendaState<T extends WorldTypes> {
  readonly seq: number;
  readonly queue: readonly SimEvent<T>[];
  readonly resumed: readonly Delivery<T>[];
  readonly cancelled: readonly number[];
}

/** When more cancelled timers than this are remembered, those that had already fired are searched for and forgotten. */
const manyCancelled = 1024;

export class Agenda<T extends WorldTypes> {
  /** Timers wait long and are many. They have their own heap, so that the heap of messages stays small. */
  readonly #timers = new EventQueue<SimEvent<T>>();
  readonly #others = new EventQueue<SimEvent<T>>();
  /** Events that waited during a pause. They are due now, in this order, before everything in the queue. */
  readonly #resumed: Delivery<T>[] = [];
  readonly #cancelled = new Set<number>();
  #seq = 0;

  get size(): number {
    return this.#timers.size + this.#others.size + this.#resumed.length;
  }

  peek(): SimEvent<T> | undefined {
    return this.#resumed.length > 0 ? this.#resumed[0] : this.#nextQueue().peek();
  }

  #nextQueue(): EventQueue<SimEvent<T>> {
    const other = this.#others.peek();
    if (other === undefined) return this.#timers;
    const timer = this.#timers.peek();
    return timer !== undefined && byTurn(timer, other) < 0 ? this.#timers : this.#others;
  }

  /** Removes the event that `peek` returns. Returns true if it waited during a pause. */
  take(): boolean {
    if (this.#resumed.length > 0) {
      this.#resumed.shift();
      return true;
    }
    this.#nextQueue().pop();
    return false;
  }

  /** Returns the event's number. */
  add(
    at: number,
    cause: number,
    to: string,
    from: string,
    kind: DeliveryKind,
    epoch: number,
    body: T['body'],
  ): number {
    const seq = ++this.#seq;
    (kind === 'timer' ? this.#timers : this.#others).push({ at, seq, cause, to, from, kind, epoch, body });
    return seq;
  }

  addFault(at: number, body: Intervention<T>): void {
    this.#others.push({ at, seq: ++this.#seq, cause: 0, to: '', from: '', kind: 'fault', epoch: 0, body });
  }

  /** Makes the events due `now` that waited during a pause. */
  resume(events: readonly Delivery<T>[], now: number): void {
    for (const event of events) {
      event.at = now;
      this.#resumed.push(event);
    }
  }

  /** Moves the queued timers of a host. */
  moveTimers(host: string, move: (at: number) => number): void {
    const events = this.#timers.inOrder();
    for (const event of events) {
      if (event.to === host) event.at = move(event.at);
    }
    this.#timers.reset(events);
  }

  cancel(timerId: number): void {
    this.#cancelled.add(timerId);
    // A cancelled timer that had already fired is never taken from the queue, so it must be forgotten here.
    if (this.#cancelled.size > manyCancelled && this.#cancelled.size > 2 * this.size) this.#forgetFired();
  }

  /** Whether this timer was cancelled. Returns true only once. */
  takeCancelled(timerId: number): boolean {
    return this.#cancelled.size > 0 && this.#cancelled.delete(timerId);
  }

  /** The backlogs of paused hosts need not be searched: only the host itself can cancel its timers, and it is paused. */
  #forgetFired(): void {
    const pending = new Set([...this.#timers.inOrder(), ...this.#resumed].map((event) => event.seq));
    for (const timerId of this.#cancelled) if (!pending.has(timerId)) this.#cancelled.delete(timerId);
  }

  save(): AgendaState<T> {
    return {
      seq: this.#seq,
      queue: [...this.#timers.inOrder(), ...this.#others.inOrder()].sort(byTurn),
      resumed: [...this.#resumed],
      cancelled: [...this.#cancelled],
    };
  }

  load(saved: AgendaState<T>): void {
    this.#seq = saved.seq;
    this.#timers.reset(saved.queue.filter(({ kind }) => kind === 'timer'));
    this.#others.reset(saved.queue.filter(({ kind }) => kind !== 'timer'));
    this.#resumed.push(...saved.resumed);
    for (const timerId of saved.cancelled) this.#cancelled.add(timerId);
  }
}
