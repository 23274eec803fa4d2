// Resolves variable references (`x`, `a[2]`, `m[key]`), including special variables such as `RANDOM` and
// `LINENO`.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { millisecond, second } from '../../simulation/model/duration.ts';
import { ArithmeticError, evaluate, type VariableAccess } from '../../simulation/text/arithmetic.ts';
import { ShellError } from './errors.ts';
import { textOf } from './expand.ts';
import type { Shell } from './shell.ts';
import { markTested } from './status-causes.ts';
import { commandText, parseExpandableText } from './syntax.ts';
import { assign, ShellArray, type Variable, withCaseAttribute } from './variables.ts';

/** Splits `a[2]` into name and subscript. */
export function splitSubscript(name: string): readonly [name: string, subscript: string | undefined] {
  const [, base = name, subscript] = /^([A-Za-z_]\w*)\[([\s\S]*)\]$/.exec(name) ?? [];
  return [base, subscript];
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
      return [...shell.options].filter((option) => !option.includes('_')).join(':');
    default:
      return undefined;
  }
}

export function lookUp(shell: Shell, name: string): string | ShellArray | undefined {
  const variable = shell.variables.find(name);
  return variable === undefined ? specialValue(shell, name) : variable.value;
}

/**
 * Evaluates a subscript to an array key.
 * @throws ShellError if a negative index is out of range
 */
export function* keyOf(shell: Shell, name: string, subscript: string): Fiber<string> {
  const value = lookUp(shell, name);
  const text = yield* expandText(shell, subscript);
  if (value instanceof ShellArray && value.isAssociative) return text;
  const number = evaluateArithmetic(shell, text);
  if (number >= 0n) return String(number);
  const end = value instanceof ShellArray ? value.end : value === undefined ? 0 : 1;
  if (-number > BigInt(end)) throw new ShellError(`${name}[${subscript}]: bad array subscript`);
  return String(BigInt(end) + number);
}

/** Removes quotes, and expands variables and commands. */
function* expandText(shell: Shell, text: string): Fiber<string> {
  const bare = text.replace(/(["'])(.*?)\1/gs, '$2');
  return /[$`]/.test(bare) ? yield* textOf(shell, parseExpandableText(bare)) : bare;
}

/**
 * Expands and evaluates an arithmetic expression.
 * @throws ShellError
 */
export function* expandArithmetic(shell: Shell, text: string): Fiber<bigint> {
  // The parser inserts a space between the operator characters of `((i>=3))`.
  return evaluateArithmetic(shell, yield* expandText(shell, text.replace(/([<>=!]) (?=[<>=])/g, '$1')));
}

/**
 * Evaluates an arithmetic expression that is already expanded.
 * @throws ShellError
 */
export function evaluateArithmetic(shell: Shell, text: string): bigint {
  try {
    return evaluate(text, namesOf(shell));
  } catch (error) {
    if (error instanceof ArithmeticError) throw new ShellError(error.message);
    throw error;
  }
}

function namesOf(shell: Shell): VariableAccess {
  const keyAt = (name: string, subscript: string): string => {
    const value = lookUp(shell, name);
    if (value instanceof ShellArray && value.isAssociative) return subscript;
    const number = evaluateArithmetic(shell, subscript);
    return String(number < 0n && value instanceof ShellArray ? BigInt(value.end) + number : number);
  };
  return {
    get: (name, subscript) => {
      const value = lookUp(shell, name);
      if (value === undefined && shell.options.has('nounset'))
        throw new ShellError(`${name}: unbound variable`, 'shell');
      if (value instanceof ShellArray) return value.get(keyAt(name, subscript ?? '0')) ?? '';
      return subscript === undefined || evaluateArithmetic(shell, subscript) === 0n ? (value ?? '') : '';
    },
    set: (name, subscript, value) => {
      if (subscript === undefined) shell.assign(name, value);
      else setItem(shell.variables.findOrCreate(name), name, keyAt(name, subscript), value);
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
    // It keeps counting from the assigned value.
    shell.startedAt = shell.system.now() - (Number.parseInt(value, 10) || 0) * second;
    return;
  }
  const [base, subscript] = splitSubscript(name);
  const target = variable ?? shell.variables.findOrCreate(base);
  const key = subscript === undefined ? undefined : yield* keyOf(shell, base, subscript);
  const before = target.value instanceof ShellArray ? target.value.get(key ?? '0') : target.value;
  const made =
    target.integer === true
      ? String(evaluateArithmetic(shell, append ? `${before || 0}+(${value || 0})` : value))
      : append
        ? `${before ?? ''}${value}`
        : value;
  if (key === undefined) assign(base, target, made);
  else setItem(target, base, key, made);
  if (shell.options.has('allexport')) target.exported = true;
}

function setItem(variable: Variable, name: string, key: string, value: string): void {
  const items = variable.value instanceof ShellArray ? variable.value : new ShellArray(false);
  if (typeof variable.value === 'string') items.set('0', variable.value);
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
