// A budget limits a size, or a ratio to the baseline (baseline.ts) or to a reference in the same run. So the speed of the
// machine cancels out.

import { readFileSync } from 'node:fs';

/** One measurement of a benchmark. */
export interface BenchRow {
  /** It begins with the name of its suite and a colon. */
  readonly name: string;
  /** The measurement with its unit, formatted for display. */
  readonly figure: string;
  /** The measurement relative to its reference. */
  readonly ratio?: string;
  /** What the budget applies to: the number in `ratio`, or else that in `figure`. */
  readonly value: number;
  readonly atMost: number;
}

export const isMet = ({ value, atMost }: BenchRow): boolean => value <= atMost;

/** Counts have no noise, so the file has those of the baseline, and tests need not build it. */
export function inBaseline(name: string): number {
  const figures: Readonly<Record<string, number>> = JSON.parse(
    readFileSync('test/bench/baseline-counts.json', 'utf8'),
  );
  const figure = figures[name];
  if (figure === undefined) throw new Error(`test/bench/baseline-counts.json lacks "${name}"`);
  return figure;
}

/** In kilobytes, after gzip. */
export const downloadLimits = { 'download before the first render': 143, 'total download': 2_100 } as const;

export function downloadRow(what: keyof typeof downloadLimits, kilobytes: number): BenchRow {
  return {
    name: `page: ${what}`,
    figure: `${kilobytes.toFixed(0)} kB`,
    value: kilobytes,
    atMost: downloadLimits[what],
  };
}
