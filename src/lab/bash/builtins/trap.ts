// `trap`, and the names of signals.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { signalNames } from '../../../simulation/model/signal.ts';
import { BuiltinError } from '../errors.ts';
import { isSignal } from '../processes.ts';
import { singleQuoted } from '../quote.ts';
import type { Shell } from '../shell.ts';
import { builtinOptions } from './arguments.ts';

/** Each at the index of its number. */
export const numberedSignals: readonly string[] = ['EXIT', ...signalNames];
const trapNames = [...numberedSignals, 'DEBUG', 'ERR', 'RETURN'];

/** Normalises `SIGINT`, `int` and `2` to `INT`. @throws BuiltinError */
export function signalName(text: string): string {
  const name = /^\d+$/.test(text) ? numberedSignals[Number(text)] : text.toUpperCase().replace(/^SIG/, '');
  if (name === undefined || !trapNames.includes(name))
    throw new BuiltinError(`${text}: invalid signal specification`);
  return name;
}

export function* listSignals(shell: Shell): Fiber<number> {
  const cells = signalNames.map(
    (name, index) => `${String(index + 1).padStart(2)}) SIG${name}${(index + 1) % 5 === 0 ? '\n' : '\t'}`,
  );
  yield* shell.write(1, `${cells.join('')}\n`);
  return 0;
}

export function* trap(shell: Shell, args: readonly string[]): Fiber<number> {
  const { letters, rest } = builtinOptions(args, '', 'lp');
  const [first, ...others] = rest;
  if (letters.has('l')) return yield* listSignals(shell);
  if (letters.has('p') || first === undefined) return yield* showTraps(shell, rest.map(signalName));
  const isNumber = /^\d+$/.test(first) && Number(first) < numberedSignals.length;
  if (others.length === 0 && !isNumber && !trapNames.includes(first.toUpperCase().replace(/^SIG/, '')))
    throw new BuiltinError('usage: trap [-lp] [[arg] signal_spec ...]', 2);
  // Without a command, the signals are reset.
  const [text, names] = others.length === 0 || isNumber ? ['-', rest] : [first, others];
  shell.parentTraps = undefined;
  for (const name of names) {
    const signal = signalName(name);
    if (text === '-') shell.traps.delete(signal);
    else if (signal !== 'DEBUG' || text === '') shell.traps.set(signal, text);
    else {
      yield* shell.printError(shell.omit('trap', { what: 'DEBUG: not supported in swarmlab' }));
      return 1;
    }
  }
  return 0;
}

function* showTraps(shell: Shell, names: readonly string[]): Fiber<number> {
  for (const name of names.length === 0 ? trapNames : names) {
    const text = (shell.parentTraps ?? shell.traps).get(name);
    if (text !== undefined)
      yield* shell.write(1, `trap -- ${singleQuoted(text)} ${isSignal(name) ? 'SIG' : ''}${name}\n`);
  }
  return 0;
}
