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

/** Every order of every set of `size` members, in the order of the pool. */
export function* sequencesOf<T>(pool: readonly T[], size: number): Generator<readonly T[]> {
  if (size === 0) yield [];
  else
    for (const first of pool)
      for (const others of sequencesOf(
        pool.filter((each) => each !== first),
        size - 1,
      ))
        yield [first, ...others];
}

/** How many sequences `sequencesOf` gives. */
export function countSequences(poolSize: number, size: number): number {
  return size === 0 ? 1 : poolSize * countSequences(Math.max(0, poolSize - 1), size - 1);
}

/** Whether `other` has more members than `one`, and has those in the same order. For sorted sets, a subset. */
export function isProperSubsequence<T>(one: readonly T[], other: readonly T[]): boolean {
  const positions = one.map((member) => other.indexOf(member));
  return one.length < other.length && positions.every((position, i) => position > (positions[i - 1] ?? -1));
}
