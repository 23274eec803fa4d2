// Typed accessors for a decoded config. A missing key gives the type's zero value or undefined.

import { type Integer, integerOf } from '../../model/encoding/integer.ts';
import { isMapping, isNumber, isSequence, type Mapping, numberOf, type Value } from './value.ts';

export function stringAt(source: Mapping, key: string): string {
  const value = source.get(key);
  return typeof value === 'string' ? value : '';
}

export function booleanAt(source: Mapping, key: string): boolean {
  return source.get(key) === true;
}

/** A 64-bit integer; undefined if the key is missing. */
export function integerAt(source: Mapping, key: string): Integer | undefined {
  const value = source.get(key);
  if (!isNumber(value)) return undefined;
  return integerOf(value.kind === 'integer' ? BigInt(value.digits) : BigInt(Math.trunc(value.value)));
}

/** Undefined if the key is missing. */
export function numberAt(source: Mapping, key: string): number | undefined {
  return numberOf(source.get(key));
}

export function stringsAt(source: Mapping, key: string): readonly string[] {
  const value = source.get(key);
  return isSequence(value) ? value.filter((item) => typeof item === 'string') : [];
}

export function mappingAt(source: Mapping, key: string): Mapping | undefined {
  const value = source.get(key);
  return isMapping(value) ? value : undefined;
}

export function mappingsAt(source: Mapping, key: string): readonly Mapping[] {
  const value = source.get(key);
  return isSequence(value) ? value.filter(isMapping) : [];
}

/** The entries of a string map. */
export function pairsAt(source: Mapping, key: string): readonly (readonly [string, string])[] {
  return [...(mappingAt(source, key) ?? [])].map(([name, value]) => [name, asString(value)] as const);
}

function asString(value: Value): string {
  return typeof value === 'string' ? value : '';
}
