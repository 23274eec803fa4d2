// Converts integers between the API (64 bits, nanoseconds) and the model (numbers, microseconds). Values that
// the model cannot represent are also stored as digit strings in the spec's `exact` field, so they round-trip
// unchanged.

import { type Integer, integerOf } from '../../model/encoding/integer.ts';
import { isObject } from '../../model/is-record.ts';
import type { ExactValues } from '../../model/spec.ts';
import type { Schema } from '../api/schema.ts';
import type * as api from '../api.ts';

/** Converts to a number, clamped to the safe integer range. */
export function numberOf(integer: Integer): number {
  if (typeof integer === 'number') return integer;
  return integer < 0n ? Number.MIN_SAFE_INTEGER : Number.MAX_SAFE_INTEGER;
}

/** Truncates to 32 bits, as SwarmKit stores the API's `int` fields. */
export function toInt32(integer: Integer): number {
  return Number(BigInt.asIntN(32, BigInt(integer)));
}

export function toNanoseconds(microseconds: number): api.Nanoseconds {
  const nanoseconds = microseconds * 1_000;
  return Number.isSafeInteger(nanoseconds) ? nanoseconds : BigInt(microseconds) * 1_000n;
}

export function toOptionalNanoseconds(microseconds: number | undefined): api.Nanoseconds | undefined {
  return microseconds === undefined ? undefined : toNanoseconds(microseconds);
}

/** In microseconds: longer than any run, and still exact when added to a time. */
const maxDuration = 2 ** 52;

/**
 * Truncates to microseconds. A non-zero value below 1 µs becomes ±1, so that it still fails minimum-duration
 * checks.
 */
export function fromNanoseconds(nanoseconds: api.Nanoseconds): number {
  const number = Number(nanoseconds);
  const microseconds = Math.max(-maxDuration, Math.min(maxDuration, Math.trunc(number / 1_000)));
  return microseconds === 0 ? Math.sign(number) : microseconds;
}

export function fromOptionalNanoseconds(nanoseconds: api.Nanoseconds | undefined): number | undefined {
  return nanoseconds === undefined ? undefined : fromNanoseconds(nanoseconds);
}

/** Collects the integers that the model cannot represent exactly, as the spec's `exact` field. */
export function exactOf<T>(type: Schema<T>, value: NoInfer<T>): { readonly exact?: ExactValues } {
  const found = [...inexactIntegers(type, value, [])];
  return found.length === 0 ? {} : { exact: found };
}

function* inexactIntegers(
  { type, structure }: Schema<unknown>,
  value: unknown,
  path: readonly string[],
): Generator<readonly [path: string, digits: string]> {
  if (structure.kind === 'pointer') yield* inexactIntegers(structure.element, value, path);
  else if (typeof value === 'number' || typeof value === 'bigint') {
    const isExact =
      type === 'time.Duration' ? roundTrips(value) : type === 'int' || typeof value === 'number';
    if (!isExact) yield [path.join('.'), String(value)];
  } else if (structure.kind === 'slice' && Array.isArray(value)) {
    for (const [index, item] of value.entries())
      yield* inexactIntegers(structure.element, item, [...path, String(index)]);
  } else if (structure.kind === 'struct' && typeof value === 'object' && value !== null) {
    for (const { json, schema } of structure.members()) {
      const member: unknown = Reflect.get(value, json);
      // Absent, zero and empty values are always exact.
      if (member) yield* inexactIntegers(schema, member, [...path, json]);
    }
  }
}

function roundTrips(nanoseconds: api.Nanoseconds): boolean {
  return toNanoseconds(fromNanoseconds(nanoseconds)) === nanoseconds;
}

/**
 * Restores the exact integers in place.
 * @param converted an API value freshly converted from the model
 */
export function withExact<T extends object>(converted: T, exact: ExactValues = []): T {
  for (const [path, digits] of exact) {
    const keys = path.split('.');
    const last = keys.pop() ?? '';
    const holder = keys.reduce<unknown>(
      (at, key) => (isObject(at) ? Reflect.get(at, key) : undefined),
      converted,
    );
    if (isObject(holder)) Reflect.set(holder, last, integerOf(BigInt(digits)));
  }
  return converted;
}
