// Tells legacy seeds from ordinary ones. A legacy seed ends in `@1.1`, and repeats the runs of files that were saved
// without a `seedFormat`. Its random streams are correlated, and the timers of a new swarm run in step, so a series of
// such runs is a biased sample. Seed 1 is always a legacy seed, because the lessons and the manual describe its runs.

export const defaultSeed = '1';

const legacySuffix = '@1.1';

export function isLegacySeed(seed: string): boolean {
  return seed === defaultSeed || seed.endsWith(legacySuffix);
}

/** The seed that repeats the run of a stored file without a `seedFormat`. */
export function legacySeed(seed: string): string {
  return seed === defaultSeed ? seed : seed + legacySuffix;
}

/** Removes the legacy suffix, which gives the seed as an older release printed it. */
export function plainSeed(seed: string): string {
  return seed.endsWith(legacySuffix) ? seed.slice(0, -legacySuffix.length) : seed;
}
