// Converts between the values of jq and those of the libraries that parse and print the formats.

import { isArray, isObject, JqError, type Json } from '../jq/json.ts';

/** An alias inside its own anchor nests without end. */
const maxDepth = 256;

/** Keys and dates become strings. @throws JqError */
export function fromPlain(value: unknown, depth = 0): Json {
  if (depth > maxDepth) throw new JqError(`the input is nested more than ${maxDepth} levels deep`);
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') return value;
  if (typeof value !== 'object' || value === null) return null;
  if (Array.isArray(value)) return value.map((item) => fromPlain(item, depth + 1));
  if ('toISOString' in value && typeof value.toISOString === 'function') return String(value.toISOString());
  const entries = value instanceof Map ? [...value] : Object.entries(value);
  return new Map(entries.map(([key, item]) => [String(key ?? ''), fromPlain(item, depth + 1)]));
}

export function toPlain(value: Json): unknown {
  if (isArray(value)) return value.map(toPlain);
  return isObject(value) ? Object.fromEntries([...value].map(([key, item]) => [key, toPlain(item)])) : value;
}
