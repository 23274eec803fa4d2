// Memoization for pure functions of a string that are called repeatedly, such as the image reference parser.

/** The cache is cleared at this size, so that a long campaign does not exhaust memory. */
const maxCacheSize = 1_000;

/**
 * Callers share the cached results. A returned object must therefore never become part of a world, because a
 * saved world records which objects are shared.
 */
export function memoized<Result extends object | string>(
  compute: (text: string) => Result,
): (text: string) => Result {
  const results = new Map<string, Result>();
  return (text) => {
    let result = results.get(text);
    if (result === undefined) {
      result = compute(text);
      if (results.size === maxCacheSize) results.clear();
      results.set(text, result);
    }
    return result;
  };
}
