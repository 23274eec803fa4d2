// The table of builtin commands.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { test } from '../conditions.ts';
import type { Shell } from '../shell.ts';
import { expandArithmetic } from '../variable-access.ts';
import { compgen } from './compgen.ts';
import { declareBuiltin, unset } from './declare.ts';
import { cd, dirs, popd, pushd, pwd } from './directories.ts';
import {
  command,
  evalWords,
  exec,
  exit,
  hash,
  loopControlBuiltin,
  returnBuiltin,
  source,
  trapSignals,
  type,
} from './flow.ts';
import { foreground, jobs, kill, wait } from './jobs.ts';
import { alias, getopts, set, shift, shopt, unalias } from './options.ts';
import { echo, printf } from './print.ts';
import { mapFile, readLine } from './read.ts';

export type Builtin = (shell: Shell, args: readonly string[]) => Fiber<number>;

function constantStatus(status: number): Builtin {
  return function* () {
    yield* [];
    return status;
  };
}

function* calculate(shell: Shell, args: readonly string[]): Fiber<number> {
  let value = 0n;
  for (const arg of args) value = yield* expandArithmetic(shell, arg);
  return Number(value === 0n);
}

/**
 * `history`, or `history 10` for the last 10 lines. Options that change the history, such as `-c`, are
 * ignored.
 */
function* history(shell: Shell, [count = '']: readonly string[]): Fiber<number> {
  if (count.startsWith('-')) return 0;
  const lines = [...shell.system.history()].reverse();
  const first = /^\d+$/.test(count) ? Math.max(0, lines.length - Number(count)) : 0;
  const numbered = lines.map((line, i) => `${String(i + 1).padStart(5)}  ${line}\n`);
  yield* shell.write(1, numbered.slice(first).join(''));
  return 0;
}

function* printUmask(shell: Shell, args: readonly string[]): Fiber<number> {
  if (args.length === 0) yield* shell.write(1, '0022\n');
  return 0;
}

function* printLimit(shell: Shell, args: readonly string[]): Fiber<number> {
  if (args.every((arg) => arg.startsWith('-')))
    yield* shell.write(1, args.includes('-n') ? '1048576\n' : 'unlimited\n');
  return 0;
}

export const builtins: ReadonlyMap<string, Builtin> = new Map<string, Builtin>([
  [':', constantStatus(0)],
  ['true', constantStatus(0)],
  ['false', constantStatus(1)],
  ['.', source],
  ['source', source],
  ['[', (shell, args) => test(shell, '[', args)],
  ['test', (shell, args) => test(shell, 'test', args)],
  ['alias', alias],
  ['unalias', unalias],
  ['bg', constantStatus(0)],
  ['break', loopControlBuiltin('break')],
  [
    'builtin',
    (shell, [name = '', ...args]) => builtins.get(name)?.(shell, args) ?? command(shell, [name, ...args]),
  ],
  ['cd', cd],
  ['command', command],
  ['compgen', compgen],
  ['continue', loopControlBuiltin('continue')],
  ['declare', declareBuiltin('declare')],
  ['dirs', dirs],
  ['disown', constantStatus(0)],
  ['echo', echo],
  ['enable', constantStatus(0)],
  ['eval', evalWords],
  ['exec', exec],
  ['exit', exit],
  ['export', declareBuiltin('export')],
  ['fg', foreground],
  ['getopts', getopts],
  ['hash', hash],
  ['history', history],
  ['jobs', jobs],
  ['kill', kill],
  ['let', calculate],
  ['local', declareBuiltin('local')],
  ['logout', exit],
  ['mapfile', mapFile],
  ['popd', popd],
  ['printf', printf],
  ['pushd', pushd],
  ['pwd', pwd],
  ['read', readLine],
  ['readarray', mapFile],
  ['readonly', declareBuiltin('readonly')],
  ['return', returnBuiltin],
  ['set', set],
  ['shift', shift],
  ['shopt', shopt],
  ['times', constantStatus(0)],
  ['trap', trapSignals],
  ['type', type],
  ['typeset', declareBuiltin('typeset')],
  ['ulimit', printLimit],
  ['umask', printUmask],
  ['unset', unset],
  ['wait', wait],
]);
