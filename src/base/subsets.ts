// Enumerates the sets of machines, or of zones, that can fail together.

/** Every set of `size` members of the pool. Sets and their members are in the order of the pool. */
export function* setsOf<T>(pool: readonly T[], size: number): Generator<readonly T[]> {
  if (size === 0) yield [];
  else {
    for (const [i, first] of pool.entries()) {
      if (pool.length - i < size) return;
      for (const others of setsOf(pool.slice(i + 1), size - 1)) yield [first, ...others];
    }
  }
}

/** How many sets `setsOf` gives. */
export function countSets(poolSize: number, size: number): number {
  let count = 1;
  for (let i = 0; i < size; i++) count = (count * Math.max(0, poolSize - i)) / (i + 1);
  return Math.round(count);
}

export function isProperSubset<T>(one: readonly T[], other: readonly T[]): boolean {
  return one.length < other.length && one.every((member) => other.includes(member));
}
