// Integers between the API, which has 64 bits and nanoseconds, and the model, which counts with numbers and microseconds. What a spec has beyond those is
// kept beside it with its digits, so that it comes back as it was sent.

import { type Integer, integerOf } from '../../model/integer.ts';
import type { Exact } from '../../model/spec.ts';
import type { Schema } from '../api/schema.ts';
import type * as api from '../api.ts';

/** The largest number stands for all that are beyond it. */
export function numberOf(integer: Integer): number {
  if (typeof integer === 'number') return integer;
  return integer < 0n ? Number.MIN_SAFE_INTEGER : Number.MAX_SAFE_INTEGER;
}

/** SwarmKit keeps what is an `int` in the API in 32 bits. */
export function shortOf(integer: Integer): number {
  return Number(BigInt.asIntN(32, BigInt(integer)));
}

export function toNanoseconds(microseconds: number): api.Nanoseconds {
  const nanoseconds = microseconds * 1_000;
  return Number.isSafeInteger(nanoseconds) ? nanoseconds : BigInt(microseconds) * 1_000n;
}

export function toOptionalNanoseconds(microseconds: number | undefined): api.Nanoseconds | undefined {
  return microseconds === undefined ? undefined : toNanoseconds(microseconds);
}

/** Longer than anything lasts, and still exact when it is added to a moment. */
const longest = 2 ** 52;

/** Cut to microseconds; but what is less than one and not zero stays so, for there are checks that it must fail. */
export function fromNanoseconds(nanoseconds: api.Nanoseconds): number {
  const number = Number(nanoseconds);
  const microseconds = Math.max(-longest, Math.min(longest, Math.trunc(number / 1_000)));
  return microseconds === 0 ? Math.sign(number) : microseconds;
}

export function fromOptionalNanoseconds(nanoseconds: api.Nanoseconds | undefined): number | undefined {
  return nanoseconds === undefined ? undefined : fromNanoseconds(nanoseconds);
}

/** The integers of a value that the model does not hold exactly, as the member of its spec that keeps them. */
export function exactOf<T>(type: Schema<T>, value: NoInfer<T>): { readonly exact?: Exact } {
  const found = [...beyondModel(type, value, [])];
  return found.length === 0 ? {} : { exact: found };
}

function* beyondModel(
  { type, form }: Schema<unknown>,
  value: unknown,
  path: readonly string[],
): Generator<readonly [path: string, digits: string]> {
  if (form.kind === 'pointer') yield* beyondModel(form.element, value, path);
  else if (typeof value === 'number' || typeof value === 'bigint') {
    const isKept = type === 'time.Duration' ? isWhole(value) : type === 'int' || typeof value === 'number';
    if (!isKept) yield [path.join('.'), String(value)];
  } else if (form.kind === 'slice' && Array.isArray(value)) {
    for (const [index, item] of value.entries())
      yield* beyondModel(form.element, item, [...path, String(index)]);
  } else if (form.kind === 'struct' && typeof value === 'object' && value !== null) {
    for (const { json, schema } of form.members()) {
      const member: unknown = Reflect.get(value, json);
      // What is absent, zero or empty is kept exactly.
      if (member) yield* beyondModel(schema, member, [...path, json]);
    }
  }
}

function isWhole(nanoseconds: api.Nanoseconds): boolean {
  return toNanoseconds(fromNanoseconds(nanoseconds)) === nanoseconds;
}

/** @param made a value of the API, made anew from the model; it is given the integers that the model does not hold */
export function withExact<T extends object>(made: T, exact: Exact = []): T {
  for (const [path, digits] of exact) {
    const keys = path.split('.');
    const last = keys.pop() ?? '';
    const holder = keys.reduce<unknown>((at, key) => (isObject(at) ? Reflect.get(at, key) : undefined), made);
    if (isObject(holder)) Reflect.set(holder, last, integerOf(BigInt(digits)));
  }
  return made;
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
