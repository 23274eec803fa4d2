// The dates that clients see while virtual time is paced. The date of a virtual time is the moment on the wall
// clock at which it was simulated. So a date never changes, and what a request causes is dated between the request
// and its response, at any speed. The price is that the distance between two dates is wall-clock time.

import type { Calendar } from '../../simulation/engine/view.ts';
import { millisecond } from '../../simulation/model/duration.ts';

/** The system's date in microseconds since 1970. `Date` counts only milliseconds, and the precise clock may drift. */
function systemDate(): number {
  const coarse = Date.now() * millisecond;
  const precise = Math.floor((performance.timeOrigin + performance.now()) * millisecond);
  return Math.min(Math.max(precise, coarse), (Date.now() + 1) * millisecond - 1);
}

interface Reading {
  readonly time: number;
  readonly date: number;
  readonly value: number;
  readonly rescaled: number;
}

/** The calendar of one world. It interpolates between marks, which are only ever appended. */
export class WallCalendar implements Calendar {
  readonly #world: { readonly now: number };
  readonly #speed: number;
  readonly #wallDate: () => number;
  /** The marks: times in increasing order, and their dates. */
  readonly #times: number[];
  readonly #dates: number[];
  /** The dates given to times in the future, which a machine with a fast clock stores. */
  readonly #forecasts = new Map<number, number>();
  /** The latest reading of each counter. */
  readonly #readings = new Map<string, Reading>();

  /** @param speed virtual seconds per real second */
  constructor(world: { readonly now: number }, speed: number, wallDate = systemDate) {
    this.#world = world;
    this.#speed = speed;
    this.#wallDate = wallDate;
    this.#times = [world.now];
    this.#dates = [wallDate()];
  }

  /**
   * Fixes the dates up to the present. Call it before a request enters the world, and before its response leaves.
   * @returns the date of the present
   */
  mark(): number {
    const { now } = this.#world;
    const last = this.#dates.at(-1) ?? 0;
    if (now === this.#times.at(-1)) return last;
    // The system's clock may be set back.
    const date = Math.max(last, this.#wallDate());
    this.#times.push(now);
    this.#dates.push(date);
    return date;
  }

  dateOf(time: number): number {
    const { now } = this.#world;
    const forecast = this.#forecasts.get(time);
    if (forecast !== undefined) return forecast;
    const present = this.mark();
    if (time <= now) return Math.floor(interpolate(this.#times, this.#dates, time));
    const date = present + Math.floor((time - now) / this.#speed);
    this.#forecasts.set(time, date);
    return date;
  }

  timeOf(date: number): number {
    const present = this.mark();
    if (date > present) return this.#world.now + Math.ceil((date - present) * this.#speed);
    return Math.ceil(interpolate(this.#dates, this.#times, date));
  }

  rescale(counter: string, value: number): number {
    const [time, date] = [this.#world.now, this.mark()];
    const last = this.#readings.get(counter) ?? { time, date, value, rescaled: value };
    const scale = time === last.time ? 0 : (date - last.date) / (time - last.time);
    const rescaled = last.rescaled + Math.round((value - last.value) * scale);
    this.#readings.set(counter, { time, date, value, rescaled });
    return rescaled;
  }
}

/**
 * The value at `x` of the line through the points `xs` and `ys`. Before the first point its slope is 1: the past of a
 * new or loaded world keeps its virtual durations.
 * @param x at most the last of `xs`
 */
function interpolate(xs: readonly number[], ys: readonly number[], x: number): number {
  let [low, high] = [0, xs.length - 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((xs[middle] ?? x) < x) low = middle + 1;
    else high = middle;
  }
  const [x1 = x, y1 = 0] = [xs[low], ys[low]];
  const [x0 = x1 - 1, y0 = y1 - 1] = [xs[low - 1], ys[low - 1]];
  return y1 - ((x1 - x) * (y1 - y0)) / (x1 - x0);
}
