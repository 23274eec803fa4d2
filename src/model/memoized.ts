// For pure functions of a text that are asked the same again and again, such as the parser of image references.

/** With more results than this, all are forgotten, so that a long campaign does not fill the memory. */
const mostResults = 1_000;

/** Callers share the results. So an object among them must not become part of a world, which saves who shares what. */
export function memoized<Result extends object | string>(
  compute: (text: string) => Result,
): (text: string) => Result {
  const results = new Map<string, Result>();
  return (text) => {
    let result = results.get(text);
    if (result === undefined) {
      result = compute(text);
      if (results.size === mostResults) results.clear();
      results.set(text, result);
    }
    return result;
  };
}
