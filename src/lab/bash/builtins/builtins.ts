// The table of builtin commands.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { test } from '../conditions.ts';
import type { Shell } from '../shell.ts';
import { expandArithmetic } from '../variable-access.ts';
import { compgen } from './compgen.ts';
import { declareBuiltin } from './declare.ts';
import { cd, dirs, popd, pushd, pwd } from './directories.ts';
import { evalWords, exec, exit, loopControlBuiltin, returnBuiltin, source } from './flow.ts';
import { disown, foreground, jobs, kill, wait } from './jobs.ts';
import { builtin, command, hash, type } from './lookup.ts';
import { alias, getopts, set, shift, shopt, unalias } from './options.ts';
import { echo, printf } from './print.ts';
import { mapFile, readLine } from './read.ts';
import { trap } from './trap.ts';
import { unset } from './unset.ts';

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
  else if (!/^0*22$/.test(args.join()))
    shell.omit('umask', { what: 'new files keep the modes 644 and 755 in swarmlab' });
  return 0;
}

function* printLimit(shell: Shell, args: readonly string[]): Fiber<number> {
  if (args.every((arg) => /^-[a-z]+$/i.test(arg)))
    yield* shell.write(1, args.includes('-n') ? '1048576\n' : 'unlimited\n');
  else yield* shell.printError(shell.omit('ulimit', { what: 'limits have no effect in swarmlab' }));
  return 0;
}

/** Prints where the running function was called, or the one that is `depth` calls further out. */
function* caller(shell: Shell, [depth]: readonly string[]): Fiber<number> {
  const [frame, outer = { name: 'main', source: shell.name }] = shell.frames.slice(Number(depth ?? 0));
  if (frame === undefined) return 1;
  yield* shell.write(1, `${frame.line} ${depth === undefined ? '' : `${outer.name} `}${outer.source}\n`);
  return 0;
}

function* coproc(shell: Shell): Fiber<number> {
  yield* shell.printError(shell.omit('coproc', { what: 'not supported in swarmlab' }));
  return 1;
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
  ['builtin', builtin],
  ['caller', caller],
  ['cd', cd],
  ['command', command],
  ['compgen', compgen],
  ['continue', loopControlBuiltin('continue')],
  ['coproc', coproc],
  ['declare', declareBuiltin('declare')],
  ['dirs', dirs],
  ['disown', disown],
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
  ['trap', trap],
  ['type', type],
  ['typeset', declareBuiltin('typeset')],
  ['ulimit', printLimit],
  ['umask', printUmask],
  ['unset', unset],
  ['wait', wait],
]);
