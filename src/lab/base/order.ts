// Sorting by several criteria.

/** A comparator that puts the largest first, and true before false. Each key breaks the ties of those before it. */
export function byDescending<T>(
  ...keys: readonly ((item: T) => number | boolean)[]
): (one: T, other: T) => number {
  return (one, other) => {
    for (const key of keys) {
      const difference = Number(key(other)) - Number(key(one));
      if (difference !== 0) return difference;
    }
    return 0;
  };
}
