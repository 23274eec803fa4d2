// Resolves variable references (`x`, `a[2]`, `m[key]`), including special variables such as `RANDOM` and
// `LINENO`.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { millisecond, second } from '../../simulation/model/duration.ts';
import { ArithmeticError, evaluate, type VariableAccess } from '../../simulation/text/arithmetic.ts';
import { CalculationError, ShellError } from './errors.ts';
import { textOf } from './expand.ts';
import { setOptions, shoptOptions } from './option-names.ts';
import { literalPart, wordOf } from './parser/parts.ts';
import { commandText } from './parser/print.ts';
import type { Shell } from './shell.ts';
import { markTested } from './status-causes.ts';
import { parseExpandableText, parseKey } from './syntax.ts';
import { assign, isName, itemsOf, ShellArray, type Variable, withCaseAttribute } from './variables.ts';

/** Splits `a[2]` into name and subscript. */
export function splitSubscript(name: string): readonly [name: string, subscript: string | undefined] {
  const [, base = name, subscript] = /^([A-Za-z_]\w*)\[([\s\S]*)\]$/.exec(name) ?? [];
  return [base, subscript];
}

/** Whether the text is a variable name, with or without a subscript. */
export function isAssignable(text: string): boolean {
  return isName(splitSubscript(text)[0]);
}

/** The value of a special variable; undefined for any other name. */
function specialValue(shell: Shell, name: string): string | ShellArray | undefined {
  const { system, frames } = shell;
  switch (name) {
    case 'RANDOM':
      return String(system.draw(32_768));
    case 'SRANDOM':
      return String(system.draw(2 ** 32));
    case 'SECONDS':
      return String(Math.floor((system.now() - shell.startedAt) / second));
    case 'EPOCHSECONDS':
      return String(Math.floor(shell.now() / second));
    case 'EPOCHREALTIME':
      return `${Math.floor(shell.now() / second)}.${String(shell.now() % second).padStart(6, '0')}`;
    case 'LINENO':
      return String(shell.line);
    case 'BASH_COMMAND':
      return shell.command === undefined ? '' : commandText(shell.command);
    case 'BASHPID':
      return String(shell.id);
    case 'PPID':
      return '1';
    case 'UID':
    case 'EUID':
      return '0';
    case 'GROUPS':
      return ShellArray.list(['0']);
    case 'PIPESTATUS':
      if (!shell.isInTrap) markTested(shell.pipeCauses);
      return ShellArray.list(shell.pipeStatus.map(String));
    case 'FUNCNAME':
      return frames.some(({ name: each }) => each !== 'source')
        ? ShellArray.list([...frames.map(({ name: each }) => each), 'main'])
        : undefined;
    case 'BASH_SOURCE':
      return ShellArray.list([
        ...frames.map(({ source }) => source),
        ...(shell.name === 'bash' ? [] : [shell.name]),
      ]);
    case 'BASH_VERSINFO':
      return ShellArray.list(['5', '2', '15', '1', 'release', 'x86_64-pc-linux-gnu']);
    case 'BASH_LINENO':
      return ShellArray.list([...frames.map(({ line }) => String(line)), '0']);
    case 'SHELLOPTS':
      return setOptions.filter((option) => shell.options.has(option)).join(':');
    case 'BASHOPTS':
      return shoptOptions.filter((option) => shell.options.has(option)).join(':');
    case 'BASH_SUBSHELL':
      return String(shell.subshellDepth);
    case 'DIRSTACK':
      return ShellArray.list([shell.cwd, ...shell.directoryStack]);
    default:
      return undefined;
  }
}

export function lookUp(shell: Shell, name: string): string | ShellArray | undefined {
  const variable = shell.variables.find(name);
  shell.system.givenVariables?.onRead(name, variable?.value);
  return variable === undefined ? specialValue(shell, name) : variable.value;
}

export function isAssociative(value: Variable['value']): boolean {
  return value instanceof ShellArray && value.isAssociative;
}

/** Evaluates a subscript to a key of this array; undefined if it is empty, or an index before the start. */
export function* keyOf(shell: Shell, array: Variable['value'], subscript: string): Fiber<string | undefined> {
  if (isAssociative(array)) return (yield* textOf(shell, parseKey(subscript))) || undefined;
  return subscript === '' ? undefined : indexIn(array, yield* expandArithmetic(shell, subscript));
}

/** A negative index counts from the end. */
export function indexIn(array: Variable['value'], index: bigint): string | undefined {
  const fromStart = index < 0n ? index + BigInt(itemsOf(array).end) : index;
  return fromStart < 0n ? undefined : String(fromStart);
}

