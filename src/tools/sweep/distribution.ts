// The percentiles and the bins of the lengths of outages.

import { tickStep } from '../../lab/base/time-axis.ts';

export const shares = { median: 0.5, p90: 0.9, longest: 1 } as const;

/** The position of a percentile among `total` sorted values, from 1. */
export function rankOf(share: number, total: number): number {
  return Math.ceil(share * total);
}

/** @param sorted shortest first. Without any, each percentile is 0 */
export function percentilesOf(sorted: readonly number[]): Readonly<Record<keyof typeof shares, number>> {
  const at = (share: number): number => sorted[rankOf(share, sorted.length) - 1] ?? 0;
  return { median: at(shares.median), p90: at(shares.p90), longest: at(shares.longest) };
}

/** Times are in microseconds. */
export interface Lengths {
  /** Of the outages that ended. */
  readonly times: readonly number[];
  /** The property's `within`; 0 for none. */
  readonly limit: number;
}

/** The axis omits a limit above this multiple of the longest time, because it would squeeze the bars. */
const maxLimitRatio = 4;

/** A bin includes its upper end, as a limit does. */
export function binsOf(
  { times, limit }: Lengths,
  maxBins = 15,
): { readonly step: number; readonly counts: readonly number[] } {
  const longest = times.reduce((most, time) => Math.max(most, time), 1);
  const range = times.length === 0 || limit <= maxLimitRatio * longest ? Math.max(longest, limit) : longest;
  const step = tickStep(range, maxBins);
  const counts = Array.from({ length: Math.max(5, Math.ceil(range / step)) }, () => 0);
  for (const time of times) {
    const bin = Math.max(0, Math.ceil(time / step) - 1);
    counts[bin] = (counts[bin] ?? 0) + 1;
  }
  return { step, counts };
}
