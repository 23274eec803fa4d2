// JSON values as jq reads, orders and prints them. Objects are Maps, which keep the order of all keys.

import { controlEscapes } from '../../../../simulation/model/encoding/quote.ts';
import { compare, Scanner } from '../../../../simulation/text/text.ts';

export type Json = null | boolean | number | string | JsonArray | JsonObject;
export type JsonArray = readonly Json[];
export type JsonObject = ReadonlyMap<string, Json>;

/** An error that `try` can catch. */
export class JqError extends Error {
  override readonly name = 'JqError';
  readonly value: Json;

  constructor(value: Json) {
    super(typeof value === 'string' ? value : `${stringify(value)} (not a string)`);
    this.value = value;
  }
}

export function isArray(value: Json | undefined): value is JsonArray {
  return Array.isArray(value);
}

export function isObject(value: Json | undefined): value is JsonObject {
  return value instanceof Map;
}

export function isTruthy(value: Json): boolean {
  return value !== null && value !== false;
}

export function typeOf(value: Json): string {
  return value === null ? 'null' : isArray(value) ? 'array' : typeof value;
}

/** A value as error messages show it: `string ("a long te...)`. */
export function describe(value: Json): string {
  const text = stringify(value);
  return `${typeOf(value)} (${text.length > 14 ? `${text.slice(0, 11)}...` : text})`;
}

export function sortedKeys(object: JsonObject): readonly string[] {
  return [...object.keys()].sort(compare);
}

const typeOrder = ['null', 'boolean', 'number', 'string', 'array', 'object'];

export function compareJson(a: Json, b: Json): number {
  if (isArray(a) && isArray(b)) {
    for (let i = 0; i < a.length && i < b.length; i++) {
      const order = compareJson(a[i] ?? null, b[i] ?? null);
      if (order !== 0) return order;
    }
    return compare(a.length, b.length);
  }
  if (isObject(a) && isObject(b)) {
    const keys = sortedKeys(a);
    const valuesOf = (object: JsonObject): Json => keys.map((key) => object.get(key) ?? null);
    return compareJson(keys, sortedKeys(b)) || compareJson(valuesOf(a), valuesOf(b));
  }
  if (typeof a === 'string' && typeof b === 'string') return compare(a, b);
  const order = compare(typeOrder.indexOf(typeOf(a)), typeOrder.indexOf(typeOf(b)));
  return order || (Number.isNaN(a) ? -1 : compare(Number(a), Number(b)));
}

export interface Style {
  /** Empty: everything on one line. */
  readonly indent?: string;
  readonly sortsKeys?: boolean;
  readonly isAscii?: boolean;
}

function numberText(value: number): string {
  if (Number.isNaN(value)) return 'null';
  const finite = Math.max(-Number.MAX_VALUE, Math.min(Number.MAX_VALUE, value));
  const [mantissa = '', power = ''] = finite.toExponential().split('e');
  const digits = mantissa.replace(/\D/g, '').length;
  if (Number(power) < -4 || Number(power) >= digits + 15)
    return `${mantissa}e${power.charAt(0)}${power.slice(1).padStart(2, '0')}`;
  return Math.abs(finite) < 1e21
    ? String(finite)
    : mantissa.replace('.', '') + '0'.repeat(Number(power) + 1 - digits);
}

export function stringify(value: Json, style: Style = {}, margin = '\n'): string {
  if (typeof value === 'number') return numberText(value);
  if (typeof value === 'string') {
    const escaped = style.isAscii ? /[\x7f-\uffff]/g : /\x7f/g;
    return JSON.stringify(value).replace(
      escaped,
      (each) => `\\u${each.charCodeAt(0).toString(16).padStart(4, '0')}`,
    );
  }
  if (!isArray(value) && !isObject(value)) return String(value);
  const { indent = '' } = style;
  const inner = (item: Json = null): string => stringify(item, style, margin + indent);
  const items = isArray(value)
    ? value.map((item) => inner(item))
    : (style.sortsKeys ? sortedKeys(value) : [...value.keys()]).map(
        (key) => `${inner(key)}:${indent === '' ? '' : ' '}${inner(value.get(key))}`,
      );
  const body =
    indent === '' || items.length === 0
      ? items.join(',')
      : items.map((item) => margin + indent + item).join(',') + margin;
  return isArray(value) ? `[${body}]` : `{${body}}`;
}

