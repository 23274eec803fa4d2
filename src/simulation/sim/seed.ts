// The two ways in which a seed decides a run. Up to release 1.1, the streams of a seed were correlated, and the
// timers of a new swarm ran in step. Such a run is a fair example of itself, but a series of them is no fair sample.
// Saved files must repeat their runs, so a seed with the suffix `@1.1` still selects the old way. So does seed 1,
// whose runs the lessons and the manual describe.

export const defaultSeed = '1';

const legacySuffix = '@1.1';

export function isLegacySeed(seed: string): boolean {
  return seed === defaultSeed || seed.endsWith(legacySuffix);
}

/** The seed that now gives the runs that `seed` gave up to release 1.1. */
export function legacySeed(seed: string): string {
  return seed === defaultSeed ? seed : seed + legacySuffix;
}

/** The seed without the suffix, as the release that saved it has reported it. */
export function plainSeed(seed: string): string {
  return seed.endsWith(legacySuffix) ? seed.slice(0, -legacySuffix.length) : seed;
}
