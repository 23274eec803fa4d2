// The value tree of a compose file, with the types that Go's YAML decoder produces. Each loading step builds
// a new tree; none mutates its input.

import { formatFloat } from '../../model/encoding/float.ts';

export type Value =
  | null
  | boolean
  | string
  | Integer
  | Float
  | Instant
  | Sequence
  | Mapping
  | NonStringKeyMapping;

export interface Integer {
  readonly kind: 'integer';
  /** Decimal, with a sign if negative: 64-bit numbers do not fit a JavaScript number. */
  readonly digits: string;
}

export interface Float {
  readonly kind: 'float';
  readonly value: number;
}

/** A plain scalar that YAML resolves to a timestamp. */
interface Instant {
  readonly kind: 'instant';
  /** RFC 3339, as it is encoded in JSON. */
  readonly text: string;
}

export type Sequence = readonly Value[];
/** Keys are in file order. Go's map order is unspecified, so callers sort them before iterating. */
export type Mapping = ReadonlyMap<string, Value>;

/** A mapping with a non-string key. These are rejected anywhere in a compose file. */
interface NonStringKeyMapping {
  readonly kind: 'odd mapping';
  readonly entries: readonly (readonly [Value, Value])[];
}

export function integer(value: number | bigint): Integer {
  return { kind: 'integer', digits: String(value) };
}

export function isSequence(value: Value | undefined): value is Sequence {
  return Array.isArray(value);
}

export function isMapping(value: Value | undefined): value is Mapping {
  return value instanceof Map;
}

export function isNumber(value: Value | undefined): value is Integer | Float {
  if (value === null || typeof value !== 'object' || !('kind' in value)) return false;
  return value.kind === 'integer' || value.kind === 'float';
}

export function numberOf(value: Value | undefined): number | undefined {
  if (!isNumber(value)) return undefined;
  return value.kind === 'integer' ? Number(value.digits) : value.value;
}

/** The Go type of a decoded value, as error messages name it. */
export function goType(value: Value): string {
  if (value === null) return '<nil>';
  if (typeof value === 'string') return 'string';
  if (typeof value === 'boolean') return 'bool';
  if (isSequence(value)) return '[]interface {}';
  if (isMapping(value)) return 'map[string]interface {}';
  switch (value.kind) {
    case 'integer':
      return 'int';
    case 'float':
      return 'float64';
    case 'instant':
      return 'time.Time';
    case 'odd mapping':
      return 'map[interface {}]interface {}';
  }
}

/** The entries sorted by key. Used wherever Go iterates over a map in unspecified order. */
export function sortedEntries<T>(mapping: ReadonlyMap<string, T>): (readonly [string, T])[] {
  return [...mapping].sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
}

/** As Go prints a value with `%v`. */
export function printValue(value: Value): string {
  if (value === null) return '<nil>';
  if (typeof value === 'string') return value;
  if (typeof value === 'boolean') return String(value);
  if (isSequence(value)) return `[${value.map(printValue).join(' ')}]`;
  if (isMapping(value)) return printEntries(sortedEntries(value));
  switch (value.kind) {
    case 'integer':
      return value.digits;
    case 'float':
      return printFloat(value.value);
    case 'instant':
      return printInstant(value.text);
    case 'odd mapping':
      return printEntries(value.entries.map(([key, item]) => [printValue(key), item] as const));
  }
}

function printEntries(entries: readonly (readonly [string, Value])[]): string {
  return `map[${entries.map(([key, item]) => `${key}:${printValue(item)}`).join(' ')}]`;
}

/** Go's `%g`. A YAML file can hold a negative zero, which keeps its sign. */
export function printFloat(value: number): string {
  return Object.is(value, -0) ? '-0' : formatFloat(value);
}

function printInstant(text: string): string {
  const [, date = '', time = '', zone = ''] = /^([^T]*)T([^Z+-]*)(.*)$/.exec(text) ?? [];
  const offset = zone === 'Z' ? '+0000 UTC' : `${zone.replace(':', '')} ${zone.replace(':', '')}`;
  return `${date} ${time} ${offset}`;
}
