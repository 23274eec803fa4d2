// Helpers for comparing a leader component's in-memory state with the store, ignoring order.

/** A Set or a Map. */
export type Keyed = Pick<ReadonlySet<string>, 'size' | 'has'> & { keys(): Iterable<string> };

export function haveSameKeys(one: Keyed, other: Keyed): boolean {
  for (const key of one.keys()) if (!other.has(key)) return false;
  return one.size === other.size;
}

export function formatList(items: Iterable<string>): string {
  return `[${[...items].sort((a, b) => (a < b ? -1 : 1)).join(', ')}]`;
}
