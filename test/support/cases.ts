// Decides how many cases a generated test gets. `.ci/full` runs the test files that import this module again.

import { createHash } from 'node:crypto';
import process from 'node:process';

export const isFullRun = process.env.FULL_RUN !== undefined;

/** The seed of every generated input. The gate always has the same, and `.ci/full` passes its `FIRST_SEED`. */
export const firstSeed = Number(process.env.FIRST_SEED ?? 1);

/** The number of generated cases. `CASES` overrides it, for a longer search by hand. */
export function caseCount(inGate: number, inFullRun: number): number {
  return Number(process.env.CASES ?? cases(inGate, inFullRun));
}

/** The fixed cases of a test, or their size. */
export function cases<T>(inGate: T, inFullRun: T): T {
  return isFullRun ? inFullRun : inGate;
}

/** Consecutive seeds, from `firstSeed` on. */
export function caseSeeds(inGate: number, inFullRun: number): number[] {
  return Array.from({ length: caseCount(inGate, inFullRun) }, (_, i) => firstSeed + i);
}

/** `count` of the items, spread over the list. Another `firstSeed` selects others. */
export function rotated<T>(items: readonly T[], count: number): T[] {
  const step = Math.ceil(items.length / count);
  // Nightly seeds are round numbers apart, so the seed itself would always give the same remainder.
  const offset = createHash('sha256').update(String(firstSeed)).digest().readUInt32BE();
  return items.filter((_, i) => (i + offset) % step === 0);
}

/** About `inGate` of the items in the gate, and all of them in the full run. */
export function sampled<T>(items: readonly T[], inGate: number): readonly T[] {
  return cases<readonly T[]>(rotated(items, inGate), items);
}
