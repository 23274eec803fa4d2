// Options of a single letter, as most small commands have them: `-rn 5`, `-n5`, `--`.

export interface Letters {
  /** Those without a value. */
  readonly letters: ReadonlySet<string>;
  /** The last value of each that has one. */
  readonly values: ReadonlyMap<string, string>;
  readonly rest: readonly string[];
  /** The first that is none of them. */
  readonly unknown: string | undefined;
}

/** Reads options up to the first word that is none. @param valued letters with a value @param plain letters without one */
export function readLetters(args: readonly string[], valued: string, plain: string): Letters {
  const letters = new Set<string>();
  const values = new Map<string, string>();
  let unknown: string | undefined;
  let next = 0;
  for (; next < args.length; next++) {
    const word = args[next] ?? '';
    if (!/^-[^-]/.test(word)) break;
    for (let at = 1; at < word.length; at++) {
      const letter = word.charAt(at);
      if (valued.includes(letter)) {
        const joined = word.slice(at + 1);
        if (joined === '') next += 1;
        values.set(letter, joined || (args[next] ?? ''));
        break;
      }
      if (plain.includes(letter)) letters.add(letter);
      else unknown ??= `-${letter}`;
    }
  }
  if (args[next] === '--') next += 1;
  return { letters, values, rest: args.slice(next), unknown };
}
