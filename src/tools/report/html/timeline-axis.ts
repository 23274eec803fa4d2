// The time axis of a chart, and the spans of time on it.

import { tickStep } from '../../../lab/base/time-axis.ts';
import type { TimedValue } from './timeline.ts';

export interface Span<T> {
  readonly from: number;
  readonly to: number;
  readonly value: T;
}

/** The part of the run that is drawn. The axis goes on to the next tick. */
export interface Axis {
  readonly from: number;
  readonly to: number;
  /** The time of the first fault. Lane summaries count from here, to leave out the startup of a service. */
  readonly first: number;
  readonly step: number;
  readonly range: number;
}

/** Changes that are closer than this share of the axis are merged. */
export const resolution = 1 / 200;

export function axisBetween(earliest: number, to: number, first: number): Axis {
  const step = tickStep(to - earliest, 9);
  const from = Math.floor(earliest / step) * step;
  return { from, to, first, step, range: Math.max(1, Math.ceil((to - from) / step)) * step };
}

export function shareOf(time: number, { from, range }: Axis): number {
  return Math.max(0, time - from) / range;
}

/** Turns changes into spans on the axis. A span of zero length is kept, because it may be the violation. */
export function spansOf<T>(steps: readonly TimedValue<T>[], axis: Axis): readonly Span<T>[] {
  return steps
    .map(({ at, value }, i) => ({
      from: Math.max(at, axis.from),
      to: Math.min(steps[i + 1]?.at ?? axis.to, axis.to),
      value,
    }))
    .filter(({ from, to }) => from <= to);
}

/** Merges spans that are too short to see. The worst value stays, so that no trouble is hidden. */
export function merged<T>(
  spans: readonly Span<T>[],
  axis: Axis,
  badness: (value: T) => number,
): readonly Span<T>[] {
  const isShort = ({ from, to }: Span<T>) => to - from < axis.range * resolution;
  const result: Span<T>[] = [];
  for (const span of spans) {
    const last = result.at(-1);
    if (last === undefined || !isShort(last) || !isShort(span)) result.push(span);
    else
      result[result.length - 1] = {
        ...(badness(span.value) > badness(last.value) ? span : last),
        from: last.from,
        to: span.to,
      };
  }
  return result;
}

export function sinceFirstFault<T>(spans: readonly Span<T>[], axis: Axis): readonly Span<T>[] {
  return spans
    .filter(({ to }) => to >= axis.first)
    .map((span) => ({ ...span, from: Math.max(span.from, axis.first) }));
}

export function totalTime(spans: readonly Span<unknown>[]): number {
  return spans.reduce((total, { from, to }) => total + to - from, 0);
}
