// The world's pending events: the queues, the events deferred by a pause that has ended, and the cancelled
// timers. Assigns sequence numbers. The world decides what to do with an event when it is due.

import type { Delivery, DeliveryKind, Intervention, SimEvent, WorldTypes } from './event.ts';
import { compareEvents, EventQueue } from './queue.ts';

/** The serializable state of `PendingEvents`. */
export interface PendingEventsState<T extends WorldTypes> {
  readonly seq: number;
  readonly queue: readonly SimEvent<T>[];
  readonly resumed: readonly Delivery<T>[];
  readonly cancelled: readonly number[];
}

/** Above this many cancelled timer IDs, the IDs of timers that had already fired are pruned. */
const pruneThreshold = 1024;

export class PendingEvents<T extends WorldTypes> {
  /** Timers are numerous and long-lived. They have their own heap, so that the message heap stays small. */
  readonly #timers = new EventQueue<SimEvent<T>>();
  readonly #others = new EventQueue<SimEvent<T>>();
  /** Events deferred by a pause. They are due now, in this order, before everything in the queues. */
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
    return timer !== undefined && compareEvents(timer, other) < 0 ? this.#timers : this.#others;
  }

  /** Whether the next event was deferred by a pause. */
  get isNextDeferred(): boolean {
    return this.#resumed.length > 0;
  }

  /** Removes the event that `peek` returns, unless it is later than `limit`. */
  take(limit: number): SimEvent<T> | undefined {
    if (this.#resumed.length > 0) return isDue(this.#resumed[0], limit) ? this.#resumed.shift() : undefined;
    const queue = this.#nextQueue();
    return isDue(queue.peek(), limit) ? queue.pop() : undefined;
  }

  /** Queues a delivery and returns its sequence number. */
  add(
    at: number,
    cause: number,
    to: string,
    from: string,
    kind: DeliveryKind,
    epoch: number,
    body: T['body'],
    credential?: string,
  ): number {
    const seq = ++this.#seq;
    const event = { at, seq, cause, to, from, kind, epoch, body, credential };
    (kind === 'timer' ? this.#timers : this.#others).push(event);
    return seq;
  }

  addFault(at: number, body: Intervention<T>): void {
    const seq = ++this.#seq;
    // The same fields as a delivery, because the queues are faster with one shape of object.
    this.#others.push({
      at,
      seq,
      cause: 0,
      to: '',
      from: '',
      kind: 'fault',
      epoch: 0,
      body,
      credential: undefined,
    });
  }

  /** Makes the events that a pause deferred due at `now`. */
  resume(events: readonly Delivery<T>[], now: number): void {
    for (const event of events) {
      event.at = now;
      this.#resumed.push(event);
    }
  }

  /** Reschedules the queued timers. `move` returns the new time of a timer, or undefined to leave it. */
  moveTimers(move: (timer: Readonly<Delivery<T>>) => number | undefined): void {
    const events = this.#timers.inOrder();
    for (const event of events) if (event.kind === 'timer') event.at = move(event) ?? event.at;
    this.#timers.reset(events);
  }

  timerDueAt(timerId: number): number | undefined {
    return this.#timers.select((event): event is Delivery<T> => event.seq === timerId)[0]?.at;
  }

  /** The queued messages between different hosts whose bodies pass a test, in the order of their arrival. */
  messages(test: (body: T['body']) => boolean): Delivery<T>[] {
    return this.#others.select((event): event is Delivery<T> => isRemoteMessage(event) && test(event.body));
  }

  /** Replaces a queued message between different hosts, if there is one with that number. */
  replaceMessage(seq: number, replace: (message: Delivery<T>) => readonly Delivery<T>[]): void {
    this.#others.reset(
      this.#others
        .inOrder()
        .flatMap((event): readonly SimEvent<T>[] =>
          event.seq === seq && isRemoteMessage(event) ? replace(event) : [event],
        ),
    );
  }

  cancel(timerId: number): void {
    this.#cancelled.add(timerId);
    // A timer that was cancelled after it fired is never dequeued again, so its ID must be pruned here.
    if (this.#cancelled.size > pruneThreshold && this.#cancelled.size > 2 * this.size) this.#pruneFired();
  }

  /** Whether this timer was cancelled. Returns true only once. */
  takeCancelled(timerId: number): boolean {
    return this.#cancelled.size > 0 && this.#cancelled.delete(timerId);
  }

  /**
   * The backlogs of paused hosts need not be searched: only the host itself can cancel its timers, and it is
   * paused.
   */
  #pruneFired(): void {
    const pending = new Set([...this.#timers.inOrder(), ...this.#resumed].map((event) => event.seq));
    for (const timerId of this.#cancelled) if (!pending.has(timerId)) this.#cancelled.delete(timerId);
  }

  save(): PendingEventsState<T> {
    return {
      seq: this.#seq,
      queue: [...this.#timers.inOrder(), ...this.#others.inOrder()].sort(compareEvents),
      resumed: [...this.#resumed],
      cancelled: [...this.#cancelled],
    };
  }

  load(saved: PendingEventsState<T>): void {
    this.#seq = saved.seq;
    this.#timers.reset(saved.queue.filter(({ kind }) => kind === 'timer'));
    this.#others.reset(saved.queue.filter(({ kind }) => kind !== 'timer'));
    this.#resumed.push(...saved.resumed);
    for (const timerId of saved.cancelled) this.#cancelled.add(timerId);
  }
}

function isRemoteMessage<T extends WorldTypes>(event: SimEvent<T>): event is Delivery<T> {
  return event.kind === 'message' && event.from !== event.to;
}

function isDue(event: { readonly at: number } | undefined, limit: number): boolean {
  return event !== undefined && event.at <= limit;
}
