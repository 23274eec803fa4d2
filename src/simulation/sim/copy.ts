// Deep copy of plain data, for forking a world. Immutable data is shared instead of copied: frozen objects,
// and everything that was sent, written to a disk or given as an input (docs/dev/determinism.md). This keeps a
// fork cheap however long the run was.

const immutable = new WeakSet<object>();

/** Marks data and everything in it as immutable, so that `copyPlain` shares it. */
export function markImmutable(data: unknown): void {
  if (typeof data !== 'object' || data === null || Object.isFrozen(data) || immutable.has(data)) return;
  immutable.add(data);
  if (data instanceof Map) {
    for (const [key, item] of data) {
      markImmutable(key);
      markImmutable(item);
    }
  } else if (data instanceof Set || Array.isArray(data)) for (const item of data) markImmutable(item);
  else for (const item of Object.values(data)) markImmutable(item);
}

export function isMarkedImmutable(data: unknown): boolean {
  return typeof data === 'object' && data !== null && immutable.has(data);
}

/** Deep-copies plain data. Objects that are shared in the original are shared in the copy too. */
export function copyPlain<Data>(root: Data): Data {
  const copies = new Map<object, object>();

  const value = (data: unknown): unknown => {
    if (typeof data !== 'object' || data === null || Object.isFrozen(data) || immutable.has(data)) {
      return data;
    }
    return copies.get(data) ?? copyOf(data);
  };

  const copyOf = (data: object): object => {
    if (Array.isArray(data)) {
      const copy: unknown[] = [];
      copies.set(data, copy);
      for (const item of data) copy.push(value(item));
      return copy;
    }
    if (data instanceof Map) {
      const copy = new Map<unknown, unknown>();
      copies.set(data, copy);
      for (const [key, item] of data) copy.set(value(key), value(item));
      return copy;
    }
    if (data instanceof Set) {
      const copy = new Set<unknown>();
      copies.set(data, copy);
      for (const item of data) copy.add(value(item));
      return copy;
    }
    const copy: Record<string, unknown> = { ...data };
    copies.set(data, copy);
    for (const key in copy) {
      const item = copy[key];
      if (typeof item === 'object' && item !== null) copy[key] = value(item);
    }
    return copy;
  };

  // A copy has the type of what was copied.
  return value(root) as Data;
}
