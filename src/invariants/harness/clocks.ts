// Tracks clock rates and paused machines, so that invariants about durations can allow for them.

import type { Fault } from '../../sim/fault.ts';

/** The rate of an accurate clock, in parts per million. */
const normalRatePpm = 1_000_000;

export class Clocks {
  /** Whether any clock has been set to another time. */
  haveJumped = false;
  #fastest = normalRatePpm;
  #slowest = normalRatePpm;
  /** By host: when it was last resumed, or the maximum while it is paused. Absent if it was never paused. */
  readonly #resumed = new Map<string, number>();

  recordFault(fault: Fault, now: number): void {
    if (fault.kind === 'clock') {
      this.haveJumped ||= fault.offset !== 0;
      this.#fastest = Math.max(this.#fastest, fault.ratePpm);
      this.#slowest = Math.min(this.#slowest, fault.ratePpm);
    }
    if (fault.kind === 'pause') this.#resumed.set(fault.host, Number.MAX_SAFE_INTEGER);
    if (fault.kind === 'resume') this.#resumed.set(fault.host, now);
  }

  /** The shortest virtual time in which a timer of `duration` can have expired. */
  minDuration(duration: number): number {
    return Math.floor((duration * normalRatePpm) / this.#fastest);
  }

  /** The longest virtual time that a timer of `duration` can have taken on a machine that was not paused. */
  maxDuration(duration: number): number {
    return Math.ceil((duration * normalRatePpm) / this.#slowest);
  }

  /** Whether the machine was paused at any time from `since` on. */
  wasPausedSince(host: string, since: number): boolean {
    return (this.#resumed.get(host) ?? -1) >= since;
  }
}
