// Conditional expressions: `[[ $x == a* ]]`, `test` and `[`.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { Matcher } from '../../simulation/text/matcher/matcher.ts';
import { matchesShellPattern } from '../../simulation/text/pattern.ts';
import { compareWords, evaluateTest } from '../../simulation/text/test-expression.ts';
import { ShellError } from './errors.ts';
import { patternOf, piecesOf, textOf } from './expand.ts';
import { trace } from './interpreter.ts';
import { quoteIfNeeded } from './quote.ts';
import type { Shell } from './shell.ts';
import { Input } from './streams.ts';
import type { Condition, WordNode } from './syntax.ts';
import { evaluateArithmetic } from './variable-access.ts';
import { ShellArray } from './variables.ts';

export function* conditionHolds(shell: Shell, condition: Condition): Fiber<boolean> {
  switch (condition.type) {
    case 'CondNot':
      return !(yield* conditionHolds(shell, condition.operand));
    case 'CondAnd':
      return (
        (yield* conditionHolds(shell, condition.left)) && (yield* conditionHolds(shell, condition.right))
      );
    case 'CondOr':
      return (
        (yield* conditionHolds(shell, condition.left)) || (yield* conditionHolds(shell, condition.right))
      );
    case 'CondGroup':
      return yield* conditionHolds(shell, condition.expression);
    case 'CondWord':
      return (yield* textOf(shell, condition.word)) !== '';
    case 'CondUnary': {
      const operand = yield* textOf(shell, condition.operand);
      yield* trace(shell, `[[ ${condition.operator} ${quoteIfNeeded(operand)} ]]`);
      return unaryTest(shell, condition.operator, operand);
    }
    case 'CondBinary': {
      const left = yield* textOf(shell, condition.left);
      const { operator } = condition;
      if (operator === '=~') return yield* matches(shell, left, condition.right);
      if (operator === '==' || operator === '=' || operator === '!=') {
        const pattern = yield* patternOf(shell, condition.right);
        yield* trace(shell, `[[ ${left} ${operator} ${pattern} ]]`);
        return matchesShellPattern(left, pattern, shell.options.has('nocasematch')) !== (operator === '!=');
      }
      const right = yield* textOf(shell, condition.right);
      yield* trace(shell, `[[ ${left} ${operator} ${right} ]]`);
      return binaryTest(shell, left, operator, right, true);
    }
  }
}

/** `=~`. Stores the capture groups in `BASH_REMATCH`. */
function* matches(shell: Shell, text: string, word: WordNode): Fiber<boolean> {
  let source = '';
  for (const piece of yield* piecesOf(shell, word)) {
    if (piece === 'next') source += ' ';
    else source += piece.isQuoted ? piece.text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&') : piece.text;
  }
  const regex = source
    .replace(/\[\[:(\w+):\]\]/g, (all, name) => posix.get(name) ?? all)
    .replace(/\[:(\w+):\]/g, (all, name) => posix.get(name)?.slice(1, -1) ?? all);
  let matcher: Matcher;
  try {
    matcher = new Matcher(regex, shell.options.has('nocasematch') ? 'i' : '');
  } catch {
    throw new ShellError(`[[: invalid regular expression \`${source}'`);
  }
  const found = matcher.find(text);
  shell.variables.findOrCreate('BASH_REMATCH').value = ShellArray.list(
    [...(found ?? [])].map((each) => each ?? ''),
  );
  return found !== undefined;
}

const posix: ReadonlyMap<string, string> = new Map([
  ['alpha', '[a-zA-Z]'],
  ['digit', '[0-9]'],
  ['alnum', '[a-zA-Z0-9]'],
  ['upper', '[A-Z]'],
  ['lower', '[a-z]'],
  ['space', '[\\s]'],
  ['blank', '[ \\t]'],
  ['punct', '[!-\\/:-@\\[-`{-~]'],
  ['xdigit', '[0-9a-fA-F]'],
]);

function unaryTest(shell: Shell, operator: string, operand: string): boolean {
  const node = (follow = true) =>
    operand === '' ? undefined : shell.files.find(shell.path(operand), follow);
  switch (operator) {
    case '-z':
      return operand === '';
    case '-n':
      return operand !== '';
    case '-e':
    case '-a':
      return node() !== undefined;
    case '-f':
      return node()?.kind === 'file' && !/^\/dev\/(?!lab)/.test(shell.path(operand));
    case '-d':
      return node()?.kind === 'folder';
    case '-L':
    case '-h':
      return node(false)?.kind === 'link';
    case '-s': {
      const found = node();
      return found?.kind === 'folder' || (found?.kind === 'file' && found.size > 0);
    }
    case '-x':
      return ((node()?.mode ?? 0) & 0o111) !== 0;
    case '-r':
    case '-w':
    case '-O':
    case '-G':
      return node() !== undefined;
    case '-c':
      return /^\/dev\/(?:null|zero|urandom|random|tty)$/.test(shell.path(operand));
    case '-S':
      return operand === '/var/run/docker.sock' || operand === '/run/docker.sock';
    case '-t':
      return isTerminal(shell, Number(operand));
    case '-v': {
      const [, name = operand, key] = /^(\w+)\[(.*)\]$/s.exec(operand) ?? [];
      const value = shell.variables.find(name)?.value;
      return value instanceof ShellArray ? value.get(key ?? '0') !== undefined : value !== undefined;
    }
    case '-o':
      return shell.options.has(operand);
    case '-R':
      return shell.variables.find(operand)?.reference === true;
    default:
      return false;
  }
}

function isTerminal(shell: Shell, descriptor: number): boolean {
  const stream = shell.descriptors.get(descriptor);
  return shell.isInteractive && stream !== undefined && stream instanceof Input === (descriptor === 0);
}

function binaryTest(
  shell: Shell,
  left: string,
  operator: string,
  right: string,
  isArithmetic: boolean,
): boolean {
  const number = (text: string): bigint => {
    if (isArithmetic) return evaluateArithmetic(shell, text);
    if (!/^\s*[-+]?\d+\s*$/.test(text)) throw new ShellError(`${text}: integer expression expected`);
    return BigInt(text.trim().replace(/^\+/, ''));
  };
  const time = (text: string): number => shell.files.find(shell.path(text))?.time ?? Number.NEGATIVE_INFINITY;
  const result = compareWords(left, operator, right, number);
  if (result !== undefined) return result;
  switch (operator) {
    case '-nt':
      return time(left) > time(right);
    case '-ot':
      return time(left) < time(right);
    case '-ef':
      return shell.files.realPath(shell.path(left)) === shell.files.realPath(shell.path(right));
    default:
      throw new ShellError(`${operator}: binary operator expected`);
  }
}

export function* test(shell: Shell, name: string, args: readonly string[]): Fiber<number> {
  const words = name === '[' ? args.slice(0, -1) : args;
  try {
    if (name === '[' && args.at(-1) !== ']') throw new ShellError("missing `]'");
    const holds = evaluateTest(words, {
      unary: (operator, operand) => unaryTest(shell, operator, operand),
      binary: (left, operator, right) => binaryTest(shell, left, operator, right, false),
      failure: (problem, word) =>
        new ShellError(problem === 'unary operator expected' ? `${word}: ${problem}` : problem),
    });
    return Number(!holds);
  } catch (error) {
    if (!(error instanceof ShellError)) throw error;
    yield* shell.printError(`${name}: ${error.message}`);
    return 2;
  }
}
