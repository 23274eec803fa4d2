// What a command name stands for: `command`, `builtin`, `type` and `hash`.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { BuiltinError } from '../errors.ts';
import { commandText } from '../parser/print.ts';
import { filesOnPath, isExecutable, locate } from '../programs.ts';
import { singleQuoted } from '../quote.ts';
import type { Shell } from '../shell.ts';
import { runWords } from '../simple-command.ts';
import { builtinOptions } from './arguments.ts';
import { builtins } from './builtins.ts';

const keywords: ReadonlySet<string> = new Set(
  'if then elif else fi for in while until do done case esac select function time coproc { } ! [[ ]]'.split(
    ' ',
  ),
);

interface Meaning {
  readonly kind: 'alias' | 'keyword' | 'function' | 'builtin' | 'file';
  /** What `command -v` prints. */
  readonly short: string;
  /** What `type` prints after `NAME is`. */
  readonly long: string;
}

/** In the order in which the shell tries them. */
function meaningsOf(shell: Shell, name: string): readonly Meaning[] {
  const meanings: Meaning[] = [];
  const alias = shell.aliases.get(name);
  const body = shell.functions.get(name);
  if (alias !== undefined && shell.options.has('expand_aliases'))
    meanings.push({
      kind: 'alias',
      short: `alias ${name}=${singleQuoted(alias)}`,
      long: `aliased to \`${alias}'`,
    });
  if (keywords.has(name)) meanings.push({ kind: 'keyword', short: name, long: 'a shell keyword' });
  if (body !== undefined)
    meanings.push({ kind: 'function', short: name, long: `a function\n${commandText(body)}` });
  if (builtins.has(name)) meanings.push({ kind: 'builtin', short: name, long: 'a shell builtin' });
  // `locate` reports a missing program as not simulated.
  if (meanings.length === 0 && 'problem' in locate(shell, name)) return [];
  for (const path of name.includes('/') ? [name] : filesOnPath(shell, name))
    if (isExecutable(shell, path)) meanings.push({ kind: 'file', short: path, long: path });
  return meanings;
}

export function* command(shell: Shell, args: readonly string[]): Fiber<number> {
  const { letters, rest } = builtinOptions(args, '', 'pvV');
  if (rest.length === 0) return 0;
  if (!letters.has('v') && !letters.has('V')) return yield* runWords(shell, rest, true);
  let status = 1;
  for (const name of rest) {
    const [found] = meaningsOf(shell, name);
    if (found !== undefined) {
      yield* shell.write(1, letters.has('V') ? `${name} is ${found.long}\n` : `${found.short}\n`);
      status = 0;
    } else if (letters.has('V')) yield* shell.printError(`command: ${name}: not found`);
  }
  return status;
}

export function* builtin(shell: Shell, args: readonly string[]): Fiber<number> {
  const { rest } = builtinOptions(args, '', '');
  const [name] = rest;
  if (name === undefined) return 0;
  if (!builtins.has(name)) throw new BuiltinError(`${name}: not a shell builtin`);
  return yield* runWords(shell, rest, true);
}

/** Scripts use `hash NAME` to test whether a program is installed. Nothing is cached. */
export function* hash(shell: Shell, args: readonly string[]): Fiber<number> {
  const missing = args.filter(
    (name) => !name.startsWith('-') && !name.includes('/') && meaningsOf(shell, name).length === 0,
  );
  for (const name of missing) yield* shell.printError(`hash: ${name}: not found`);
  return Number(missing.length > 0);
}

export function* type(shell: Shell, args: readonly string[]): Fiber<number> {
  const { letters, rest } = builtinOptions(args, '', 'afptP');
  const wantsPath = letters.has('p') || letters.has('P');
  let status = 0;
  for (const name of rest) {
    const meanings = meaningsOf(shell, name)
      .filter(({ kind }) => kind === 'file' || !letters.has('P'))
      .filter(({ kind }) => kind !== 'function' || !letters.has('f'));
    if (meanings.length === 0) {
      if (!wantsPath && !letters.has('t')) yield* shell.printError(`type: ${name}: not found`);
      status = 1;
    }
    for (const { kind, long } of letters.has('a') ? meanings : meanings.slice(0, 1)) {
      if (letters.has('t')) yield* shell.write(1, `${kind}\n`);
      else if (!wantsPath) yield* shell.write(1, `${name} is ${long}\n`);
      else if (kind === 'file') yield* shell.write(1, `${long}\n`);
    }
  }
  return status;
}
