// The two tiers of tests. The gate protects a change, and the full run (`FULL_RUN=1`) protects a release. The full run
// makes only the runs that the gate does not.
//
// A test without options belongs to the gate. With `inFullRun` it belongs to the full run. With `inBothTiers` it
// runs in both, and the functions below give it other cases in each.

import { createHash } from 'node:crypto';
import process from 'node:process';

export const isFullRun = process.env.FULL_RUN !== undefined;

export const inFullRun = { tags: ['full'] };
export const inBothTiers = { tags: ['both'] };

/** The settings with which Vitest selects the tests of the tier. */
export const tierSettings = {
  tags: [{ name: 'full' }, { name: 'both' }],
  tagsFilter: [isFullRun ? 'full || both' : '!full'],
};

/** The seed of every generated input. `.ci/full` passes its `FIRST_SEED`. */
export const firstSeed = Number(process.env.FIRST_SEED ?? cases(1, 1001));

/** The fixed cases of a test in each tier, or their size. */
export function cases<T>(ofGate: T, ofFullRun: T): T {
  return isFullRun ? ofFullRun : ofGate;
}

/** The number of generated cases. `CASES` overrides it, for a longer search by hand. */
export function caseCount(ofGate: number, ofFullRun = ofGate): number {
  return Number(process.env.CASES ?? cases(ofGate, ofFullRun));
}

/** Consecutive seeds, from `firstSeed` on. */
export function caseSeeds(ofGate: number, ofFullRun: number): number[] {
  return Array.from({ length: caseCount(ofGate, ofFullRun) }, (_, i) => firstSeed + i);
}

/** `count` of the items, for a list that is too long even for the full run. Another `firstSeed` selects others. */
export function rotated<T>(items: readonly T[], count: number): T[] {
  const step = Math.ceil(items.length / count);
  // Nightly seeds are round numbers apart, so the seed itself would always give the same remainder.
  const offset = createHash('sha256').update(String(firstSeed)).digest().readUInt32BE();
  return items.filter((_, i) => (i + offset) % step === 0);
}

export interface CatalogueOptions<T> {
  /** Selects the items of the gate. Default: the first one. */
  readonly inGate?: (item: T, index: number) => boolean;
}

/** The items of a catalogue, such as lessons or screen sizes, that belong to this tier. The full run has the rest. */
export function tierItems<T>(
  items: readonly T[],
  { inGate = (_, index) => index === 0 }: CatalogueOptions<T> = {},
): T[] {
  if (!items.some(inGate)) throw new Error('the gate needs an item of each catalogue');
  return items.filter((item, i) => inGate(item, i) !== isFullRun);
}
