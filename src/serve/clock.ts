// Maps virtual time to the dates that clients see. The virtual present is the real present at any speed, so
// that ages and `--since` are right.

import { second } from '../model/duration.ts';

/** The offset is reset only when it drifts by more than this, so that dates are stable between requests. */
const tolerance = second;

export class ClientClock {
  readonly #now: () => number;
  #offset = Number.NaN;

  /** @param now milliseconds since 1970 */
  constructor(now = Date.now) {
    this.#now = now;
  }

  /**
   * @param now virtual time
   * @returns the date of virtual time 0, in microseconds since 1970
   */
  epoch(now: number): number {
    const exact = this.#now() * 1_000 - now;
    if (!(Math.abs(exact - this.#offset) <= tolerance)) this.#offset = exact;
    return this.#offset;
  }
}
