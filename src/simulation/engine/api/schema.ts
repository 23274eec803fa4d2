// Schemas that describe Go's types. Each schema provides a TypeScript type (`TypeOf`), a request decoder with
// Go's errors (`decode`), and the view that docker's `--format` templates use (`docker/template/typed.ts`).

import { type Integer, integerOf } from '../../model/encoding/integer.ts';
import { ParseFailure } from '../../model/failure.ts';
import { assert } from '../../sim/assert.ts';
import type { NumberText, Parsed } from '../encoding/parse.ts';

export interface Schema<T, Nil extends boolean = boolean> {
  /** The Go type name. */
  readonly type: string;
  readonly structure: SchemaStructure;
  /** Whether the type can be nil (null in JSON): pointers, slices and maps. */
  readonly nil: Nil;
  /** The zero value, used for null list items and for requests without a body. */
  readonly zero: () => T;
  readonly read: (value: Parsed, place: DecodeLocation) => T;
}

/** The structure of a type. */
type SchemaStructure =
  | { readonly kind: 'text' | 'bool' | 'integer' | 'float' | 'bytes' | 'instant' | 'any' }
  | { readonly kind: 'pointer' | 'slice' | 'map'; readonly element: Schema<unknown> }
  | {
      readonly kind: 'struct';
      readonly fields: () => readonly NamedField[];
      /** The JSON fields, with embedded structs flattened. */
      readonly members: () => readonly Member[];
    };

/**
 * When a field is encoded: `always`, or only if `filled` (Go's `omitempty`). The fields of an `embedded`
 * struct are promoted to the enclosing struct.
 */
type Presence = 'always' | 'filled' | 'embedded';

export interface Field<S extends Schema<unknown>, W extends Presence> {
  readonly schema: S;
  readonly presence: W;
  /** The Go field name, if it differs from the JSON name. */
  readonly name: string | undefined;
}

export interface NamedField extends Field<Schema<unknown>, Presence> {
  readonly name: string;
  readonly json: string;
}

/** A JSON field. `path` includes the embedded structs that contain it. */
interface Member extends NamedField {
  readonly path: string;
}

/** Fields by JSON name, in Go's order. A bare schema is a field that is always encoded. */
type Fields = Readonly<Record<string, Schema<unknown> | Field<Schema<unknown>, Presence>>>;

/** The location of a value, for error messages. */
interface DecodeLocation {
  /** The enclosing struct; empty at the top level. */
  readonly struct: string;
  /** The dotted field path from the top level. */
  readonly path: string;
}

export type TypeOf<S> = S extends Schema<infer T> ? T : never;

type SchemaOf<F> = F extends Field<infer S, Presence> ? S : F;
type PresenceOf<F> = F extends Field<Schema<unknown>, infer W> ? W : 'always';
type OrNull<S> = S extends Schema<infer T, infer Nil> ? (Nil extends true ? T | null : T) : never;
type UnionToIntersection<U> = (U extends unknown ? (each: U) => void : never) extends (all: infer A) => void
  ? A
  : never;
type Embedded<F> = {
  [K in keyof F]: PresenceOf<F[K]> extends 'embedded' ? TypeOf<SchemaOf<F[K]>> : never;
}[keyof F];

/** Flattened to one object type, so that editors and compiler messages show its fields. */
type Struct<F> = {
  readonly [K in keyof F as PresenceOf<F[K]> extends 'always' ? K : never]: OrNull<SchemaOf<F[K]>>;
} & {
  readonly [K in keyof F as PresenceOf<F[K]> extends 'filled' ? K : never]?:
    | TypeOf<SchemaOf<F[K]>>
    | undefined;
} & ([Embedded<F>] extends [never] ? unknown : UnionToIntersection<Embedded<F>>) extends infer S
  ? { [K in keyof S]: S[K] }
  : never;

/** @throws ParseFailure `json: cannot unmarshal ...` */
export function decode<T>(value: Parsed, schema: Schema<T>): T {
  return value === null ? schema.zero() : schema.read(value, { struct: '', path: '' });
}

function mismatch(value: string, type: string, { struct, path }: DecodeLocation): ParseFailure {
  const where = struct === '' ? 'value' : `struct field ${struct}.${path}`;
  return new ParseFailure(`json: cannot unmarshal ${value} into Go ${where} of type ${type}`);
}

