// The order of seeds, in which a learner meets the variants of an exercise.

/** The seed of the next attempt at an exercise. */
export function nextSeed(seed: string): string {
  return String(indexOf(seed) + 2);
}

/** Seed 1 has the index 0. A seed need not be a number. */
export function indexOf(seed: string): number {
  if (/^[1-9]\d{0,8}$/.test(seed)) return Number(seed) - 1;
  return [...seed].reduce((sum, character) => sum + (character.codePointAt(0) ?? 0), 0);
}
