// Runtime validation of the options that a script passes to the lab. A `Shape` describes each options object.
// Unknown keys are rejected with a suggestion, so that a typo is never mistaken for an omitted option.

import damerauLevenshtein from 'damerau-levenshtein';
import { parseDuration } from '../../simulation/model/duration.ts';
import { ParseFailure } from '../../simulation/model/failure.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import { parseWebAddress, type WebAddress } from '../../simulation/model/networking/web-address.ts';
import { invalidValue, withFact } from './error-fact.ts';
import { InvalidArgument, type ScenarioFailure } from './failure.ts';
import { joinWords } from './wording.ts';

/**
 * Validates a value.
 * @param what the value's name in messages, such as `cluster.workers`
 * @throws ScenarioFailure if the value is invalid
 */
export type Check = (what: string, value: unknown) => void;

/** One check for each option of `T`. An option set to `undefined` counts as omitted. */
export type Shape<T> = { readonly [K in keyof T]-?: Check };

/** Accepts an object that has only these options. */
export function options<T>(shape: Shape<T>): Check {
  return object(new Map(Object.entries<Check>(shape)));
}

export function object(checks: ReadonlyMap<string, Check>): Check {
  return (what, value) => {
    if (!isRecord(value)) throw invalid(what, `an object with ${joinWords([...checks.keys()])}`, value);
    for (const [key, given] of Object.entries(value)) {
      const check = checks.get(key);
      if (check === undefined) throw new InvalidArgument(unknownText(what, key, [...checks.keys()]));
      if (given !== undefined) check(`${what}.${key}`, given);
    }
  };
}

/**
 * Rejects a key that resembles a known one. Other unknown keys are allowed: they are the author's own data.
 */
export function rejectMisspelt(what: string, value: object, known: readonly string[]): void {
  for (const key of Object.keys(value)) {
    if (!known.includes(key) && nearestWord(key, known) !== undefined) {
      throw new InvalidArgument(unknownText(what, key, known));
    }
  }
}

/** Accepts an object with any keys whose values all pass `check`, such as labels. */
export function mapOf(check: Check): Check {
  return (what, value) => {
    if (!isRecord(value)) throw invalid(what, "an object like { key: 'value' }", value);
    for (const [key, given] of Object.entries(value)) check(`${what}.${key}`, given);
  };
}

/**
 * Accepts an object that another function has returned, which it recognizes by one member.
 * @param expected such as `the result of lab.explain`
 */
export function objectWith(member: string, expected: string): Check {
  return (what, value) => {
    if (!isRecord(value) || value[member] === undefined) throw invalid(what, expected, value);
  };
}

/** Returns the first argument of a method such as `service.update`, after checking that it is a string. */
export function nameIn(call: string, value: unknown): string {
  if (typeof value === 'string') return value;
  throw invalid(`the first argument of ${call}`, 'a name', value);
}

export function list(check: Check): Check {
  return (what, value) => {
    if (!Array.isArray(value)) throw invalid(what, 'an array', value);
    for (const [index, each] of value.entries()) check(`${what}[${index}]`, each);
  };
}

/** Accepts any value. For an option that is validated later, by the function that reads it. */
export const checkedLater: Check = () => {};

export const text: Check = kind('string', 'a string');
export const number: Check = kind('number', 'a number');
export const boolean: Check = kind('boolean', 'true or false');
export const callback: Check = kind('function', 'a function');

function kind(type: 'string' | 'number' | 'boolean' | 'function', words: string): Check {
  return (what, value) => {
    if (typeof value !== type || Number.isNaN(value)) throw invalid(what, words, value);
  };
}

export const nonNegativeNumber: Check = (what, value) => {
  number(what, value);
  if (Number(value) < 0) throw invalid(what, 'at least 0', value);
};

/** A seed as the API accepts it. A number is equivalent to the string of its digits. */
export type Seed = string | number;

export const seed: Check = (what, value) => {
  if (typeof value !== 'string' && !Number.isFinite(value))
    throw invalid(what, 'a string or a number', value);
};

export const time: Check = (what, value) => void duration(what, value);

/** Accepts a string that `parse` accepts, and reports the parser's message otherwise. */
export function parsable(parse: (text: string) => unknown): Check {
  return (what, value) => {
    if (typeof value !== 'string') throw invalid(what, 'a string', value);
    parsed(what, value, parse);
  };
}

/** Accepts one of the given strings. */
export function oneOf<T extends string>(...words: readonly T[]): Check {
  return (what, value) => {
    if (!words.some((word) => word === value)) throw invalidChoice(what, words, value);
  };
}

export function invalidChoice(what: string, words: readonly string[], value: unknown): ScenarioFailure {
  const fact = invalidValue(what, String(value), { choices: words });
  return withFact(invalid(what, joinWords(words, 'or'), value, words), fact);
}