function kindOf(value: Parsed): string {
  if (typeof value === 'string') return 'string';
  if (typeof value === 'boolean') return 'bool';
  if (value === null) return 'null';
  if (isNumber(value)) return 'number';
  return isObject(value) ? 'object' : 'array';
}

function isNumber(value: Parsed): value is NumberText {
  return typeof value === 'object' && value !== null && 'number' in value;
}

function isObject(value: Parsed): value is ReadonlyMap<string, Parsed> {
  return value instanceof Map;
}

function isList(value: Parsed): value is readonly Parsed[] {
  return Array.isArray(value);
}

/** A Go type that is encoded as a string. */
export function textType(type: string, kind: 'text' | 'instant' = 'text'): Schema<string, false> {
  return {
    type,
    structure: { kind },
    nil: false,
    zero: () => '',
    read: (value, place) => {
      if (typeof value !== 'string') throw mismatch(kindOf(value), type, place);
      return value;
    },
  };
}

export const text = textType('string');
/** RFC 3339 with up to nine decimals, UTC: `2026-01-05T10:00:00.1Z`. Used only in responses. */
export const instant = textType('time.Time', 'instant');

export const bool: Schema<boolean, false> = {
  type: 'bool',
  structure: { kind: 'bool' },
  nil: false,
  zero: () => false,
  read: (value, place) => {
    if (typeof value !== 'boolean') throw mismatch(kindOf(value), 'bool', place);
    return value;
  },
};

/** Integers of up to 64 bits. */
function integerType(type: string, min: bigint, max: bigint): Schema<Integer, false> {
  // Go rejects a sign on an unsigned integer, even in -0.
  const form = min < 0n ? /^-?[0-9]+$/ : /^[0-9]+$/;
  return {
    type,
    structure: { kind: 'integer' },
    nil: false,
    zero: () => 0,
    read: (value, place) => {
      if (!isNumber(value)) throw mismatch(kindOf(value), type, place);
      const { number: digits } = value;
      const integer = form.test(digits) ? BigInt(digits) : undefined;
      if (integer === undefined || integer < min || integer > max) {
        throw mismatch(`number ${digits}`, type, place);
      }
      return integerOf(integer);
    },
  };
}

/** Unsigned 32-bit integers, which always fit a number. */
function unsignedType(type: string): Schema<number, false> {
  const integer = integerType(type, 0n, 2n ** 32n - 1n);
  return { ...integer, zero: () => 0, read: (value, place) => Number(integer.read(value, place)) };
}

const min = -(2n ** 63n);
const max = 2n ** 63n - 1n;
export const int = integerType('int', min, max);
export const int64 = integerType('int64', min, max);
export const uint64 = integerType('uint64', 0n, 2n ** 64n - 1n);
export const uint32 = unsignedType('uint32');
export const fileMode = unsignedType('fs.FileMode');
/** Nanoseconds. */
export const duration = integerType('time.Duration', min, max);

export const float32: Schema<number, false> = {
  type: 'float32',
  structure: { kind: 'float' },
  nil: false,
  zero: () => 0,
  read: (value, place) => {
    if (!isNumber(value)) throw mismatch(kindOf(value), 'float32', place);
    const number = Number(value.number);
    if (!Number.isFinite(Math.fround(number))) throw mismatch(`number ${value.number}`, 'float32', place);
    return number === 0 ? 0 : number;
  },
};

/** Base64 bytes, validated but not decoded. */
export const bytes: Schema<string, false> = {
  type: '[]uint8',
  structure: { kind: 'bytes' },
  nil: false,
  zero: () => '',
  read: (value, place) => {
    if (typeof value !== 'string') throw mismatch(kindOf(value), '[]uint8', place);
    const data = value.replace(/[\r\n]/g, '');
    const validLength = /^[A-Za-z0-9+/]*/.exec(data)?.[0].length ?? 0;
    const padding = data.slice(validLength);
    if ((padding !== '' && padding !== '=' && padding !== '==') || data.length % 4 !== 0) {
      throw new ParseFailure(`illegal base64 data at input byte ${validLength}`);
    }
    return data;
  },
};

/** Any JSON value, unchanged. */
export const any: Schema<unknown, true> = {
  type: 'interface {}',
  structure: { kind: 'any' },
  nil: true,
  zero: () => null,
  read: (value) => value,
};