/**
 * Expands and evaluates an arithmetic expression.
 * @throws ShellError
 */
export function* expandArithmetic(shell: Shell, text: string): Fiber<bigint> {
  if (!/[$`\\"]/.test(text)) return evaluateArithmetic(shell, text);
  const parts = parseExpandableText(text).parts.map((part) =>
    part.type === 'Literal' ? literalPart(part.value.replaceAll('"', '')) : part,
  );
  return evaluateArithmetic(shell, yield* textOf(shell, wordOf(parts)));
}

/**
 * Evaluates an arithmetic expression that is already expanded.
 * @throws ShellError
 */
export function evaluateArithmetic(shell: Shell, text: string): bigint {
  try {
    return evaluate(text, namesOf(shell));
  } catch (error) {
    if (error instanceof ArithmeticError) throw new CalculationError(error.message);
    throw error;
  }
}

function namesOf(shell: Shell): VariableAccess {
  const keyAt = (array: Variable['value'], subscript: string): string | undefined =>
    isAssociative(array)
      ? subscript.replace(/^(["'])(.*)\1$/s, '$2')
      : indexIn(array, evaluateArithmetic(shell, subscript));
  return {
    get: (name, subscript) => {
      const value = lookUp(shell, name);
      if (value === undefined && shell.options.has('nounset'))
        throw new ShellError(`${name}: unbound variable`, 'shell');
      if (subscript === undefined && typeof value === 'string') return value;
      return itemsOf(value).get(keyAt(value, subscript ?? '0') ?? '') ?? '';
    },
    set: (name, subscript, value) => {
      if (subscript === undefined) return shell.assign(name, value);
      const key = keyAt(lookUp(shell, name), subscript);
      if (key === undefined) throw new ShellError(`${name}[${subscript}]: bad array subscript`);
      setItem(shell.variables.findOrCreate(name), name, key, value);
    },
  };
}

/**
 * Assigns or appends a string.
 * @param name `x` or `a[2]`
 * @throws ShellError
 */
export function* setVariable(
  shell: Shell,
  name: string,
  value: string,
  { append = false, variable }: { readonly append?: boolean; readonly variable?: Variable } = {},
): Fiber<void> {
  if (name === 'SECONDS' && !append && shell.variables.find(name) === undefined) {
    // `SECONDS` keeps counting from the assigned value.
    shell.startedAt = shell.system.now() - (Number.parseInt(value, 10) || 0) * second;
    return;
  }
  // Ignore an assignment to `RANDOM`. In bash it only seeds the generator, and here the world's seed does that.
  if (name === 'RANDOM' && variable === undefined) return;
  if (name === 'OPTIND') shell.optionLetter = 0;
  const [base, subscript] = splitSubscript(variable === undefined ? shell.variables.resolve(name) : name);
  const target = variable ?? shell.variables.findOrCreate(base);
  const key = subscript === undefined ? '0' : yield* keyOf(shell, target.value, subscript);
  if (key === undefined) throw new ShellError(`${name}: bad array subscript`);
  const newValue = combined(shell, target, append ? itemsOf(target.value).get(key) : undefined, value);
  if (subscript === undefined) assign(base, target, newValue);
  else setItem(target, base, key, newValue);
  shell.system.onAssign?.(base, newValue, shell.frames[0]?.name === 'source');
  if (shell.options.has('allexport')) target.exported = true;
}

/** The result of `+=`, which adds if the variable is an integer. */
export function combined(
  shell: Shell,
  { integer }: Variable,
  before: string | undefined,
  value: string,
): string {
  if (integer !== true) return (before ?? '') + value;
  return String(
    BigInt.asIntN(64, evaluateArithmetic(shell, before ?? '') + evaluateArithmetic(shell, value)),
  );
}

function setItem(variable: Variable, name: string, key: string, value: string): void {
  const items = itemsOf(variable.value);
  // Throws if the variable is read-only.
  assign(name, variable, items);
  items.set(key, withCaseAttribute(value, variable));
}

/** Formats a duration as `time` does: `1m2.345s`. */
export function formatElapsed(microseconds: number): string {
  const minutes = Math.floor(microseconds / (60 * second));
  const rest = Math.floor((microseconds % (60 * second)) / millisecond);
  return `${minutes}m${Math.floor(rest / 1_000)}.${String(rest % 1_000).padStart(3, '0')}s`;
}
