// Detects and corrects health check commands (`test`) that Docker accepts, but that can never pass (R-O8).

/**
 * - `no type`: the list does not start with `CMD`, `CMD-SHELL` or `NONE`. The daemon never runs it.
 * - `no command`: nothing follows the type.
 * - `one word`: a whole command line follows `CMD`, and is taken for the name of a program.
 * - `lost arguments`: the arguments of curl or wget are separate items after `CMD-SHELL`. The shell runs only the first.
 */
export type TestMistake = 'no type' | 'no command' | 'one word' | 'lost arguments';

/**
 * Matches a command with arguments. A path may contain a space, so after a leading `/` or `.`, a space counts only if
 * an option, another path, an operator or a URL follows.
 */
const commandLine = /^[^/.]\S*\s|\s(?:[-/|&]|\w+:\/\/)/;

/**
 * The mistake in a health test; undefined if it has none. Follows `getProbe` and `cmdProbe.run` in moby's
 * daemon/health.go. An empty test inherits the image's.
 */
export function mistakeIn([type = 'NONE', program, argument]: readonly string[] = []):
  | TestMistake
  | undefined {
  if (type === 'NONE') return undefined;
  if (type !== 'CMD' && type !== 'CMD-SHELL') return 'no type';
  if (program === undefined) return 'no command';
  if (type === 'CMD-SHELL')
    return argument !== undefined && /^(?:curl|wget)$/.test(program) ? 'lost arguments' : undefined;
  return commandLine.test(program) ? 'one word' : undefined;
}

/** Rewrites a mistaken test as its author probably meant it. Returns undefined if the test has no command. */
export function correctedTest([first = '', ...rest]: readonly string[]): readonly string[] | undefined {
  const [, type = '', start = first] = /^\s*(cmd[-_ ]shell|cmd|none)(?:,?\s+|$)(.*)$/is.exec(first) ?? [];
  if (/none/i.test(type)) return ['NONE'];
  const words = start === '' ? rest : [start, ...rest];
  if (words[0] === undefined) return undefined;
  const isScript =
    /shell/i.test(type) || /\s/.test(words[0]) || words.some((word) => /^(?:&&|[|;])/.test(word));
  return isScript ? ['CMD-SHELL', words.join(' ')] : ['CMD', ...words];
}
