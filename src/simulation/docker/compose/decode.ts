// Decodes a schema-valid part of a compose file according to its shape. Zero and empty values are dropped
// unless the shape keeps them.

import { parseNanoseconds } from '../../model/duration.ts';
import { parseBytes } from '../../model/encoding/size.ts';
import { ParseFailure } from '../../model/failure.ts';
import { CommandFailure } from '../failure.ts';
import { parseRatio } from '../service/numbers.ts';
import { type Expanded, expand } from './expand.ts';
import { type Field, type FieldType, isZero, type Shape } from './shape.ts';
import {
  type Float,
  goType,
  type Integer,
  integer,
  isMapping,
  isNumber,
  isSequence,
  type Mapping,
  printValue,
  type Value,
} from './value.ts';

/** The errors collected so far, and the callback for warnings. */
interface DecodeContext {
  readonly problems: string[];
  readonly warn: (message: string) => void;
}

/** @throws CommandFailure listing every decoding error */
export function decode(shape: Shape, source: Value, path: string, warn: (message: string) => void): Mapping {
  const problems: string[] = [];
  const part = decodeValue({ kind: 'part', shape }, source, path, { problems, warn });
  if (problems.length === 0 && isMapping(part)) return part;
  throw new CommandFailure(`decoding failed due to the following error(s):\n\n${problems.join('\n')}`);
}

function decodePart(shape: Shape, source: Mapping, path: string, context: DecodeContext): Mapping {
  const part = new Map<string, Value>();
  for (const field of shape) {
    const given = source.get(field.key);
    if (given === undefined || given === null) continue;
    const fieldPath = path === '' ? field.name : `${path}.${field.name}`;
    const value = decodeField(field, given, fieldPath, context);
    if (value !== undefined && (field.keepZero || !isZero(value))) part.set(field.key, value);
  }
  return part;
}

function decodeField(
  field: Field,
  given: Value,
  fieldPath: string,
  context: DecodeContext,
): Value | undefined {
  let expanded: Expanded = { value: given };
  if (field.expand !== undefined) expanded = expand(field.expand, given, context.warn);
  if ('problem' in expanded) {
    context.problems.push(`error decoding '${fieldPath}${expanded.at ?? ''}': ${expanded.problem}`);
    return undefined;
  }
  return decodeValue(field.fieldType, expanded.value, fieldPath, context);
}

function decodeValue(
  fieldType: FieldType,
  value: Value,
  fieldPath: string,
  context: DecodeContext,
): Value | undefined {
  switch (fieldType.kind) {
    case 'text':
      if (value === null || typeof value === 'string') return value;
      context.problems.push(
        `'${fieldPath}' expected type 'string', got unconvertible type '${goType(value)}', value: '${printValue(value)}'`,
      );
      return undefined;
    case 'boolean':
      return value;
    case 'integer':
      return toInteger(value);
    case 'float':
      return isNumber(value) ? decodeRatio(value) : undefined;
    case 'count':
    case 'short count':
      return decodeCount(value, fieldPath, fieldType.kind === 'count' ? 64 : 32, context);
    case 'duration':
      return typeof value === 'string' ? integer(parseNanoseconds(value)) : undefined;
    case 'size':
      return decodeSize(value, fieldPath, context);
    case 'list':
      if (value === null) return undefined;
      if (!isSequence(value)) {
        const got = isMapping(value) ? 'map' : goType(value);
        context.problems.push(`'${fieldPath}': source data must be an array or slice, got ${got}`);
        return undefined;
      }
      return value.flatMap((item, index) => {
        const decoded = decodeValue(fieldType.items, item, `${fieldPath}[${index}]`, context);
        return decoded === undefined ? [] : [decoded];
      });
    case 'map':
      if (!isMapping(value)) return undefined;
      return new Map(
        [...value].flatMap(([key, item]) => {
          if (item === null) return [[key, null] as const];
          const decoded = decodeValue(fieldType.values, item, `${fieldPath}[${key}]`, context);
          return decoded === undefined ? [] : [[key, decoded] as const];
        }),
      );
    case 'part':
      if (value === null) return new Map();
      if (isMapping(value)) return decodePart(fieldType.shape, value, fieldPath, context);
      context.problems.push(
        `'${fieldPath}' expected a map, got '${isSequence(value) ? 'slice' : goType(value)}'`,
      );
      return undefined;
  }
}

function decodeCount(
  value: Value,
  fieldPath: string,
  bits: number,
  context: DecodeContext,
): Value | undefined {
  const whole = toInteger(value);
  if (whole === undefined) return undefined;
  if (whole.digits.startsWith('-')) {
    context.problems.push(`cannot parse '${fieldPath}', ${printValue(value)} overflows uint`);
    return undefined;
  }
  return { kind: 'integer', digits: String(BigInt.asUintN(bits, BigInt(whole.digits))) };
}

/** Truncates a float. One too large for int64 becomes 2^63, the value with only the sign bit set. */
function toInteger(value: Value): Integer | undefined {
  if (!isNumber(value)) return undefined;
  if (value.kind === 'integer') return value;
  const whole = BigInt(Math.trunc(value.value));
  return { kind: 'integer', digits: String(whole < 2n ** 63n ? whole : 2n ** 63n) };
}

/** Rounds to a float32, in its shortest decimal form. */
function decodeRatio(number: Integer | Float): Value {
  const value = number.kind === 'integer' ? Number(number.digits) : number.value;
  return { kind: 'float', value: Number.isFinite(value) ? parseRatio(String(value)) : value };
}

function decodeSize(value: Value, fieldPath: string, context: DecodeContext): Value | undefined {
  if (typeof value !== 'string') return toInteger(value);
  try {
    return integer(parseBytes(value));
  } catch (error) {
    if (!(error instanceof ParseFailure)) throw error;
    context.problems.push(`error decoding '${fieldPath}': ${error.message}`);
    return undefined;
  }
}