/** Parses a duration such as `10s` into microseconds. */
export function duration(what: string, value: unknown): number {
  if (typeof value !== 'string') throw invalid(what, 'a duration like 500ms, 10s or 1m30s', value);
  const fact = invalidValue(what, value, { example: '10s' });
  if (/^\d+d$/.test(value))
    throw withFact(
      new InvalidArgument(
        `${what}: a duration has no unit for days: write ${value} as ${24 * Number.parseInt(value, 10)}h`,
      ),
      fact,
    );
  try {
    return parseDuration(value);
  } catch (error) {
    if (!(error instanceof ParseFailure)) throw error;
    throw withFact(
      new InvalidArgument(`${what}: ${error.message}; write a duration like 500ms, 10s or 1m30s`),
      fact,
    );
  }
}

export function nonNegativeDuration(what: string, value: unknown): number {
  const length = duration(what, value);
  if (length < 0) throw new InvalidArgument(`${what} must be at least 0s, not ${String(value)}`);
  return length;
}

/** Parses a string. A `ParseFailure` becomes a `ScenarioFailure` that names the option. */
export function parsed<R>(what: string, value: string, parse: (text: string) => R): R {
  try {
    return parse(value);
  } catch (error) {
    if (!(error instanceof ParseFailure)) throw error;
    throw withFact(new InvalidArgument(`${what}: ${error.message}`), invalidValue(what, value));
  }
}

function invalid(
  what: string,
  expected: string,
  value: unknown,
  words: readonly string[] = [],
): ScenarioFailure {
  const suggestion = typeof value === 'string' ? nearestWord(value, words) : undefined;
  return new InvalidArgument(
    `${what} must be ${expected}, not ${describeValue(value)}${suggestionText(suggestion)}`,
  );
}

function describeValue(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (Array.isArray(value)) return 'an array';
  if (typeof value === 'function') return 'a function';
  return typeof value === 'object' && value !== null ? 'an object' : String(value);
}

function unknownText(what: string, key: string, known: readonly string[]): string {
  const suggestion = nearestWord(key, known);
  const others = suggestion === undefined ? `; it has ${joinWords(known)}` : suggestionText(suggestion);
  return `${what} has no option ${key}${others}`;
}

function suggestionText(suggestion: string | undefined): string {
  return suggestion === undefined ? '' : `; did you mean ${suggestion}?`;
}

/** The known word that a misspelled one most likely stands for; undefined if none is close. */
export function nearestWord(typed: string, known: readonly string[]): string | undefined {
  const limit = Math.min(3, Math.max(1, Math.floor(typed.length / 3)));
  const near = known
    .map((word) => ({ word, distance: editDistance(typed.toLowerCase(), word.toLowerCase()) }))
    .filter(({ word, distance }) => distance <= limit || (typed.length > 2 && word.startsWith(typed)))
    .sort((a, b) => a.distance - b.distance);
  return near[0]?.word;
}

/** Names that users often try for the commands that turn machines on and off. */
const guessedCommands = { restart: /^(?:start|boot|power-?on)$/i, crash: /^(?:stop|power-?off)$/i };

/** The `lab` command or method that a user has probably meant. */
export function meantCommand(typed: string, known: readonly string[]): string | undefined {
  return (
    Object.entries(guessedCommands).find(([, guesses]) => guesses.test(typed))?.[0] ??
    nearestWord(typed, known)
  );
}

/** The edit distance, in which swapping two neighbouring letters counts as one edit. */
export function editDistance(from: string, to: string): number {
  // The library needs memory for the square of the longer text, and a user may paste anything in place of a name.
  const maxLength = 256;
  return damerauLevenshtein(from.slice(0, maxLength), to.slice(0, maxLength)).steps;
}

/** Whether a string is a non-negative integer that is small enough to convert to a number exactly. */
export function isNonNegativeInteger(text: string): boolean {
  return /^(?:0|[1-9]\d{0,14})$/.test(text);
}

/**
 * Returns whether a user's function returned a promise, and ignores that promise's rejection. The caller
 * reports the async function as an error, so a later rejection must not end the process.
 */
export function discardIfPromise(result: unknown): boolean {
  if (!isRecord(result) || typeof result.then !== 'function') return false;
  result.then(undefined, () => {});
  return true;
}

export function webAddress(given: string): WebAddress {
  const address = parseWebAddress(given);
  if (address !== undefined) return address;
  throw withFact(
    new InvalidArgument(
      `an address must be like https://shop.example or http://shop.example:8080/api, not ${JSON.stringify(given)}`,
    ),
    { kind: 'invalid value', value: given, expected: { example: 'https://shop.example' } },
  );
}
