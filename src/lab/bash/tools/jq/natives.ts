// The built-in functions of jq that work on values, paths and generators.

import { unsupported } from '../../../../simulation/text/failure.ts';
import { squareRoot } from '../../../../simulation/text/format.ts';
import { type Closure, type Item, type JqFunction, pathsOf } from './evaluate.ts';
import {
  compareJson,
  describe,
  isArray,
  isObject,
  JqError,
  type Json,
  type JsonArray,
  sortedKeys,
  typeOf,
} from './json.ts';
import { deletePaths, entriesOf, getPath, indicesOf, setPath } from './operators.ts';

/** A function of the input and of one value for each argument. */
export type ValueFunction = (input: Json, ...args: readonly Json[]) => Json;

function* combinations([first, ...rest]: readonly Closure[], value: Json): Generator<readonly Json[]> {
  if (first === undefined) return yield [];
  for (const item of first({ value }))
    for (const others of combinations(rest, value)) yield [item.value, ...others];
}

/** Calls each function once for every combination of the results of its arguments. */
export function fromValueFunctions(
  functions: Readonly<Record<string, ValueFunction>>,
): readonly (readonly [string, JqFunction])[] {
  return Object.entries(functions).map(([name, apply]) => [
    name,
    function* ({ value }, args) {
      for (const values of combinations(args, value)) yield { value: apply(value, ...values) };
    },
  ]);
}

export function asNumber(value: Json = null): number {
  if (typeof value !== 'number') throw new JqError(`${describe(value)} number required`);
  return value;
}

export function asString(value: Json = null): string {
  if (typeof value !== 'string') throw new JqError(`${describe(value)} is not a string`);
  return value;
}

export function asArray(value: Json = null): JsonArray {
  if (!isArray(value)) throw new JqError(`${describe(value)} is not an array`);
  return value;
}

function length(value: Json): number {
  if (typeof value === 'boolean') throw new JqError(`${describe(value)} has no length`);
  if (value === null || typeof value === 'number') return Math.abs(value ?? 0);
  return isObject(value) ? value.size : [...value].length;
}

function keys(value: Json): JsonArray {
  if (!isArray(value) && !isObject(value)) throw new JqError(`${describe(value)} has no keys`);
  return [...value.keys()];
}

function has(value: Json, key: Json): boolean {
  if (value === null) return false;
  if (isObject(value) && typeof key === 'string') return value.has(key);
  if (isArray(value) && typeof key === 'number') return key >= 0 && key < value.length;
  throw new JqError(`Cannot check whether ${typeOf(value)} has a ${typeOf(key)} key`);
}

function contains(whole: Json | undefined, part: Json): boolean {
  if (isObject(whole) && isObject(part))
    return [...part].every(([key, value]) => contains(whole.get(key), value));
  if (isArray(whole) && isArray(part))
    return part.every((value) => whole.some((item) => contains(item, value)));
  return typeof whole === 'string' && typeof part === 'string' ? whole.includes(part) : whole === part;
}

/** The items in the order of their keys, with those of equal keys together. */
function groups(items: Json, sortKeys: Json): readonly JsonArray[] {
  const pairs = asArray(items).map((item, i) => ({ item, key: asArray(sortKeys)[i] ?? null }));
  pairs.sort((a, b) => compareJson(a.key, b.key));
  const result: Json[][] = [];
  for (const [i, { item, key }] of pairs.entries()) {
    if (i === 0 || compareJson(pairs[i - 1]?.key ?? null, key) !== 0) result.push([]);
    result.at(-1)?.push(item);
  }
  return result;
}

function flatten(value: Json, depth: number): JsonArray {
  if (depth < 0) throw new JqError('flatten depth must not be negative');
  return [...entriesOf(value)].flatMap(([, item]) =>
    isArray(item) && depth > 0 ? flatten(item, depth - 1) : [item],
  );
}

