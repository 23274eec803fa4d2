// The figures of `lab record` as text.

import type { RecordSummary } from '../sweep/records.ts';

/** Keeps three decimal places, or three digits of a number below 1. */
function numberText(value: number): string {
  return String(Number(Math.abs(value) < 1 ? value.toPrecision(3) : value.toFixed(3)));
}

/**
 * The median with its range, such as `42 (40 to 45)`.
 * @param allSeeds the number of seeds that ran
 */
export function recordText({ median, min, max, seeds }: RecordSummary, allSeeds: number): string {
  const range = min < max ? ` (${numberText(min)} to ${numberText(max)})` : '';
  const some = seeds.length < allSeeds ? ` in ${seeds.length} of ${allSeeds} seeds` : '';
  return numberText(median) + range + some;
}

export function recordLine(summary: RecordSummary, allSeeds: number): string {
  return `${summary.name}: ${summary.seeds.length > 1 ? 'median ' : ''}${recordText(summary, allSeeds)}`;
}
