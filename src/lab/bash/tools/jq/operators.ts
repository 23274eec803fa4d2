// The operators of jq, and reading and changing values by path.

import { checkItems } from '../../../../simulation/text/text.ts';
import {
  compareJson,
  describe,
  isArray,
  isObject,
  JqError,
  type Json,
  type JsonArray,
  type JsonObject,
  typeOf,
} from './json.ts';

function merge(a: JsonObject, b: JsonObject): JsonObject {
  const merged = new Map(a);
  for (const [key, value] of b) {
    const old = merged.get(key);
    merged.set(key, isObject(old) && isObject(value) ? merge(old, value) : value);
  }
  return merged;
}

export function splitText(text: string, separator: string): JsonArray {
  return text === '' ? [] : separator === '' ? [...text] : text.split(separator);
}

function calculate(operator: string, a: number, b: number): number {
  if (operator === '+') return a + b;
  if (operator === '-') return a - b;
  if (operator === '*') return a * b;
  if ((operator === '/' ? b : Math.trunc(b)) === 0) {
    throw new JqError(`${describe(a)} and ${describe(b)} cannot be divided because the divisor is zero`);
  }
  return operator === '/' ? a / b : Math.trunc(a) % Math.trunc(b);
}

const verbs: Readonly<Record<string, string>> = { '+': 'added', '-': 'subtracted', '*': 'multiplied' };

export function applyOperator(operator: string, a: Json, b: Json): Json {
  if (operator === '!=') return compareJson(a, b) !== 0;
  if (/[<=>]/.test(operator)) return operator.includes('<=>'.charAt(compareJson(a, b) + 1));
  if (typeof a === 'number' && typeof b === 'number') return calculate(operator, a, b);
  if (operator === '+') {
    if (a === null || b === null) return a ?? b;
    if (typeof a === 'string' && typeof b === 'string') return a + b;
    if (isArray(a) && isArray(b)) {
      checkItems(a.length + b.length, 'elements');
      return [...a, ...b];
    }
    if (isObject(a) && isObject(b)) return new Map([...a, ...b]);
  }
  if (operator === '-' && isArray(a) && isArray(b)) {
    return a.filter((item) => b.every((other) => compareJson(item, other) !== 0));
  }
  if (operator === '*') {
    if (isObject(a) && isObject(b)) return merge(a, b);
    if (typeof a === 'string' && typeof b === 'number') return b > 0 ? a.repeat(Math.max(1, b)) : null;
    if (typeof a === 'number' && typeof b === 'string') return applyOperator(operator, b, a);
  }
  if (operator === '/' && typeof a === 'string' && typeof b === 'string') return splitText(a, b);
  throw new JqError(`${describe(a)} and ${describe(b)} cannot be ${verbs[operator] ?? 'divided'}`);
}

/** In a path, a slice is an object with `start` and `end`. */
function sliceBounds(key: JsonObject, length: number): readonly [start: number, end: number] {
  const [start = 0, end = 0] = [key.get('start') ?? 0, key.get('end') ?? length].map((bound) => {
    if (typeof bound !== 'number')
      throw new JqError('Start and end indices of an array slice must be numbers');
    return Math.max(0, Math.min(length, bound < 0 ? length + bound : bound));
  });
  return [Math.floor(start), Math.ceil(Math.max(start, end))];
}

/** The positions at which `part` occurs in `items`. */
export function indicesOf(items: JsonArray, part: JsonArray): JsonArray {
  return [...items.keys()].filter(
    (i) => part.length > 0 && compareJson(items.slice(i, i + part.length), part) === 0,
  );
}

export function index(value: Json, key: Json): Json {
  if (value === null && (typeof key === 'string' || typeof key === 'number' || isObject(key))) return null;
  if (isObject(value) && typeof key === 'string') return value.get(key) ?? null;
  if (isArray(value) && typeof key === 'number') return value.at(Math.floor(key)) ?? null;
  if (isArray(value) && isArray(key)) return indicesOf(value, key);
  if (isArray(value) && isObject(key)) return value.slice(...sliceBounds(key, value.length));
  if (typeof value === 'string' && isObject(key))
    return [...value].slice(...sliceBounds(key, [...value].length)).join('');
  throw new JqError(
    `Cannot index ${typeOf(value)} with ${typeof key === 'string' ? `string "${key}"` : typeOf(key)}`,
  );
}

