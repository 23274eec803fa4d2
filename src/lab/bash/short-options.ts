// A lenient parser for single-letter options: `-rn 5`, `-n5`, `--`. The strict one is text/options.ts.

export interface ShortOptions {
  /** The options without a value. */
  readonly letters: ReadonlySet<string>;
  /** The last value of each option that takes one. */
  readonly values: ReadonlyMap<string, string>;
  readonly rest: readonly string[];
  /** The first unknown option. */
  readonly unknown: string | undefined;
}

/**
 * Parses options up to the first operand.
 * @param withValue the letters that take a value
 * @param switches the letters that take none
 */
export function parseShortOptions(
  args: readonly string[],
  withValue: string,
  switches: string,
): ShortOptions {
  const letters = new Set<string>();
  const values = new Map<string, string>();
  let unknown: string | undefined;
  let next = 0;
  for (; next < args.length; next++) {
    const word = args[next] ?? '';
    if (!/^-[^-]/.test(word)) break;
    for (let at = 1; at < word.length; at++) {
      const letter = word.charAt(at);
      if (withValue.includes(letter)) {
        const joined = word.slice(at + 1);
        if (joined === '') next += 1;
        values.set(letter, joined || (args[next] ?? ''));
        break;
      }
      if (switches.includes(letter)) letters.add(letter);
      else unknown ??= `-${letter}`;
    }
  }
  if (args[next] === '--') next += 1;
  return { letters, values, rest: args.slice(next), unknown };
}
