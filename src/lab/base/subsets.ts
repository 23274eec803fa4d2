// Enumerates the sets of machines, or of zones, that can fail together.

/** Every set of `size` members of the pool. Sets and their members are in the order of the pool. */
export function setsOf<T>(pool: readonly T[], size: number): Generator<readonly T[]> {
  return selections(
    pool.map((member) => [member]),
    size,
  );
}

/**
 * Each way to take `size` items from the groups, if the items of a group are interchangeable. For example,
 * the groups [a, b] and [c] give the pairs [a, c] and [a, b], but not [b, c].
 */
export function* selections<T>(groups: readonly (readonly T[])[], size: number): Generator<readonly T[]> {
  if (size === 0) yield [];
  else if (groups.flat().length >= size)
    for (const [i, group] of groups.entries())
      for (let taken = 1; taken <= Math.min(size, group.length); taken++)
        for (const rest of selections(groups.slice(i + 1), size - taken))
          yield [...group.slice(0, taken), ...rest];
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
