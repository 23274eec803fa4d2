// The functions that every template may call (text/template/funcs.go), and how further ones are defined.

import type { Integer } from '../encoding/integer.ts';
import { escapeQuery } from '../encoding/quote.ts';
import { formatValue, print, printf, println } from './print.ts';
import { indirect } from './reflect.ts';
import { bool, type GoValue, integer, invalid, isTrue, slice, string, textOf, typeOf } from './value.ts';

/** An error from a template function. The evaluator adds the function name and position. */
export class FunctionFailure extends Error {
  override readonly name = 'FunctionFailure';
}

export interface TemplateFunction {
  /** Go type names. `any` accepts every value. */
  readonly parameters: readonly string[];
  /** The last parameter may occur zero or more times. */
  readonly variadic: boolean;
  /** @throws FunctionFailure */
  readonly call: (args: readonly GoValue[]) => GoValue;
}

/** Functions by name. */
export type TemplateFunctions = ReadonlyMap<string, TemplateFunction>;

export function define(parameters: readonly string[], call: TemplateFunction['call']): TemplateFunction {
  return { parameters, variadic: false, call };
}

export function variadic(parameters: readonly string[], call: TemplateFunction['call']): TemplateFunction {
  return { parameters, variadic: true, call };
}

export const builtins: TemplateFunctions = new Map([
  ['and', variadic(['any', 'any'], ([first = invalid]) => first)],
  ['or', variadic(['any', 'any'], ([first = invalid]) => first)],
  ['not', define(['any'], ([value = invalid]) => bool(!isTrue(value)))],
  ['len', define(['any'], ([value = invalid]) => integer(length(value)))],
  ['index', variadic(['any', 'any'], ([value = invalid, ...keys]) => keys.reduce(index, value))],
  ['slice', variadic(['any', 'any'], ([value = invalid, ...bounds]) => sliceValue(value, bounds))],
  ['print', variadic(['any'], (values) => string(print(values)))],
  ['printf', variadic(['string', 'any'], ([format, ...values]) => string(printf(textOf(format), values)))],
  ['println', variadic(['any'], (values) => string(println(values)))],
  ['html', variadic(['any'], (values) => string(print(values).replace(/["&'<>\0]/g, escapeHtml)))],
  ['js', variadic(['any'], (values) => string(escapeScript(print(values))))],
  ['urlquery', variadic(['any'], (values) => string(escapeQuery(print(values))))],
  [
    'call',
    variadic(['any', 'any'], ([value = invalid]) => {
      if (value.kind === 'invalid') throw new FunctionFailure('call of nil');
      throw new FunctionFailure(`non-function ${formatValue(value)} of type ${typeOf(value)}`);
    }),
  ],
  ['eq', variadic(['any', 'any'], ([first = invalid, ...others]) => bool(equalsOne(first, others)))],
  ['ne', define(['any', 'any'], ([a = invalid, b = invalid]) => bool(!equals(a, b)))],
  ['lt', define(['any', 'any'], ([a = invalid, b = invalid]) => bool(compare(a, b) < 0))],
  ['le', define(['any', 'any'], ([a = invalid, b = invalid]) => bool(compare(a, b) <= 0))],
  ['gt', define(['any', 'any'], ([a = invalid, b = invalid]) => bool(compare(a, b) > 0))],
  ['ge', define(['any', 'any'], ([a = invalid, b = invalid]) => bool(compare(a, b) >= 0))],
]);

function length(given: GoValue): number {
  const value = indirect(given);
  switch (value.kind) {
    case 'string':
      return new TextEncoder().encode(value.text).length;
    case 'slice':
      return (value.items ?? []).length;
    case 'map':
      return value.entries?.size ?? 0;
    case 'invalid':
    case 'interface':
      throw new FunctionFailure('len of nil pointer');
    default:
      throw new FunctionFailure(`len of type ${typeOf(value)}`);
  }
}

function index(given: GoValue, key: GoValue): GoValue {
  const value = indirect(given);
  switch (value.kind) {
    case 'invalid':
    case 'interface':
      throw new FunctionFailure('index of untyped nil');
    case 'map':
      if (key.kind !== 'string') throw new FunctionFailure(`value has type ${typeOf(key)}; should be string`);
      return value.entries?.get(key.text) ?? zeroOf(value.type);
    case 'slice':
    case 'string': {
      if (key.kind !== 'integer')
        throw new FunctionFailure(`cannot index slice/array with type ${typeOf(key)}`);
      const size = length(value);
      const at = Number(key.value);
      if (at < 0 || at >= size) throw new FunctionFailure(`index out of range: ${key.value}`);
      if (value.kind === 'string') return integer(new TextEncoder().encode(value.text)[at] ?? 0, 'uint8');
      return value.items?.[at] ?? invalid;
    }
    default:
      throw new FunctionFailure(`can't index item of type ${typeOf(value)}`);
  }
}

/** The zero value that a map returns for a missing key. */
function zeroOf(type: string): GoValue {
  if (type.endsWith(']string')) return string('');
  if (type.endsWith(']bool')) return bool(false);
  return invalid;
}

function sliceValue(given: GoValue, bounds: readonly GoValue[]): GoValue {
  const value = indirect(given);
  if (value.kind !== 'string' && value.kind !== 'slice') {
    throw new FunctionFailure(`can't slice item of type ${typeOf(value)}`);
  }
  const size = length(value);
  const [from = 0, to = size] = bounds.map((bound) => {
    if (bound.kind !== 'integer')
      throw new FunctionFailure(`cannot index slice/array with type ${typeOf(bound)}`);
    if (bound.value < 0 || bound.value > size)
      throw new FunctionFailure(`index out of range: ${bound.value}`);
    return Number(bound.value);
  });
  if (from > to) throw new FunctionFailure(`invalid slice index: ${from} > ${to}`);
  if (value.kind === 'slice') return slice(value.type, (value.items ?? []).slice(from, to));
  return string(new TextDecoder().decode(new TextEncoder().encode(value.text).slice(from, to)));
}

const htmlEscapes: ReadonlyMap<string, string> = new Map([
  ['"', '&#34;'],
  ['&', '&amp;'],
  ["'", '&#39;'],
  ['<', '&lt;'],
  ['>', '&gt;'],
  ['\0', '\ufffd'],
]);

function escapeHtml(character: string): string {
  return htmlEscapes.get(character) ?? character;
}

function escapeScript(text: string): string {
  return text
    .replace(/[\\'"]/g, '\\$&')
    .replace(
      /[<>&=\p{Cc}]/gu,
      (character) => `\\u${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`,
    );
}

type Basic = { readonly kind: 'string' | 'bool' | 'number'; readonly value: string | boolean | Integer };

/** The comparable form of a string, boolean or number; undefined for other values. */
function basic(value: GoValue): Basic | undefined {
  switch (value.kind) {
    case 'string':
      return { kind: 'string', value: value.text };
    case 'bool':
      return { kind: 'bool', value: value.on };
    case 'integer':
    case 'float':
      return { kind: 'number', value: value.value };
    default:
      return undefined;
  }
}

function equalsOne(first: GoValue, others: readonly GoValue[]): boolean {
  if (others.length === 0) throw new FunctionFailure('missing argument for comparison');
  return others.some((other) => equals(first, other));
}

function equals(a: GoValue, b: GoValue): boolean {
  const one = basic(a);
  const other = basic(b);
  const isFloat = (value: GoValue): boolean => value.kind === 'float';
  if (one !== undefined && other !== undefined) {
    if (one.kind !== other.kind || isFloat(a) !== isFloat(b)) {
      throw new FunctionFailure('incompatible types for comparison');
    }
    return one.value === other.value;
  }
  const nonComparable = [a, b].find(({ kind }) => kind === 'slice' || kind === 'map');
  if (nonComparable !== undefined && one === undefined && other === undefined) {
    throw new FunctionFailure(`non-comparable type ${formatValue(nonComparable)}: ${typeOf(nonComparable)}`);
  }
  if (one === undefined && other === undefined) {
    const isNil = (value: GoValue): boolean =>
      value.kind === 'invalid' ||
      value.kind === 'interface' ||
      (value.kind === 'pointer' && value.to === undefined);
    return isNil(a) === isNil(b) && (isNil(a) || formatValue(a) === formatValue(b));
  }
  const nil = [a, b].some(({ kind }) => kind === 'invalid' || kind === 'interface');
  if (nil) return false;
  throw new FunctionFailure('incompatible types for comparison');
}

function compare(a: GoValue, b: GoValue): number {
  const one = basic(a);
  const other = basic(b);
  if (one === undefined || other === undefined) throw new FunctionFailure('invalid type for comparison');
  if (one.kind !== other.kind) throw new FunctionFailure('incompatible types for comparison');
  if ((a.kind === 'float') !== (b.kind === 'float')) {
    throw new FunctionFailure('incompatible types for comparison');
  }
  if (one.kind === 'bool') throw new FunctionFailure('invalid type for comparison');
  return one.value < other.value ? -1 : one.value > other.value ? 1 : 0;
}
