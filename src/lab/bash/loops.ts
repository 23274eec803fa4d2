// Executes `for`, `select`, `while` and `until`.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { LoopControl } from './errors.ts';
import { fieldsOf } from './expand.ts';
import { rejectName, runAsCondition, runStatements, trace } from './interpreter.ts';
import { quoteIfNeeded } from './quote.ts';
import { inputOf } from './redirect.ts';
import type { Shell } from './shell.ts';
import type { Command, StatementNode } from './syntax.ts';
import { expandArithmetic, setVariable } from './variable-access.ts';
import { isName } from './variables.ts';

/**
 * Runs one iteration of a loop.
 * @returns whether the loop continues
 */
function* runIteration(shell: Shell, body: readonly StatementNode[]): Fiber<boolean> {
  shell.loops += 1;
  try {
    shell.status = yield* runStatements(shell, body);
    return true;
  } catch (error) {
    if (!(error instanceof LoopControl)) throw error;
    shell.status = 0;
    if (error.loops > 1 && shell.loops > 1) throw new LoopControl(error.keyword, error.loops - 1);
    return error.keyword === 'continue';
  } finally {
    shell.loops -= 1;
  }
}

export function* runFor(shell: Shell, { variable, words, body }: Command<'For' | 'Select'>): Fiber<number> {
  if (!isName(variable)) return yield* rejectName(shell, variable);
  const values = words === null ? shell.positional : yield* fieldsOf(shell, words);
  if (values.length === 0) return 0;
  for (const value of values) {
    if (shell.isTraced) {
      yield* trace(shell, `for ${variable} in ${values.map(quoteIfNeeded).join(' ')}`);
    }
    // A nameref is pointed at each word in turn.
    const own = shell.variables.own(variable);
    yield* setVariable(shell, variable, value, own?.reference ? { variable: own } : {});
    if (!(yield* runIteration(shell, body))) break;
  }
  return shell.status;
}

export function* runSelect(
  shell: Shell,
  { variable, words, body }: Command<'For' | 'Select'>,
): Fiber<number> {
  const values = words === null ? shell.positional : yield* fieldsOf(shell, words);
  const menu = values.map((value, i) => `${i + 1}) ${value}\n`).join('');
  shell.status = 0;
  let showsMenu = true;
  while (values.length > 0) {
    yield* shell.write(2, `${showsMenu ? menu : ''}${shell.variables.text('PS3') ?? '#? '}`);
    const line = yield* inputOf(shell).line();
    const isEndOfInput = line === '';
    if (isEndOfInput) {
      yield* shell.write(2, '\n');
      return 1;
    }
    const reply = line.trim();
    shell.variables.set('REPLY', reply);
    shell.variables.set(variable, /^\d+$/.test(reply) ? (values[Number(reply) - 1] ?? '') : '');
    showsMenu = reply === '';
    if (showsMenu) continue;
    if (!(yield* runIteration(shell, body))) break;
  }
  return shell.status;
}

export function* runArithmeticFor(
  shell: Shell,
  { init, condition, update, body }: Command<'CStyleFor'>,
): Fiber<number> {
  const calculate = (part: typeof init): Fiber<bigint> => expandArithmetic(shell, part.text);
  yield* calculate(init);
  shell.status = 0;
  while ((yield* calculate(condition)) !== 0n) {
    if (!(yield* runIteration(shell, body))) break;
    yield* calculate(update);
  }
  return shell.status;
}

export function* runWhile(
  shell: Shell,
  { type, condition, body }: Command<'While' | 'Until'>,
): Fiber<number> {
  let status = 0;
  for (;;) {
    let isLeft = false;
    const answer = yield* runAsCondition(shell, function* () {
      isLeft = !(yield* runIteration(shell, condition));
      return shell.status;
    });
    if (isLeft || (answer === 0) !== (type === 'While')) return status;
    const continues = yield* runIteration(shell, body);
    status = shell.status;
    if (!continues) return status;
  }
}
