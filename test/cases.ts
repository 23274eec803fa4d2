// Decides how many cases a generated test gets. `.ci/full` runs the test files that import this module again.

import process from 'node:process';

export const isFullRun = process.env.FULL_RUN !== undefined;

/** The seed of every generated input. The gate always has the same, and `.ci/full` passes its `FIRST_SEED`. */
export const firstSeed = Number(process.env.FIRST_SEED ?? 1);

/** A number of cases, or a list of them. */
export function cases<T>(inGate: T, inFullRun: T): T {
  return isFullRun ? inFullRun : inGate;
}

/** Consecutive seeds, from `firstSeed` on. */
export function seeds(inGate: number, inFullRun: number): number[] {
  return Array.from({ length: cases(inGate, inFullRun) }, (_, i) => firstSeed + i);
}

/** All items in the full run. The gate gets the first, and then each `step`th. */
export function sampled<T>(items: readonly T[], step: number): T[] {
  return items.filter((_, i) => isFullRun || i % step === 0);
}
