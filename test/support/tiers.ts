// The three tiers of tests. The gate protects a change, and the full run (`FULL_RUN=1`) protects a release. The full run
// makes only the runs that the gate does not. The soak (`SOAK=1`) repeats the generated tests of the full run with
// large samples, and `.ci/soak` gives it fresh seeds.
//
// A test without options belongs to the gate. With `inFullRun` it belongs to the full run. With `inBothTiers` it
// runs in both, and the functions below give it other cases in each. With `inSoak` only the soak runs it.

import { createHash } from 'node:crypto';
import process from 'node:process';

export const isSoak = process.env.SOAK !== undefined;

/** It is true in the soak too. */
export const isFullRun = isSoak || process.env.FULL_RUN !== undefined;

export const inFullRun = { tags: ['full'] };
export const inBothTiers = { tags: ['both'] };
export const inSoak = { tags: ['soak'] };

/** The settings with which Vitest selects the tests of the tier. */
export const tierSettings = {
  tags: [{ name: 'full' }, { name: 'both' }, { name: 'soak' }],
  tagsFilter: [isSoak ? 'full || both || soak' : cases('!full && !soak', 'full || both')],
};

/** The seed of every generated input. */
export const firstSeed = Number(process.env.FIRST_SEED ?? cases(1, 1001));

/** The fixed cases of a test in each tier, or their size. */
export function cases<T>(ofGate: T, ofFullRun: T): T {
  return isFullRun ? ofFullRun : ofGate;
}

/**
 * The number of generated cases. The full run takes a tenth of the soak's, and no fewer than the gate.
 * `CASES` overrides it, for a search by hand.
 */
export function caseCount(ofGate: number, ofSoak = ofGate): number {
  const ofFullRun = Math.max(ofGate, Math.ceil(ofSoak / 10));
  return Number(process.env.CASES ?? (isSoak ? ofSoak : cases(ofGate, ofFullRun)));
}

/** Consecutive seeds, from `firstSeed` on. */
export function caseSeeds(ofGate: number, ofSoak = ofGate): number[] {
  return Array.from({ length: caseCount(ofGate, ofSoak) }, (_, i) => firstSeed + i);
}

/** `count` of the items, for a list that is too long even for the full run. Another `firstSeed` selects others. */
export function rotated<T>(items: readonly T[], count: number): T[] {
  const step = Math.ceil(items.length / count);
  // Seeds that are round numbers apart would always give the same remainder.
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
