// A host's clock, with its own rate and offset. Uses integer arithmetic only.

/** At world time t the clock reads `reading + (t - since) * ratePpm / 1e6`. Plain data. */
export interface HostClock {
  /** World time of the last change. */
  since: number;
  /** The clock's reading at that time, in microseconds. */
  reading: number;
  /** 1 000 000 = as fast as the world; 1 100 000 = ten per cent faster. */
  ratePpm: number;
}

const million = 1_000_000;

/** The rate of an accurate clock, in parts per million. */
export const normalRatePpm = million;

/**
 * floor(value x num / den) without leaving the safe integers, for value < 2^53 and num, den <= 2^22 or so.
 */
function scale(value: number, num: number, den: number): number {
  return Math.floor(value / den) * num + Math.floor(((value % den) * num) / den);
}

/** The clock's reading at world time `now`, in microseconds. */
export function readClock(clock: HostClock, now: number): number {
  const elapsed = now - clock.since;
  return clock.reading + (clock.ratePpm === million ? elapsed : scale(elapsed, clock.ratePpm, million));
}

/**
 * The world time that passes while the clock advances by `duration`. It is rounded up, so that a timer never
 * fires too early by its own clock.
 */
export function worldTime(clock: HostClock, duration: number): number {
  if (clock.ratePpm === million) return duration;
  const down = scale(duration, million, clock.ratePpm);
  return scale(down, clock.ratePpm, million) < duration ? down + 1 : down;
}

/** From `now` on, the clock runs at this rate, and its reading is moved by `offset`. */
export function setClock(clock: HostClock, now: number, ratePpm: number, offset: number): void {
  clock.reading = readClock(clock, now) + offset;
  clock.since = now;
  clock.ratePpm = ratePpm;
}
