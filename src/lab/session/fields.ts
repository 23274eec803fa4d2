// Typed accessors for untrusted data. Each throws `MissingField` if the field is absent or has the wrong type.

import { isRecord } from '../../simulation/model/is-record.ts';

export type Fields = Record<string, unknown>;

export class MissingField extends Error {}

export function fieldsOf(fields: Fields, key: string): Fields {
  const value = fields[key];
  return isRecord(value) ? value : missing(key);
}

export function listOf(fields: Fields, key: string): readonly unknown[] {
  const value = fields[key];
  return Array.isArray(value) ? value : missing(key);
}

/** A list of objects. */
export function rowsOf(fields: Fields, key: string): readonly Fields[] {
  const list = listOf(fields, key);
  return list.every(isRecord) ? list : missing(key);
}

export function mapOf(fields: Fields, key: string): ReadonlyMap<unknown, unknown> {
  const value = fields[key];
  return value instanceof Map ? value : missing(key);
}

export function textOf(fields: Fields, key: string): string {
  const value = fields[key];
  return typeof value === 'string' ? value : missing(key);
}

export function numberOf(fields: Fields, key: string): number {
  const value = fields[key];
  return typeof value === 'number' ? value : missing(key);
}

export function booleanOf(fields: Fields, key: string): boolean {
  const value = fields[key];
  return typeof value === 'boolean' ? value : missing(key);
}

function missing(key: string): never {
  throw new MissingField(`its part "${key}" is missing`);
}

/** Yields each object that is reachable from `root` once. */
export function* objectsIn(root: unknown): Generator<Fields> {
  const seen = new Set<unknown>([root]);
  for (const value of seen) {
    if (typeof value !== 'object' || value === null) continue;
    const inside =
      value instanceof Map ? [...value].flat() : value instanceof Set ? [...value] : Object.values(value);
    for (const item of inside) seen.add(item);
    if (isRecord(value)) yield value;
  }
}