/** Strings as they are, other values as JSON. */
export function toText(value: Json): string {
  return typeof value === 'string' ? value : stringify(value);
}

/** The text between the quotes of a JSON string, with its escapes resolved. */
export function unquote(text: string): string {
  return text.replace(/\\(u[\da-fA-F]{4}|.)/gs, (_, sequence: string) => {
    if (sequence.length > 1) return String.fromCharCode(Number.parseInt(sequence.slice(1), 16));
    if (!'"\\/bfnrt'.includes(sequence)) throw new JqError('Invalid escape');
    return controlEscapes.get(sequence) ?? sequence;
  });
}

/** The text ends inside a value. */
export class UnfinishedJson extends JqError {}

const maxDepth = 256;

/** Reads one value after the other from a text. */
export class JsonReader extends Scanner {
  /** Skips white space. @returns whether something follows */
  hasMore(): boolean {
    this.take(/\s*/y);
    return !this.isAtEnd;
  }

  /** @throws JqError */
  value(depth = 0): Json {
    if (depth > maxDepth) throw this.#error('Exceeds depth limit for parsing');
    if (this.take(/\s*\[/y)) return this.#items(/\s*\]/y, () => this.value(depth + 1));
    if (this.take(/\s*\{/y)) return new Map(this.#items(/\s*\}/y, () => this.#member(depth + 1)));
    this.hasMore();
    if (this.peek(/"/y)) {
      const quoted = this.take(/"[^"\\]*(?:\\.[^"\\]*)*"/sy);
      if (quoted === undefined) throw new UnfinishedJson('Unfinished string at EOF');
      if (/[\n\t\r]/.test(quoted)) throw this.#error('Invalid string: control characters must be escaped');
      return unquote(quoted.slice(1, -1));
    }
    const word = this.take(/[^\s[\]{}:,"]*/y) ?? '';
    if (word === 'null') return null;
    if (word === 'true' || word === 'false') return word === 'true';
    if (/^[-+]?(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?$/i.test(word)) return Number(word);
    if (word === '') throw this.#error('Expected a value');
    throw this.#error(/^[tfn]/.test(word) ? 'Invalid literal' : 'Invalid numeric literal');
  }

  #member(depth: number): readonly [string, Json] {
    const key = this.value(depth);
    if (typeof key !== 'string') throw this.#error('Object keys must be strings');
    if (!this.take(/\s*:/y)) throw this.#error('Objects must consist of key:value pairs');
    return [key, this.value(depth)];
  }

  #items<T>(closer: RegExp, read: () => T): readonly T[] {
    const items: T[] = [];
    while (!this.take(closer)) {
      if (items.length > 0 && !this.take(/\s*,/y)) throw this.#error('Expected separator between values');
      items.push(read());
    }
    return items;
  }

  #error(message: string): JqError {
    const lines = this.text.slice(0, this.at + 1).split('\n');
    const text = `${message} at line ${lines.length}, column ${lines.at(-1)?.length}`;
    return this.peek(/\s*$/y) === undefined || (/literal/.test(message) && !this.isAtEnd)
      ? new JqError(text)
      : new UnfinishedJson(text);
  }
}

/** All values of a text. @throws JqError */
export function parseAll(text: string): Json[] {
  const reader = new JsonReader(text);
  const values: Json[] = [];
  while (reader.hasMore()) values.push(reader.value());
  return values;
}

/** @throws JqError unless the text is one value */
export function parseOne(text: string): Json {
  const [value, ...others] = parseAll(text);
  if (value === undefined || others.length > 0)
    throw new JqError(`Expected one JSON value (while parsing '${text}')`);
  return value;
}
