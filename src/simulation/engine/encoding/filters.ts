// Parses and matches the `filters` parameter of list requests (R-D6).

import { ParseFailure } from '../../model/failure.ts';
import { makeLabels, splitPair } from '../../model/labels.ts';
import type { Labels } from '../../model/spec.ts';
import { invalid, RequestFailure } from '../failure.ts';
import { parseJson } from './parse.ts';
import { matchesExpression } from './pattern.ts';
import type { Query } from './query.ts';
import { readTimestamp } from './timestamp.ts';

/** Filter values by key, in request order. The values of one key are alternatives. */
export type Filters = ReadonlyMap<string, readonly string[]>;

/**
 * The `filters` of a request: `{"label":{"a=b":true}}`, or the old form `{"label":["a=b"]}`.
 * @throws RequestFailure 400 for anything else
 */
export function parseFilters(query: Query): Filters {
  const text = query.get('filters') ?? '';
  const filters = new Map<string, readonly string[]>();
  if (text === '') return filters;
  try {
    const value = parseJson(text);
    if (!(value instanceof Map)) throw new ParseFailure('not an object');
    for (const [key, values] of value) filters.set(key, valuesOf(values));
  } catch (error) {
    if (error instanceof ParseFailure) throw invalid('invalid filter');
    throw error;
  }
  return filters;
}

function valuesOf(value: unknown): readonly string[] {
  if (value instanceof Map) {
    const entries: [unknown, unknown][] = [...value];
    const values = entries.flatMap(([key, on]) => (on === true ? [key] : on === false ? [] : [undefined]));
    return values.map(asString);
  }
  if (Array.isArray(value)) return value.map(asString);
  throw new ParseFailure('neither an object nor a list');
}

function asString(value: unknown): string {
  if (typeof value !== 'string') throw new ParseFailure('not text');
  return value;
}

/** @throws RequestFailure 400 `invalid filter 'x'` for a key that is not in `accepted` */
export function checkFilterKeys(filters: Filters, accepted: readonly string[]): void {
  for (const key of filters.keys()) {
    if (!accepted.includes(key)) throw invalid(`invalid filter '${key}'`);
  }
}

/** The values of a key; empty if the key is absent. */
export function valuesFor(filters: Filters, key: string): readonly string[] {
  return filters.get(key) ?? [];
}

/** True if the key is absent, or one of its values passes the test. */
export function matchesAny(filters: Filters, key: string, test: (value: string) => boolean): boolean {
  const values = valuesFor(filters, key);
  return values.length === 0 || values.some(test);
}

/** True if the key is absent, or one of its values is a prefix of one of the texts. */
export function matchesPrefix(filters: Filters, key: string, ...texts: readonly string[]): boolean {
  return matchesAny(filters, key, (value) => texts.some((text) => text.startsWith(value)));
}

export function matchesExactly(filters: Filters, key: string, ...texts: readonly string[]): boolean {
  return matchesAny(filters, key, (value) => texts.includes(value));
}

/**
 * True if the key is absent, or one of its values equals one of the texts or matches it as a regular
 * expression.
 */
export function matchesPattern(filters: Filters, key: string, ...texts: readonly string[]): boolean {
  return (
    matchesExactly(filters, key, ...texts) ||
    valuesFor(filters, key).some((value) => texts.some((text) => matchesExpression(value, text)))
  );
}

/**
 * The value of a boolean filter; `fallback` if the key is absent.
 * @throws RequestFailure 400 if the values include neither true nor false, or both
 */
export function booleanFilter(filters: Filters, key: string, fallback: boolean): boolean {
  const values = filters.get(key);
  if (values === undefined) return fallback;
  const yes = values.includes('1') || values.includes('true');
  const no = values.includes('0') || values.includes('false');
  if (yes !== no) return yes;
  const given = values.length === 0 ? '' : `=[${values.join(' ')}]`;
  throw invalid(`invalid filter '${key}${given}'`);
}

/**
 * Label matching for swarm objects: the last value given for a label wins, and an empty value only requires
 * the label to exist.
 */
export function matchesLabels(filters: Filters, key: string, labels: Labels): boolean {
  if (!filters.has(key)) return true;
  const wanted = makeLabels(valuesFor(filters, key).map(splitPair));
  return wanted.every(([name, value]) =>
    labels.some(([present, content]) => present === name && (value === '' || content === value)),
  );
}

/** Label matching for local objects: every requested label must match (R-D9). */
export function hasLabels(filters: Filters, key: string, labels: Readonly<Record<string, string>>): boolean {
  const present = new Map(Object.entries(labels));
  return valuesFor(filters, key).every((value) => {
    const [name, content] = splitPair(value);
    return present.has(name) && (!value.includes('=') || present.get(name) === content);
  });
}

/** An object is pruned if it has all labels of `label` and not all labels of `label!`. */
export function isPrunedByLabels(filters: Filters, labels: Readonly<Record<string, string>>): boolean {
  return (
    hasLabels(filters, 'label', labels) && !(filters.has('label!') && hasLabels(filters, 'label!', labels))
  );
}

/**
 * The `until` filter in microseconds since 1970; Infinity if it is absent.
 * @param status the HTTP status for an invalid value
 * @throws RequestFailure
 */
export function untilFilter(filters: Filters, now: number, status = 400): number {
  const [value, ...others] = valuesFor(filters, 'until');
  if (others.length > 0) throw new RequestFailure(status, 'more than one until filter specified');
  return value === undefined ? Number.POSITIVE_INFINITY : parseFilterTime(value, now, status);
}

/**
 * Parses a timestamp filter value to microseconds since 1970.
 * @throws RequestFailure with Go's message
 */
export function parseFilterTime(text: string, now: number, status: number): number {
  try {
    return Number(readTimestamp(text, now)) * 1_000_000;
  } catch (error) {
    if (error instanceof ParseFailure) throw new RequestFailure(status, error.message);
    throw error;
  }
}