export function pointer<T>(element: Schema<T>): Schema<T, true> {
  return { ...element, type: `*${element.type}`, structure: { kind: 'pointer', element }, nil: true };
}

export function slice<T>(element: Schema<T>): Schema<readonly T[], true> {
  const type = `[]${element.type}`;
  return {
    type,
    structure: { kind: 'slice', element },
    nil: true,
    zero: () => [],
    read: (value, place) => {
      if (!isList(value)) throw mismatch(kindOf(value), type, place);
      return value.map((item) => (item === null ? element.zero() : element.read(item, place)));
    },
  };
}

const texts = slice(text);

/** A list of strings, for which a request may give a single string. */
export const textOrList: Schema<readonly string[], true> = {
  ...texts,
  read: (value, place) => (typeof value === 'string' ? [value] : texts.read(value, place)),
};

/** A map with string keys. */
export function map<T>(element: Schema<T>): Schema<Readonly<Record<string, T>>, true> {
  const type = `map[string]${element.type}`;
  return {
    type,
    structure: { kind: 'map', element },
    nil: true,
    zero: () => ({}),
    read: (value, place) => {
      if (!isObject(value)) throw mismatch(kindOf(value), type, place);
      const entries = [...value].map(
        ([key, item]) => [key, item === null ? element.zero() : element.read(item, place)] as const,
      );
      return Object.fromEntries(entries);
    },
  };
}

/** A string map, such as labels or options. */
export const labels = map(text);

/** A field that is always encoded and whose Go name differs from its JSON name. */
export function named<S extends Schema<unknown>>(name: string, schema: S): Field<S, 'always'> {
  return { schema, presence: 'always', name };
}

/**
 * An `omitempty` field.
 * @param name the Go field name, if it differs from the JSON name
 */
export function optional<S extends Schema<unknown>>(schema: S, name?: string): Field<S, 'filled'> {
  return { schema, presence: 'filled', name };
}

/** An embedded struct, whose fields are promoted to the enclosing struct. */
export function embedded<S extends Schema<unknown>>(schema: S): Field<S, 'embedded'> {
  return { schema, presence: 'embedded', name: undefined };
}

/** @param type the qualified Go name: `swarm.ServiceSpec` */
export function struct<const F extends Fields>(type: string, table: F): Schema<Struct<F>, false> {
  const name = type.slice(type.lastIndexOf('.') + 1);
  const fields = once(() =>
    Object.entries(table).map(
      ([json, field]): NamedField =>
        'schema' in field
          ? { ...field, json, name: field.name ?? json }
          : { schema: field, presence: 'always', json, name: json },
    ),
  );
  const members = once(() => fields().flatMap(membersOf));
  const byName = once(() => new Map(members().map((member) => [member.json.toLowerCase(), member])));
  const zero = once(() => {
    const empty = members().map(({ json, presence, schema }): [string, unknown] => [
      json,
      presence === 'filled' ? undefined : schema.nil ? null : schema.zero(),
    ]);
    // The compiler cannot infer that this loop gives each field the type that `Struct` declares.
    return Object.fromEntries(empty) as Struct<F>;
  });
  return {
    type,
    structure: { kind: 'struct', fields, members },
    nil: false,
    zero,
    read: (value, place) => {
      if (!isObject(value)) throw mismatch(kindOf(value), type, place);
      const found: Record<string, unknown> = {};
      // Fields are read in request order, so the first mismatch is reported. Names are case-insensitive, and
      // the last duplicate wins.
      for (const [key, item] of value) {
        const member = byName().get(key.toLowerCase());
        if (member === undefined || item === null) continue;
        const path = place.path === '' ? member.path : `${place.path}.${member.path}`;
        found[member.json] = member.schema.read(item, { struct: name, path });
      }
      return { ...zero(), ...found };
    },
  };
}

/** Computes a value on first use. Most runs need only a few of the schemas. */
function once<T>(make: () => T): () => T {
  let cached: { readonly value: T } | undefined;
  return () => {
    cached ??= { value: make() };
    return cached.value;
  };
}

function membersOf(field: NamedField): readonly Member[] {
  if (field.presence !== 'embedded') return [{ ...field, path: field.json }];
  const { structure } = field.schema;
  assert(structure.kind === 'struct', 'only structs are embedded');
  return structure.members().map((member) => ({ ...member, path: `${field.json}.${member.path}` }));
}
