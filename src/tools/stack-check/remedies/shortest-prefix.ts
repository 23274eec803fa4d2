// Bisects a list whose prefixes are costly to test.

/** The shortest prefix that passes a test. The whole list must pass it, and the empty list must not. */
export async function shortestPrefix<T>(
  items: readonly T[],
  passes: (prefix: readonly T[]) => Promise<boolean>,
): Promise<readonly T[]> {
  let [tooShort, enough] = [0, items.length];
  while (enough - tooShort > 1) {
    const middle = Math.floor((tooShort + enough) / 2);
    if (await passes(items.slice(0, middle))) enough = middle;
    else tooShort = middle;
  }
  return items.slice(0, enough);
}