const valueFunctions: Readonly<Record<string, ValueFunction>> = {
  'error/0': (value) => {
    throw new JqError(value);
  },
  'type/0': typeOf,
  'length/0': length,
  'keys/0': (value) => (isObject(value) ? sortedKeys(value) : keys(value)),
  'keys_unsorted/0': keys,
  'has/1': has,
  'contains/1': (whole, part) => {
    if (typeOf(whole) === typeOf(part)) return contains(whole, part);
    throw new JqError(`${describe(whole)} and ${describe(part)} cannot have their containment checked`);
  },
  'indices/1': (whole, part) => {
    if (typeof whole === 'string') return indicesOf([...whole], [...asString(part)]);
    return whole === null ? null : indicesOf(asArray(whole), isArray(part) ? part : [part]);
  },
  'reverse/0': (value) =>
    typeof value === 'string' ? [...value].reverse().join('') : asArray(value ?? []).toReversed(),
  'flatten/1': (value, depth) => flatten(value, asNumber(depth)),
  '_group_by/1': groups,
  '_sort_by/1': (items, sortKeys) => groups(items, sortKeys).flat(),
  'setpath/2': (value, path, replacement) => setPath(value, asArray(path), replacement),
  'delpaths/1': (value, paths) => deletePaths(value, asArray(paths).map(asArray)),
  'floor/0': (value) => Math.floor(asNumber(value)),
  'ceil/0': (value) => Math.ceil(asNumber(value)),
  'round/0': (value) => Math.sign(asNumber(value)) * Math.round(Math.abs(asNumber(value))),
  'trunc/0': (value) => Math.trunc(asNumber(value)),
  'fabs/0': (value) => Math.abs(asNumber(value)),
  'sqrt/0': (value) => squareRoot(asNumber(value)),
  'infinite/0': () => Number.POSITIVE_INFINITY,
  'nan/0': () => Number.NaN,
  'isnan/0': (value) => Number.isNaN(asNumber(value)),
  'isinfinite/0': (value) => Math.abs(asNumber(value)) === Number.POSITIVE_INFINITY,
};

const maxRange = 10_000_000;
const maxDepth = 100_000;
const nothing: Closure = () => [];

const generators: Readonly<Record<string, JqFunction>> = {
  'empty/0': nothing,
  *'path/1'({ value }, [filter = nothing]) {
    for (const path of pathsOf(filter, value)) yield { value: path };
  },
  *'getpath/1'(input, args) {
    for (const [path] of combinations(args, input.value)) {
      const value = getPath(input.value, asArray(path));
      yield input.path === undefined ? { value } : { value, path: [...input.path, ...asArray(path)] };
    }
  },
  *'limit/2'(input, [counts = nothing, filter = nothing]) {
    for (const { value } of counts({ value: input.value })) {
      let left = asNumber(value);
      for (const item of left === 0 ? [] : filter(input)) {
        yield item;
        left -= 1;
        if (left === 0) break;
      }
    }
  },
  *'range/3'(input, args) {
    for (const bounds of combinations(args, input.value)) {
      const [start = 0, end = 0, step = 0] = bounds.map(asNumber);
      for (let [value, count] = [start, 0]; step > 0 ? value < end : step < 0 && value > end; value += step) {
        if (++count > maxRange) throw unsupported(`a range of more than ${maxRange} numbers`);
        yield { value };
      }
    }
  },
  // With a stack of its own, so that `until` and `while` can loop any number of times.
  *'recurse/1'(input, [filter = nothing]) {
    const stack: Iterator<Item>[] = [[input].values()];
    for (let top = stack.at(-1); top !== undefined; top = stack.at(-1)) {
      const next = top.next();
      if (next.done === true) stack.pop();
      else {
        if (stack.length > maxDepth) throw unsupported(`recursion deeper than ${maxDepth} levels`);
        yield next.value;
        stack.push(filter(next.value)[Symbol.iterator]());
      }
    }
  },
};

export const coreFunctions = [...fromValueFunctions(valueFunctions), ...Object.entries(generators)];
