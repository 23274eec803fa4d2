// A budget limits a ratio: to the last release, or to a reference in the same run. The speed of the machine cancels out.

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

/** Counts and sizes have no noise, so the file has those of the last release, and tests need not build it. */
export function inLastRelease(name: string): number {
  const figures: Readonly<Record<string, number>> = JSON.parse(
    readFileSync('test/bench/last-release.json', 'utf8'),
  );
  const figure = figures[name];
  if (figure === undefined) throw new Error(`test/bench/last-release.json lacks "${name}"`);
  return figure;
}

export function downloadRow(what: string, kilobytes: number): BenchRow {
  const name = `page: ${what}`;
  const value = kilobytes / inLastRelease(name);
  return {
    name,
    figure: `${kilobytes.toFixed(0)} kB`,
    ratio: `${value.toFixed(2)} times`,
    value,
    atMost: 1.15,
  };
}
