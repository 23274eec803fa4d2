// `compgen`. Scripts use it to test whether a glob matches, and to list variables and functions.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { escaped } from '../../../simulation/text/pattern.ts';
import { joinLines } from '../../../simulation/text/text.ts';
import { separators } from '../expand.ts';
import { expandGlob } from '../glob.ts';
import type { Shell } from '../shell.ts';
import { parseShortOptions } from '../short-options.ts';

/** The action that each option stands for, in the order in which bash lists their words. */
const actionsByLetter: ReadonlyMap<string, string> = new Map([
  ['a', 'alias'],
  ['e', 'export'],
  ['', 'function'],
  ['v', 'variable'],
  ['f', 'file'],
  ['d', 'directory'],
]);

export function* compgen(shell: Shell, args: readonly string[]): Fiber<number> {
  const { letters, values, rest, unknown } = parseShortOptions(args, 'AGWPS', 'adefv');
  const [prefix = ''] = rest;
  const [action, glob, list] = ['A', 'G', 'W'].map((letter) => values.get(letter));
  const isKnown = action === undefined || [...actionsByLetter.values()].includes(action);
  if (unknown !== undefined || !isKnown) {
    const what = `option '${unknown ?? `-A ${action}`}' is not supported in swarmlab`;
    yield* shell.printError(shell.omit('compgen', { what }));
    return 2;
  }
  const ifs = separators(shell);
  const listed = [...(list ?? '')].map((letter) => (ifs.includes(letter) ? '\0' : letter)).join('');
  const startsRight = (word: string): boolean => word !== '' && word.startsWith(prefix);
  const words = [
    ...[...actionsByLetter]
      .filter(([letter, name]) => letters.has(letter) || name === action)
      .flatMap(([, name]) => wordsOf(shell, name, prefix).filter(startsRight)),
    ...(glob === undefined ? [] : expandGlob(glob, shell.cwd, shell.files, shell.options)),
    ...listed.split('\0').filter(startsRight),
  ];
  yield* shell.write(
    1,
    joinLines(words.map((word) => (values.get('P') ?? '') + word + (values.get('S') ?? ''))),
  );
  return Number(words.length === 0 && args.length > 0);
}

function wordsOf(shell: Shell, action: string, prefix: string): readonly string[] {
  const { files, cwd, variables } = shell;
  const sorted = (names: Iterable<string>): readonly string[] => [...names].sort((a, b) => (a < b ? -1 : 1));
  switch (action) {
    case 'alias':
      return sorted(shell.aliases.keys());
    case 'export':
      return [...variables.exported.keys()];
    case 'function':
      return sorted(shell.functions.keys());
    case 'variable':
      return variables.all.flatMap(([name, { value }]) => (value === undefined ? [] : name));
    default:
      return expandGlob(`${escaped(prefix)}*`, cwd, files, new Set(['dotglob', 'globskipdots'])).filter(
        (path) => action === 'file' || files.find(shell.path(path))?.kind === 'folder',
      );
  }
}
