// `Map.groupBy`, which Node.js 20 lacks.

export type Group<T> = readonly [T, ...T[]];

/** Groups the items whose keys are equal, or are objects with the same JSON, in the order of their first members. */
export function groupsOf<T>(items: readonly T[], keyOf: (item: T) => unknown): readonly Group<T>[] {
  const groups = new Map<unknown, [T, ...T[]]>();
  for (const item of items) {
    const value = keyOf(item);
    const key = typeof value === 'object' ? JSON.stringify(value) : value;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return [...groups.values()];
}

/** Appends an item to the group with this key, which it creates if necessary. */
export function addToGroup<Key, T>(groups: Map<Key, T[]>, key: Key, item: T): void {
  const group = groups.get(key);
  if (group === undefined) groups.set(key, [item]);
  else group.push(item);
}

/** The first item of each group of `groupsOf`. */
export function distinctBy<T>(items: readonly T[], keyOf: (item: T) => unknown): T[] {
  return groupsOf(items, keyOf).map(([first]) => first);
}