export function entriesOf(value: Json): Iterable<readonly [key: Json, value: Json]> {
  if (isArray(value) || isObject(value)) return value.entries();
  throw new JqError(`Cannot iterate over ${describe(value)}`);
}

export function getPath(value: Json, path: JsonArray): Json {
  return path.reduce(index, value);
}

const maxIndex = 10_000_000;

/**
 * The objects and arrays that the last `setPath` has copied, outermost first. The next one changes them in place, so
 * that many changes do not copy the whole value each. Nothing but the changed value may refer to them.
 */
export type Copies = (Map<string, Json> | Json[])[];

export function setPath(
  value: Json,
  path: JsonArray,
  replacement: Json,
  copies: Copies = [],
  depth = 0,
): Json {
  const key = path[depth];
  if (key === undefined || isObject(key) || copies[depth] !== value) copies.splice(depth);
  if (key === undefined) return replacement;
  const old = index(value, key);
  if (typeof key === 'string') {
    const own = copies[depth];
    const object = own instanceof Map ? own : new Map(isObject(value) ? value : []);
    copies[depth] = object;
    return object.set(key, setPath(old, path, replacement, copies, depth + 1));
  }
  const own = copies[depth];
  const items = Array.isArray(own) ? own : isArray(value) ? [...value] : [];
  if (typeof key === 'number') {
    copies[depth] = items;
    const inner = setPath(old, path, replacement, copies, depth + 1);
    const at = Math.floor(key < 0 ? items.length + key : key);
    if (at < 0) throw new JqError('Out of bounds negative array index');
    if (at > maxIndex) throw new JqError('Array index too large');
    while (items.length < at) items.push(null);
    if (!Number.isNaN(at)) items[at] = inner;
    return items;
  }
  const inner = setPath(old, path.slice(depth + 1), replacement);
  if (!isObject(key) || !isArray(inner))
    throw new JqError('A slice of an array can only be assigned another array');
  const [start, end] = sliceBounds(key, items.length);
  return [...items.slice(0, start), ...inner, ...items.slice(end)];
}

/** `PATH += added`. It sets each added member by itself, so that the target stays among the `copies`. */
export function addAtPath(value: Json, path: JsonArray, added: Json, copies: Copies): Json {
  const old = getPath(value, path);
  let members: readonly (readonly [Json, Json])[] = [];
  if (isObject(old) && isObject(added)) members = [...added];
  else if (isArray(old) && isArray(added) && !path.some(isObject)) {
    checkItems(old.length + added.length, 'elements');
    members = added.map((item, i) => [old.length + i, item]);
  }
  if (members.length === 0) return setPath(value, path, applyOperator('+', old, added), copies);
  return members.reduce<Json>((whole, [key, item]) => setPath(whole, [...path, key], item, copies), value);
}

export function deletePaths(value: Json, paths: readonly JsonArray[]): Json {
  if (paths.length === 0) return value;
  if (value === null || paths.some(({ length }) => length === 0)) return null;
  for (const [key = null] of paths) index(value, key);
  const length = isArray(value) ? value.length : 0;
  const selects = (step: Json, key: Json): boolean => {
    if (typeof key !== 'number' || !isObject(step))
      return key === (typeof step === 'number' && step < 0 ? length + step : step);
    const [start, end] = sliceBounds(step, length);
    return key >= start && key < end;
  };
  const kept = [...entriesOf(value)].flatMap(([key, item]) => {
    const below = paths.filter(([step = null]) => selects(step, key)).map((path) => path.slice(1));
    return below.some((path) => path.length === 0) ? [] : [[String(key), deletePaths(item, below)] as const];
  });
  return isArray(value) ? kept.map(([, item]) => item) : new Map(kept);
}
