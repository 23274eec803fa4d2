// Conditional expressions: `[[ $x == a* ]]`, `test` and `[`.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { ToolFailure } from '../../simulation/text/failure.ts';
import { RegexTooComplex } from '../../simulation/text/matcher/compile.ts';
import type { Matcher } from '../../simulation/text/matcher/matcher.ts';
import { matchesShellPattern } from '../../simulation/text/pattern.ts';
import { compileRegex, posixSource } from '../../simulation/text/regex.ts';
import { compareWords, evaluateTest } from '../../simulation/text/test-expression.ts';
import { BuiltinError } from './errors.ts';
import { patternOf, piecesOf, textOf } from './expand.ts';
import { trace } from './interpreter.ts';
import { isSet } from './parameters.ts';
import { quoteIfNeeded } from './quote.ts';
import type { Shell } from './shell.ts';
import { Input } from './streams.ts';
import type { Condition, WordNode } from './syntax.ts';
import { evaluateArithmetic } from './variable-access.ts';
import { ShellArray } from './variables.ts';

/** Runs `[[ ... ]]`, and returns its status: 2 for an invalid regular expression. */
export function* runConditional(shell: Shell, condition: Condition): Fiber<number> {
  try {
    return Number(!(yield* conditionHolds(shell, condition)));
  } catch (error) {
    // Bash would answer where our matcher gives up, so that is reported.
    if (error instanceof ToolFailure && !(error instanceof RegexTooComplex)) return 2;
    throw error;
  }
}

function* conditionHolds(shell: Shell, condition: Condition): Fiber<boolean> {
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
    case 'CondUnary': {
      const operand = yield* textOf(shell, condition.operand);
      yield* trace(shell, `[[ ${condition.operator} ${quoteIfNeeded(operand)} ]]`);
      if (condition.operator === '-v') return yield* isSet(shell, operand);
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
    else if (!piece.isQuoted || endsInBrackets(source)) source += piece.text;
    else source += piece.text.replace(/[\\^$.*+?()[{|]/g, '\\$&');
  }
  const found = compile(source, shell.options.has('nocasematch')).find(text);
  shell.variables.findOrCreate('BASH_REMATCH').value = ShellArray.list(
    [...(found ?? [])].map((each) => each ?? ''),
  );
  return found !== undefined;
}

const escapesAndBrackets = /\\.|\[\^?\]?(?:\[:\w+:\]|(?!\[:\w+:\])[^\]])*(?<!\[\^?)\]/gs;

/** A backslash would be a member of a bracket expression. */
function endsInBrackets(regex: string): boolean {
  return regex.replace(escapesAndBrackets, '').includes('[');
}

/** @throws ToolFailure */
function compile(regex: string, ignoreCase: boolean): Matcher {
  if (/(?:^|[(|])[*+?{]/.test(regex.replace(escapesAndBrackets, '.')))
    throw new ToolFailure('nothing to repeat');
  return compileRegex(posixSource(regex, { extended: true, tool: 'grep' }), ignoreCase ? 'si' : 's');
}

const modeBits: Readonly<Record<string, number>> = { '-x': 0o111, '-k': 0o1000, '-g': 0o2000, '-u': 0o4000 };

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
    case '-k':
    case '-g':
    case '-u':
      return ((node()?.mode ?? 0) & (modeBits[operator] ?? 0)) !== 0;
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
    case '-o':
      return shell.options.has(operand);
    case '-R':
      return shell.variables.own(operand)?.reference === true;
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
    if (!/^\s*[-+]?\d+\s*$/.test(text)) throw new BuiltinError(`${text}: integer expression expected`, 2);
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
    case '-ef': {
      const file = shell.files.find(shell.path(left));
      return file !== undefined && file === shell.files.find(shell.path(right));
    }
    default:
      throw new BuiltinError(`${operator}: binary operator expected`, 2);
  }
}

export function* test(shell: Shell, name: string, args: readonly string[]): Fiber<number> {
  const words = name === '[' ? args.slice(0, -1) : args;
  if (name === '[' && args.at(-1) !== ']') throw new BuiltinError("missing `]'", 2);
  // A subscript may run commands, so the operands of `-v` are looked up first.
  const setNames = new Set<string>();
  for (const [i, word] of words.entries())
    if (words[i - 1] === '-v' && (yield* isSet(shell, word))) setNames.add(word);
  const holds = evaluateTest(words, {
    unary: (operator, operand) =>
      operator === '-v' ? setNames.has(operand) : unaryTest(shell, operator, operand),
    binary: (left, operator, right) => binaryTest(shell, left, operator, right, false),
    failure: (problem, word) =>
      new BuiltinError(problem === 'unary operator expected' ? `${word}: ${problem}` : problem, 2),
  });
  return Number(!holds);
}
