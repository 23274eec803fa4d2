// The experiments that check a fix which is called tested. The pairs and the auditor run them with their own tests.

import { partsOf, type Sources, withParts } from './apply-fix.ts';

export interface Trial {
  /** The test must fail only in a trial `without a part`. */
  readonly kind: 'same test' | 'other seed' | 'without a part';
  readonly sources: Sources;
  /** The first seed of the test. */
  readonly seed: number;
  /** The fewest seeds for a test that searches for faults. */
  readonly minSeeds?: number;
  /** What is false if the test has the other result. */
  readonly objection: string;
}

/** A search tries a fix in the task placements of this many seeds, and a part may be needed in only one of them. */
const placementSeeds = 20;

/** Whether a part only keeps the other parts from doing harm. The test may pass without it. */
export function isSafeguard(part: string): boolean {
  return /^pin \S+ to the machine with its data /i.test(part);
}

/** @throws Error if the words of the fix do not say what to change */
export function trialsOf(flawed: Sources, fix: string, seed: number, otherSeeds: number): readonly Trial[] {
  const parts = partsOf(fix);
  const sources = withParts(flawed, parts);
  // No seed is in the ranges of two tests.
  const seeds = Array.from({ length: otherSeeds }, (_, i) => seed + 1000 * (i + 1));
  // Without its only part, a fix leaves the test that has failed.
  const removable = parts.length > 1 ? parts.filter((part) => !isSafeguard(part)) : [];
  return [
    { kind: 'same test', sources, seed, objection: 'the same test fails with it' },
    ...seeds.map(
      (other): Trial => ({
        kind: 'other seed',
        sources,
        seed: other,
        objection: `seed ${other} fails with it`,
      }),
    ),
    ...removable.map(
      (part): Trial => ({
        kind: 'without a part',
        sources: withParts(flawed, parts.toSpliced(parts.indexOf(part), 1)),
        seed,
        minSeeds: placementSeeds,
        objection: `the test also passes without "${part}"`,
      }),
    ),
  ];
}
