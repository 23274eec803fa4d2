// The table in the manual. Each of its rows names a suite and describes it, and a run fills in the last two cells.

import { type BenchRow, isMet } from './budget.ts';

export const manual = 'docs/dev/performance.md';

const tableRow = /^(\| `([\w/-]+)` \|[^|\n]*\|)[^|\n]*\|[^|\n]*\|(?=\r?$)/gm;

export function suitesIn(page: string): string[] {
  return [...page.matchAll(tableRow)].map(([, , suite = '']) => suite);
}

/** Of a suite with several measurements, the table shows the one that uses most of its budget. */
export function withFigures(page: string, results: ReadonlyMap<string, readonly BenchRow[]>): string {
  return page.replace(tableRow, (line, start: string, suite: string) => {
    const rows = results.get(suite) ?? [];
    const [worst] = rows.toSorted((a, b) => b.value / b.atMost - a.value / a.atMost);
    if (worst === undefined) return line;
    const which = rows.length > 1 ? `${worst.name.replace(/^.*?: /, '')}: ` : '';
    const figure = worst.ratio === undefined ? worst.figure : `${worst.ratio} (${worst.figure})`;
    return `${start} ${which}${figure} | ${worst.atMost}${isMet(worst) ? '' : ', **missed**'} |`;
  });
}
