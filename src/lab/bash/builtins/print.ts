// `echo` and `printf`.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { microsecondsPerSecond, requireUtc, strftime } from '../../../simulation/text/calendar.ts';
import { ToolFailure, unsupported } from '../../../simulation/text/failure.ts';
import { echoText, type PrintfDialect, printfText } from '../../../simulation/text/print.ts';
import { BuiltinError } from '../errors.ts';
import { backslashed } from '../quote.ts';
import type { Shell } from '../shell.ts';
import { setVariable } from '../variable-access.ts';
import { builtinOptions, checkAssignable } from './arguments.ts';

export function* echo(shell: Shell, args: readonly string[]): Fiber<number> {
  yield* shell.write(1, echoText(args, shell.options.has('xpg_echo'), `1234567'"`));
  return 0;
}

export function* printf(shell: Shell, given: readonly string[]): Fiber<number> {
  const { values, rest } = builtinOptions(given, 'v', '');
  const variable = values.get('v');
  if (variable !== undefined) checkAssignable(variable, 2);
  const [format, ...args] = rest;
  if (format === undefined) throw new BuiltinError('usage: printf [-v var] format [arguments]', 2);
  const problems: string[] = [];
  let text = '';
  try {
    text = printfText(format, args, dialectOf(shell, problems));
  } catch (error) {
    if (!(error instanceof ToolFailure)) throw error;
    if (error.omission !== undefined) shell.omit('printf', error.omission);
    problems.push(error.message);
  }
  if (variable === undefined) yield* shell.write(1, text);
  else yield* setVariable(shell, variable, text);
  for (const problem of problems) yield* shell.printError(`printf: ${problem}`);
  return problems.length === 0 ? 0 : 1;
}

/** Bash reads numbers as the `long double` of x86. */
function dialectOf(shell: Shell, problems: string[]): PrintfDialect {
  return {
    bits: 64,
    stopsInFormat: false,
    onInvalidNumber(word, start) {
      problems.push(
        `${word}: invalid ${/^0\d/.test(word) ? 'octal ' : /^0x/.test(word) ? 'hex ' : ''}number`,
      );
      return start;
    },
    onInvalidFormat(rest) {
      const [, start, letter] = /^(%[-+ #'\d.*hjlLtz]*)(.?)/s.exec(rest) ?? [];
      problems.push(
        letter ? `\`${letter}': invalid format character` : `\`${start}': missing format character`,
      );
    },
    convert(type, word) {
      if (type === 'q') return backslashed(word);
      if (/^[aAQn]$/.test(type)) throw unsupported(`format '%${type}'`);
      if (!type.endsWith(')T')) return undefined;
      requireUtc(shell.variables.exported);
      if (!/^\d*$|^-1$/.test(word)) throw unsupported(`time '${word}'`);
      return strftime(
        type.slice(1, -2) || '%X',
        word === '' || word === '-1' ? shell.now() : Number(word) * microsecondsPerSecond,
      );
    },
  };
}
