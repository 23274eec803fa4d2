// What a script may give: each object that it hands to the lab is described once, by a `Shape`. What is not in the shape is refused with the
// name that was meant, so that a typing error never passes for an option that is not given.

import { parseDuration } from '../model/duration.ts';
import { ParseFailure } from '../model/failure.ts';
import { ScenarioFailure } from './failure.ts';

/** Looks at a value. @param what names it, as in `cluster.workers` @throws ScenarioFailure when it cannot be meant */
export type Check = (what: string, value: unknown) => void;

/** The options of an object, each with what it may be. One that is `undefined` counts as not given. */
export type Shape<T> = { readonly [K in keyof T]-?: Check };

/** An object with options of these names. */
export function options<T>(shape: Shape<T>): Check {
  return object(new Map(Object.entries<Check>(shape)));
}

export function object(checks: ReadonlyMap<string, Check>): Check {
  return (what, value) => {
    if (!isRecord(value)) throw wrong(what, `an object with ${listOf([...checks.keys()])}`, value);
    for (const [key, given] of Object.entries(value)) {
      const check = checks.get(key);
      if (check === undefined) throw new ScenarioFailure(unknownText(what, key, [...checks.keys()]));
      if (given !== undefined) check(`${what}.${key}`, given);
    }
  };
}

/** Refuses an option that is like one of ours. Others are its author's own. */
export function refuseMisspelt(what: string, value: object, known: readonly string[]): void {
  for (const key of Object.keys(value)) {
    if (!known.includes(key) && nearestWord(key, known) !== undefined) {
      throw new ScenarioFailure(unknownText(what, key, known));
    }
  }
}

/** Any object, whose values are all of one kind: labels, say. */
export function mapOf(check: Check): Check {
  return (what, value) => {
    if (!isRecord(value)) throw wrong(what, "an object like { key: 'value' }", value);
    for (const [key, given] of Object.entries(value)) check(`${what}.${key}`, given);
  };
}

export function list(check: Check): Check {
  return (what, value) => {
    if (!Array.isArray(value)) throw wrong(what, 'a list in brackets', value);
    for (const [index, each] of value.entries()) check(`${what}[${index}]`, each);
  };
}

export const text: Check = kind('string', 'a text');
export const number: Check = kind('number', 'a number');
export const truth: Check = kind('boolean', 'true or false');
export const callback: Check = kind('function', 'a function');

function kind(type: 'string' | 'number' | 'boolean' | 'function', words: string): Check {
  return (what, value) => {
    if (typeof value !== type || Number.isNaN(value)) throw wrong(what, words, value);
  };
}

export const time: Check = (what, value) => void duration(what, value);

/** A text that can be read as something; the failure says why it cannot. */
export function readable(parse: (text: string) => unknown): Check {
  return (what, value) => {
    if (typeof value !== 'string') throw wrong(what, 'a text', value);
    parsed(what, value, parse);
  };
}

/** One of a few texts. */
export function oneOf<T extends string>(...words: readonly T[]): Check {
  return (what, value) => {
    if (!words.some((word) => word === value)) throw wrong(what, listOf(words, 'or'), value, words);
  };
}

/** A duration like `10s`, as microseconds. */
export function duration(what: string, value: unknown): number {
  if (typeof value !== 'string') throw wrong(what, 'a duration like 500ms, 10s or 1m30s', value);
  return parsed(what, value, parseDuration);
}

/** What a text says, or a failure that names its place. */
export function parsed<R>(what: string, value: string, parse: (text: string) => R): R {
  try {
    return parse(value);
  } catch (error) {
    if (!(error instanceof ParseFailure)) throw error;
    throw new ScenarioFailure(`${what}: ${error.message}`);
  }
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function wrong(what: string, wanted: string, value: unknown, words: readonly string[] = []): ScenarioFailure {
  const meant = typeof value === 'string' ? nearestWord(value, words) : undefined;
  return new ScenarioFailure(`${what} must be ${wanted}, not ${inWords(value)}${asks(meant)}`);
}

function inWords(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (Array.isArray(value)) return 'a list';
  if (typeof value === 'function') return 'a function';
  return typeof value === 'object' && value !== null ? 'an object' : String(value);
}

function unknownText(what: string, key: string, known: readonly string[]): string {
  const meant = nearestWord(key, known);
  const others = meant === undefined ? `; it has ${listOf(known)}` : asks(meant);
  return `${what} has no option ${key}${others}`;
}

function asks(meant: string | undefined): string {
  return meant === undefined ? '' : `; did you mean ${meant}?`;
}

function listOf(words: readonly string[], last = 'and'): string {
  return words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} ${last} ${words.at(-1)}`;
}

/** The known word that a misspelled one most likely stands for; undefined if none is close. */
export function nearestWord(typed: string, known: readonly string[]): string | undefined {
  const limit = Math.min(3, Math.max(1, Math.floor(typed.length / 3)));
  const near = known
    .map((word) => ({ word, distance: distance(typed.toLowerCase(), word.toLowerCase()) }))
    .filter(({ word, distance }) => distance <= limit || (typed.length > 2 && word.startsWith(typed)))
    .sort((a, b) => a.distance - b.distance);
  return near[0]?.word;
}

/** The edit distance, in which swapping two neighbouring letters counts as one edit. */
function distance(from: string, to: string): number {
  let before: readonly number[] = [];
  let row = Array.from({ length: to.length + 1 }, (_, index) => index);
  for (let i = 0; i < from.length; i++) {
    const next = [i + 1];
    for (let j = 0; j < to.length; j++) {
      const replaced = (row[j] ?? 0) + (from[i] === to[j] ? 0 : 1);
      const isSwap = from[i] === to[j - 1] && from[i - 1] === to[j];
      const swapped = isSwap ? (before[j - 1] ?? 0) + 1 : replaced;
      next.push(Math.min(replaced, swapped, (row[j + 1] ?? 0) + 1, (next[j] ?? 0) + 1));
    }
    [before, row] = [row, next];
  }
  return row.at(-1) ?? 0;
}

/** Whether a string is a non-negative integer that a number holds exactly. */
export function isWhole(text: string): boolean {
  return /^(?:0|[1-9]\d{0,14})$/.test(text);
}
