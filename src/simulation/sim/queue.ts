// The event queue: a binary heap ordered by (at, seq). It does not look at the events themselves.

interface Timed {
  at: number;
  readonly seq: number;
}

/** Negative if `one` is handled before `other`. */
export function compareEvents(one: Timed, other: Timed): number {
  return one.at - other.at || one.seq - other.seq;
}

/**
 * Pending events in total order: earlier `at` first, then lower `seq`. An event's `at` must not change while
 * it is pending.
 */
export class EventQueue<E extends Timed> {
  readonly #heap: E[] = [];
  /**
   * The `at` of each event in the heap. Comparisons use this array, so that they need not load the events.
   */
  readonly #times: number[] = [];

  get size(): number {
    return this.#heap.length;
  }

  peek(): E | undefined {
    return this.#heap.length > 0 ? this.#heap[0] : undefined;
  }

  push(event: E): void {
    const hole = this.#heap.length;
    this.#heap.push(event);
    this.#times.push(event.at);
    this.#siftUp(hole, event);
  }

  /** Sifts `event` up from the hole at `from` to its position in the heap. */
  #siftUp(from: number, event: E): void {
    const heap = this.#heap;
    const times = this.#times;
    const { at } = event;
    let hole = from;
    while (hole > 0) {
      const parent = (hole - 1) >> 1;
      const above = heap[parent];
      const aboveAt = times[parent];
      if (above === undefined || aboveAt === undefined) break;
      if (aboveAt < at || (aboveAt === at && above.seq < event.seq)) break;
      heap[hole] = above;
      times[hole] = aboveAt;
      hole = parent;
    }
    heap[hole] = event;
    times[hole] = at;
  }

  pop(): E | undefined {
    const heap = this.#heap;
    const times = this.#times;
    const top = heap[0];
    const last = heap.pop();
    times.pop();
    const size = heap.length;
    if (last === undefined || size === 0) return top;
    // The hole at the root sifts down to a leaf along the earlier children. Then the last event sifts up from
    // there, usually not far, because it tends to be a late one.
    let hole = 0;
    for (let child = 1; child < size; child = 2 * hole + 1) {
      if (child + 1 < size && this.#isBefore(child + 1, child)) child += 1;
      const lesser = heap[child];
      const lesserAt = times[child];
      if (lesser === undefined || lesserAt === undefined) break;
      heap[hole] = lesser;
      times[hole] = lesserAt;
      hole = child;
    }
    this.#siftUp(hole, last);
    return top;
  }

  #isBefore(one: number, other: number): boolean {
    const at = this.#times[one];
    const otherAt = this.#times[other];
    if (at === undefined || otherAt === undefined) return false;
    return at === otherAt ? (this.#heap[one]?.seq ?? 0) < (this.#heap[other]?.seq ?? 0) : at < otherAt;
  }

  /** The pending events that pass a test, in the order in which they will be taken out. */
  select<S extends E>(test: (event: E) => event is S): S[] {
    return this.#heap.filter(test).sort(compareEvents);
  }

  /** All pending events in the order in which they will be taken out. */
  inOrder(): E[] {
    return this.#heap.toSorted(compareEvents);
  }

  /** Replaces the contents. */
  reset(events: readonly E[]): void {
    this.#heap.length = 0;
    this.#times.length = 0;
    for (const event of events) this.push(event);
  }
}
