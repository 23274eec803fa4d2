// The lines that the self-test adds to its report.

import type { SeedOutcome } from '../campaign/outcome.ts';
import { coveragePoints, coveragePointText } from './coverage.ts';

/** Lists the coverage points that no seed reached, and counts the exemptions that seeds needed. */
export function selfTestFacts(outcomes: readonly SeedOutcome[]): readonly string[] {
  const reached = new Set(outcomes.flatMap((outcome) => outcome.marks));
  const missed = coveragePoints.filter((point) => !reached.has(point)).map(coveragePointText);
  return [
    ...(missed.length > 0 ? [`Coverage points that no seed reached: ${missed.join('; ')}`] : []),
    ...(outcomes.some(({ exemptions }) => exemptions !== undefined)
      ? [exemptionCountsText(outcomes.flatMap(({ exemptions = [] }) => exemptions))]
      : []),
  ];
}

/** @param applied the names of the exemptions that each seed needed */
export function exemptionCountsText(applied: readonly string[]): string {
  const counts = [...new Set(applied)]
    .sort((a, b) => (a < b ? -1 : 1))
    .map((name) => `${name} ${applied.filter((other) => other === name).length}`);
  return `Seeds that needed an exemption: ${counts.join('; ') || 'none'}`;
}
