// Fibers: coroutines that run in virtual time outside the world, such as a request being handled, a docker
// command that polls or a script that sleeps. A fiber is a generator that yields what it waits for. It acts
// on the world only through inputs, which the world's journal records, so a run can be replayed without its
// fibers. Fibers are not saved: clients reconnect after a world is loaded.

/**
 * What a fiber waits for. `until` is evaluated after every event, so it must be cheap and free of side
 * effects. The fiber resumes when it returns true, or at `deadline`.
 */
export interface Wait {
  readonly until: () => boolean;
  /** Virtual time in microseconds; Infinity for none. */
  readonly deadline: number;
}

/** A computation that takes virtual time and returns an `R` or throws. */
export type Fiber<R> = Generator<Wait, R, void>;

/** Sleeps until virtual time `time` (microseconds), or until `until` returns true. */
export function* sleepUntil(time: number, until: () => boolean = () => false): Fiber<void> {
  yield { until, deadline: time };
}

/** `attempt` for fibers: returns the fiber's result, or undefined if it throws a `failure`. */
export function* attemptFiber<R>(
  failure: abstract new (...args: never[]) => Error,
  fiber: Fiber<R>,
): Fiber<R | undefined> {
  try {
    return yield* fiber;
  } catch (error) {
    if (error instanceof failure) return undefined;
    throw error;
  }
}

/** Runs fibers side by side, and returns their results in order. If one throws, the others are cancelled. */
export function* allFibers<R>(fibers: readonly Fiber<R>[]): Fiber<R[]> {
  const results: R[] = [];
  const waits = new Map(fibers.map((fiber, index) => [fiber, { index, wait: noWait }]));
  try {
    while (waits.size > 0) {
      const pending = [...waits.values()].map(({ wait }) => wait);
      const deadline = pending.reduce(
        (first, wait) => Math.min(first, wait.deadline),
        Number.POSITIVE_INFINITY,
      );
      yield { until: () => pending.some(({ until }) => until()), deadline };
      // Unless a condition has ended the wait, the first deadline has.
      const reached = pending.some(({ until }) => until()) ? 0 : deadline;
      for (const [fiber, entry] of waits) {
        if (entry.wait.deadline > reached && !entry.wait.until()) continue;
        const { done, value } = fiber.next();
        if (done !== true) entry.wait = value;
        else if (waits.delete(fiber)) results[entry.index] = value;
      }
    }
    return results;
  } finally {
    for (const closing of waits.keys()) cancel(closing);
  }
}

const noWait: Wait = { until: () => true, deadline: 0 };

function cancel(fiber: Iterator<Wait, unknown, void>): void {
  fiber.return?.();
}
