// The table that compares tests: the variants of `--vary`, or the files of a tolerance search.

import { masked } from '../io/hiding/masks.ts';
import type { Verdict } from '../sweep/evidence.ts';
import { type TextOptions, tableText } from './text.ts';

export interface ComparisonRow {
  /** The values that distinguish this row, such as `workers` and `5`. All rows have the same names. */
  readonly values: readonly (readonly [name: string, value: string])[];
  readonly verdict: Verdict;
  /** Set if nothing was required, so that `held` only means that there is an answer. */
  readonly isUnjudged?: boolean;
  readonly figures: readonly Figure[];
}

export interface Figure {
  readonly heading: string;
  readonly text: string;
  /** The length of its bar. Absent for an outage that did not end. */
  readonly value?: number;
}

export function verdictWord({ verdict, isUnjudged }: ComparisonRow): string {
  return { held: isUnjudged ? 'answered' : 'passed', violated: 'FAILED', 'not tested': 'NOT TESTED' }[
    verdict
  ];
}

/** A row that could not be tested has no figures. */
export function figureHeadings(rows: readonly ComparisonRow[]): readonly string[] {
  return [...new Set(rows.flatMap(({ figures }) => figures.map(({ heading }) => heading)))];
}

export function comparisonHeadings(rows: readonly ComparisonRow[]): readonly string[] {
  return [...(rows[0]?.values ?? []).map(([name]) => name), 'verdict', ...figureHeadings(rows)];
}

export function comparisonText(rows: readonly ComparisonRow[], options: TextOptions): string {
  const headings = figureHeadings(rows);
  const cells = rows.map((row) => [
    // Mask passwords before the columns are measured, or they would not line up.
    ...row.values.map(([, value]) => masked(value)),
    verdictWord(row),
    ...headings.map((heading) => row.figures.find((each) => each.heading === heading)?.text ?? '-'),
  ]);
  return tableText([comparisonHeadings(rows), ...cells], options);
}
