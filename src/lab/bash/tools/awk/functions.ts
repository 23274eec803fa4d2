// The built-in functions of awk that need only the values of their arguments, and the string operations
// behind the others.

import {
  instantOf,
  microsecondsPerSecond,
  requireUtc,
  strftime,
} from '../../../../simulation/text/calendar.ts';
import { ToolFailure, unsupported } from '../../../../simulation/text/failure.ts';
import {
  conversionOf,
  formatNumber,
  integerPower,
  pad,
  replaceConversions,
  squareRoot,
} from '../../../../simulation/text/format.ts';
import type { Matcher } from '../../../../simulation/text/matcher/matcher.ts';
import type { ToolCall } from '../tool.ts';
import { type Memory, toNumber, type Value } from './memory.ts';

export function arithmetic(operator: string, a: number, b: number): number {
  if (operator === '+') return a + b;
  if (operator === '-') return a - b;
  if (operator === '*') return a * b;
  if (operator === '^') {
    if (b === 0.5) return squareRoot(a);
    if (!Number.isInteger(b)) throw unsupported('a fractional exponent');
    return integerPower(a, b);
  }
  if (b === 0) throw new ToolFailure('fatal: division by zero attempted');
  return operator === '/' ? a / b : a % b;
}

export function sprintf(memory: Memory, [format = '', ...values]: readonly Value[]): string {
  const next = (): Value => {
    const value = values.shift();
    if (value === undefined) throw new ToolFailure('fatal: not enough arguments to satisfy format string');
    return value;
  };
  return replaceConversions(memory.text(format), (match) => {
    if (!/[cdiouxXeEfFgGs]$/.test(match[0])) return match[0];
    const conversion = conversionOf(match, () => Math.trunc(toNumber(next())));
    const { type } = conversion;
    const value = next();
    if (type === 's') return pad([...memory.text(value)].slice(0, conversion.precision).join(''), conversion);
    if (type !== 'c') return formatNumber(toNumber(value), conversion);
    const code = Math.trunc(Math.abs(toNumber(value))) % 0x110000;
    return pad(typeof value === 'string' ? ([...value][0] ?? '\0') : String.fromCodePoint(code), conversion);
  });
}

/**
 * Replaces matches of a regex.
 * @param which the number of the match to replace, or `all`
 * @param hasGroups `\1` stands for a group, as in `gensub`
 */
export function substitute(
  text: string,
  regex: Matcher,
  replacement: string,
  which: number | 'all',
  hasGroups: boolean,
): { readonly result: string; readonly count: number } {
  const escapes = hasGroups ? /\\.|&/gs : /\\\\(?=\\?&|\\\\)|\\&|&/g;
  const matches = [...regex.findAll(text)].filter((_, i) => which === 'all' || which === i + 1);
  let [result, copied] = ['', 0];
  for (const match of matches) {
    result += text.slice(copied, match.index);
    result += replacement.replace(escapes, (each) =>
      each === '&' ? match[0] : /\d/.test(each) ? (match[Number(each[1])] ?? '') : each.slice(1),
    );
    copied = match.index + match[0].length;
  }
  return { result: result + text.slice(copied), count: matches.length };
}

/** The position of a string index in characters, from 1; 0 for -1. */
export function positionOf(text: string, index: number): number {
  return index < 0 ? 0 : [...text.slice(0, index)].length + 1;
}

export type ValueFunction = (args: readonly Value[]) => Value;

export function valueFunctions({ shell, env }: ToolCall, memory: Memory): ReadonlyMap<string, ValueFunction> {
  const text = (value: Value = ''): string => memory.text(value);
  const now = (): number => Math.floor(shell.now() / microsecondsPerSecond);
  let seed = 0;
  /** Set by `srand(N)`, after which the numbers depend on N alone. Otherwise they depend on the seed of the world. */
  let state: number | undefined;
  const functions: Record<string, ValueFunction> = {
    fflush: () => 0,
    index: ([whole, part]) => positionOf(text(whole), text(whole).indexOf(text(part))),
    int: ([value = 0]) => Math.trunc(toNumber(value)),
    length: ([value = memory.field(0)]) => [...text(value)].length,
    mktime([value]) {
      requireUtc(env);
      const fields = text(value).trim().split(/\s+/).map(toNumber);
      return fields.length < 6 ? -1 : instantOf(fields) / microsecondsPerSecond;
    },
    rand() {
      if (state === undefined) return shell.system.draw(2 ** 32) / 2 ** 32;
      state = (state + 0x9e3779b9) >>> 0;
      const mixed = Math.imul(state ^ (state >>> 16), 0x85ebca6b);
      return (Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35) >>> 0) / 2 ** 32;
    },
    sprintf: (args) => sprintf(memory, args),
    sqrt: ([value = 0]) => squareRoot(toNumber(value)),
    srand([value]) {
      const previous = seed;
      seed = value === undefined ? now() : Math.trunc(toNumber(value));
      state = value === undefined ? undefined : seed >>> 0;
      return previous;
    },
    strftime([format = '%a %b %e %H:%M:%S %Z %Y', seconds = now(), isUtc]) {
      if (isUtc === undefined) requireUtc(env);
      return strftime(text(format), Math.trunc(toNumber(seconds)) * microsecondsPerSecond);
    },
    strtonum([value = 0]) {
      if (/^0x[\da-f]/i.test(text(value))) return Number.parseInt(text(value), 16);
      return /^0[0-7]+$/.test(text(value)) ? Number.parseInt(text(value), 8) : toNumber(value);
    },
    substr([whole, start = 1, length = Number.POSITIVE_INFINITY]) {
      const from = Math.max(1, Math.trunc(toNumber(start))) - 1;
      return [...text(whole)].slice(from, from + Math.max(0, Math.trunc(toNumber(length)))).join('');
    },
    systime: now,
    tolower: ([value]) => text(value).toLowerCase(),
    toupper: ([value]) => text(value).toUpperCase(),
  };
  return new Map(Object.entries(functions));
}
