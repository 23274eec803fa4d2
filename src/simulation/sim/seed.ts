// The two ways in which a seed decides a run. With the suffix `@1.1`, the streams of a seed are correlated, and the
// timers of a new swarm run in step. One such run is a fair example, but a series of them is no fair sample.
// Stored files without a `seedFormat` need the suffix to repeat their runs. Seed 1 always runs that way, because the
// lessons and the manual describe its runs.

export const defaultSeed = '1';

const legacySuffix = '@1.1';

export function isLegacySeed(seed: string): boolean {
  return seed === defaultSeed || seed.endsWith(legacySuffix);
}

/** The seed that repeats the run of a stored file without a `seedFormat`. */
export function legacySeed(seed: string): string {
  return seed === defaultSeed ? seed : seed + legacySuffix;
}

/** The seed without the suffix, as the release that saved it has reported it. */
export function plainSeed(seed: string): string {
  return seed.endsWith(legacySuffix) ? seed.slice(0, -legacySuffix.length) : seed;
}
