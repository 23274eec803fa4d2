// Lets the timers and I/O of the process run between the simulations of a long search.

import timers from 'node:timers/promises';

/** Taken at once, because a test may fake the timers later. */
const { setImmediate } = timers;

export function yieldToTimers(): Promise<void> {
  return setImmediate();
}
