// Tracks clock rates and paused machines, so that invariants about durations can allow for them.

import { normalRatePpm } from '../../sim/clock.ts';
import type { Fault } from '../../sim/fault.ts';
import type { InvariantContext } from './invariant.ts';

/** A rate that a clock has had, and when it was changed again. */
interface Rate {
  readonly host: string;
  readonly ppm: number;
  until: number;
}

export class Clocks {
  readonly #world: InvariantContext['world'];
  readonly #rates: Rate[] = [];
  #lastJump: number | undefined;
  /** By host: when it was last resumed, or the maximum while it is paused. Absent if it was never paused. */
  readonly #resumed = new Map<string, number>();

  constructor(world: InvariantContext['world']) {
    this.#world = world;
  }

  recordFault(fault: Fault): void {
    const { now } = this.#world;
    if (fault.kind === 'clock') {
      if (fault.offset !== 0) this.#lastJump = now;
      const previous = this.#rates.findLast(({ host }) => host === fault.host);
      if (previous !== undefined) previous.until = now;
      this.#rates.push({ host: fault.host, ppm: fault.ratePpm, until: Number.POSITIVE_INFINITY });
    }
    if (fault.kind === 'pause') this.#resumed.set(fault.host, Number.MAX_SAFE_INTEGER);
    // Turning off a paused machine also ends the pause.
    else if ('host' in fault && this.#resumed.get(fault.host) === Number.MAX_SAFE_INTEGER)
      if (!this.#world.isPaused(fault.host)) this.#resumed.set(fault.host, now);
  }

  /** Whether any clock has been set to another time from `since` on. */
  haveJumpedSince(since: number): boolean {
    return this.#lastJump !== undefined && this.#lastJump >= since;
  }

  /** The shortest virtual time in which a timer of `duration` that was set at `since` can have expired. */
  minDuration(duration: number, since: number): number {
    return Math.floor((duration * normalRatePpm) / this.#extremeRate(Math.max, since));
  }

  /** The longest virtual time that such a timer can have taken on a machine that was not paused. */
  maxDuration(duration: number, since: number): number {
    return Math.ceil((duration * normalRatePpm) / this.#extremeRate(Math.min, since));
  }

  #extremeRate(pick: (one: number, other: number) => number, since: number): number {
    let extreme = normalRatePpm;
    for (const { ppm, until } of this.#rates) if (until >= since) extreme = pick(extreme, ppm);
    return extreme;
  }

  /** Whether the machine was paused at any time from `since` on. */
  wasPausedSince(host: string, since: number): boolean {
    return (this.#resumed.get(host) ?? -1) >= since;
  }
}
