// Resolves variable references (`x`, `a[2]`, `m[key]`), including special variables such as `RANDOM` and
// `LINENO`.

import type { Fiber } from '../engine/fiber.ts';
import { millisecond, second } from '../model/duration.ts';
import { ArithmeticProblem, evaluate, type Names } from './arithmetic.ts';
import { Mistake } from './errors.ts';
import { textOf } from './expand.ts';
import type { Shell } from './shell.ts';
import { commandText, readText } from './syntax.ts';
import { assign, Items, inLetters, type Variable } from './variables.ts';

/** Splits `a[2]` into name and subscript. */
export function parted(name: string): readonly [name: string, subscript: string | undefined] {
  const [, base = name, subscript] = /^([A-Za-z_]\w*)\[([\s\S]*)\]$/.exec(name) ?? [];
  return [base, subscript];
}

/** The value of a special variable; undefined for any other name. */
export function ownValue(shell: Shell, name: string): string | Items | undefined {
  const { system, frames } = shell;
  switch (name) {
    case 'RANDOM':
      return String(system.draw(32_768));
    case 'SRANDOM':
      return String(system.draw(2 ** 32));
    case 'SECONDS':
      return String(Math.floor((system.now() - shell.began) / second));
    case 'EPOCHSECONDS':
      return String(Math.floor(system.now() / second));
    case 'EPOCHREALTIME':
      return `${Math.floor(system.now() / second)}.${String(system.now() % second).padStart(6, '0')}`;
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
      return Items.list(['0']);
    case 'PIPESTATUS':
      return Items.list(shell.pipeStatus.map(String));
    case 'FUNCNAME':
      return frames.some(({ name: each }) => each !== 'source')
        ? Items.list([...frames.map(({ name: each }) => each), 'main'])
        : undefined;
    case 'BASH_SOURCE':
      return Items.list([
        ...frames.map(({ source }) => source),
        ...(shell.name === 'bash' ? [] : [shell.name]),
      ]);
    case 'BASH_VERSINFO':
      return Items.list(['5', '2', '15', '1', 'release', 'x86_64-pc-linux-gnu']);
    case 'BASH_LINENO':
      return Items.list([...frames.map(({ line }) => String(line)), '0']);
    case 'SHELLOPTS':
      return [...shell.options].filter((option) => !option.includes('_')).join(':');
    default:
      return undefined;
  }
}

export function lookUp(shell: Shell, name: string): string | Items | undefined {
  const variable = shell.variables.find(name);
  return variable === undefined ? ownValue(shell, name) : variable.value;
}

/**
 * Evaluates a subscript to an array key.
 * @throws Mistake if a negative index is out of range
 */
export function* keyOf(shell: Shell, name: string, subscript: string): Fiber<string> {
  const value = lookUp(shell, name);
  const text = yield* expandText(shell, subscript);
  if (value instanceof Items && value.isTable) return text;
  const number = calculate(shell, text);
  if (number >= 0n) return String(number);
  const end = value instanceof Items ? value.end : value === undefined ? 0 : 1;
  if (-number > BigInt(end)) throw new Mistake(`${name}[${subscript}]: bad array subscript`);
  return String(BigInt(end) + number);
}

/** Removes quotes, and expands variables and commands. */
function* expandText(shell: Shell, text: string): Fiber<string> {
  const bare = text.replace(/(["'])(.*?)\1/gs, '$2');
  return /[$`]/.test(bare) ? yield* textOf(shell, readText(bare)) : bare;
}

/**
 * Expands and evaluates an arithmetic expression.
 * @throws Mistake
 */
export function* calculateText(shell: Shell, text: string): Fiber<bigint> {
  // The parser inserts a space between the operator characters of `((i>=3))`.
  return calculate(shell, yield* expandText(shell, text.replace(/([<>=!]) (?=[<>=])/g, '$1')));
}

/**
 * Evaluates an arithmetic expression that is already expanded.
 * @throws Mistake
 */
export function calculate(shell: Shell, text: string): bigint {
  try {
    return evaluate(text, namesOf(shell));
  } catch (error) {
    if (error instanceof ArithmeticProblem) throw new Mistake(error.message);
    throw error;
  }
}

function namesOf(shell: Shell): Names {
  const keyAt = (name: string, subscript: string): string => {
    const value = lookUp(shell, name);
    if (value instanceof Items && value.isTable) return subscript;
    const number = calculate(shell, subscript);
    return String(number < 0n && value instanceof Items ? BigInt(value.end) + number : number);
  };
  return {
    get: (name, subscript) => {
      const value = lookUp(shell, name);
      if (value === undefined && shell.options.has('nounset'))
        throw new Mistake(`${name}: unbound variable`, 'shell');
      if (value instanceof Items) return value.get(keyAt(name, subscript ?? '0')) ?? '';
      return subscript === undefined || calculate(shell, subscript) === 0n ? (value ?? '') : '';
    },
    set: (name, subscript, value) => {
      if (subscript === undefined) shell.assign(name, value);
      else setItem(shell.variables.demand(name), name, keyAt(name, subscript), value);
    },
  };
}

/**
 * Assigns or appends a string.
 * @param name `x` or `a[2]`
 * @throws Mistake
 */
export function* setVariable(
  shell: Shell,
  name: string,
  value: string,
  { append = false, variable }: { readonly append?: boolean; readonly variable?: Variable } = {},
): Fiber<void> {
  if (name === 'SECONDS' && !append && shell.variables.find(name) === undefined) {
    // It keeps counting from the assigned value.
    shell.began = shell.system.now() - (Number.parseInt(value, 10) || 0) * second;
    return;
  }
  const [base, subscript] = parted(name);
  const target = variable ?? shell.variables.demand(base);
  const key = subscript === undefined ? undefined : yield* keyOf(shell, base, subscript);
  const before = target.value instanceof Items ? target.value.get(key ?? '0') : target.value;
  const made =
    target.integer === true
      ? String(calculate(shell, append ? `${before || 0}+(${value || 0})` : value))
      : append
        ? `${before ?? ''}${value}`
        : value;
  if (key === undefined) assign(base, target, made);
  else setItem(target, base, key, made);
  if (shell.options.has('allexport')) target.exported = true;
}

function setItem(variable: Variable, name: string, key: string, value: string): void {
  const items = variable.value instanceof Items ? variable.value : new Items(false);
  if (typeof variable.value === 'string') items.set('0', variable.value);
  // Throws if the variable is read-only.
  assign(name, variable, items);
  items.set(key, inLetters(value, variable));
}

/** Formats a duration as `time` does: `1m2.345s`. */
export function elapsed(microseconds: number): string {
  const minutes = Math.floor(microseconds / (60 * second));
  const rest = Math.floor((microseconds % (60 * second)) / millisecond);
  return `${minutes}m${Math.floor(rest / 1_000)}.${String(rest % 1_000).padStart(3, '0')}s`;
}
