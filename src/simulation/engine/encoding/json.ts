// Encodes JSON as Go does: fields in the given order, undefined fields omitted, map keys sorted.

import { integerOf } from '../../model/encoding/integer.ts';
import { isObject } from '../../model/is-record.ts';
import { assert } from '../../sim/assert.ts';
import type { Schema } from '../api/schema.ts';
import { type Parsed, parseJson } from './parse.ts';

/**
 * JavaScript moves integer-like keys to the front. No struct field has such a name, so an object with one is
 * a map.
 */
const indexKey = /^(?:0|[1-9][0-9]*)$/;

/** Text that is JSON already, like Go's `json.RawMessage`. */
export class RawJson {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/**
 * Encodes plain data as one line, without a newline. A bigint is an integer too large for a number, such as
 * nanoseconds since 1970. HTML characters are not escaped: the daemon turns that off in Go's encoder.
 */
export function encodeJson(value: unknown): string {
  switch (typeof value) {
    case 'string':
      return encodeString(value);
    case 'number':
    case 'bigint':
    case 'boolean':
      return String(value);
    case 'object':
      if (value === null) return 'null';
      if (value instanceof RawJson) return value.text;
      return Array.isArray(value) ? `[${value.map(encodeJson).join(',')}]` : encodeMembers(value);
    default:
      assert(false, 'a response is plain data');
      return '';
  }
}

function encodeMembers(value: object): string {
  const keys = Object.keys(value).filter((key) => Reflect.get(value, key) !== undefined);
  if (keys.some((key) => indexKey.test(key))) keys.sort((a, b) => (a < b ? -1 : 1));
  return `{${keys.map((key) => `${encodeString(key)}:${encodeJson(Reflect.get(value, key))}`).join(',')}}`;
}

/** Encodes a value of an API type: fields in Go's order, `omitempty` fields only if they are not empty. */
export function encodeAs(type: Schema<unknown>, given: unknown): string {
  const { structure } = type;
  const value = given ?? (type.nil ? null : type.zero());
  if (structure.kind === 'pointer') return value === null ? 'null' : encodeAs(structure.element, value);
  if (!isObject(value)) return encodeJson(value);
  switch (structure.kind) {
    case 'slice':
      assert(Array.isArray(value), 'a slice is a list');
      return `[${value.map((item) => encodeAs(structure.element, item)).join(',')}]`;
    case 'map': {
      const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
      return `{${entries.map(([key, item]) => `${encodeString(key)}:${encodeAs(structure.element, item)}`).join(',')}}`;
    }
    case 'struct': {
      // `join` gives a flat string, where `+=` would keep every piece in memory.
      const members: string[] = [];
      for (const { json, presence, schema } of structure.members()) {
        const member = value[json];
        if (presence === 'filled' && isEmpty(schema, member)) continue;
        members.push(`"${json}":${encodeAs(schema, member)}`);
      }
      return `{${members.join(',')}}`;
    }
    default:
      return encodeJson(value);
  }
}

/**
 * Whether Go's `omitempty` omits the value. A non-nil pointer is never empty, even if it points to a zero.
 */
function isEmpty({ structure }: Schema<unknown>, value: unknown): boolean {
  if (value === undefined || value === null) return true;
  if (structure.kind === 'pointer' || structure.kind === 'struct') return false;
  if (typeof value === 'object') return Object.keys(value).length === 0;
  return value === '' || value === 0 || value === false;
}

/** Like `encodeJson`, but escapes HTML characters, which is Go's default. */
export function encodeJsonEscapingHtml(value: unknown): string {
  return encodeJson(value).replace(/[<>&]/g, unicodeEscape);
}

/** Printable ASCII without quotes and backslashes, which needs no escapes. */
const plainText = /^[ !#-[\]-~]*$/;

function encodeString(text: string): string {
  if (plainText.test(text)) return `"${text}"`;
  return JSON.stringify(text).replace(/[\u2028\u2029]/g, unicodeEscape);
}

function unicodeEscape(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

/** A number that may be too long for `JSON.parse` to read exactly. Digits inside an ID do not match. */
const longNumber = /(?:^|[:,[\s])-?[0-9]{16}/;

/**
 * Like `JSON.parse`, but integers beyond 2^53 become bigints.
 * @throws Error for invalid JSON
 */
export function readJson(text: string): unknown {
  return longNumber.test(text) ? toPlainData(parseJson(text) ?? null) : JSON.parse(text);
}

function toPlainData(value: Parsed): unknown {
  if (value === null || typeof value !== 'object') return value;
  if (value instanceof Map)
    return Object.fromEntries([...value].map(([key, item]) => [key, toPlainData(item)]));
  if (!('number' in value)) return Array.from(value, toPlainData);
  return /^-?[0-9]+$/.test(value.number) ? integerOf(BigInt(value.number)) : Number(value.number);
}
