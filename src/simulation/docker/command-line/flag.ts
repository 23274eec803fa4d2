// Flag definitions: name, value type and help text. A value is validated during parsing but stored as a
// string, and commands convert it when they read it.

import { parseBool } from '../../engine/encoding/query.ts';
import { parseDuration } from '../../model/duration.ts';
import { type Integer, integerOf } from '../../model/encoding/integer.ts';
import { quote } from '../../model/encoding/quote.ts';
import { ParseFailure } from '../../model/failure.ts';
import type { DockerHost } from '../process.ts';
import { readCsvFields } from './csv.ts';

export interface FlagType {
  /** The type name shown in help; empty for boolean flags. */
  readonly name: string;
  /** The value used if none is given (pflag's NoOptDefVal). Such a flag takes a value only with `=`. */
  readonly noOptDefault?: string;
  /** Defaults are quoted in help. */
  readonly quoted?: true;
  /**
   * Validates a value.
   * @throws ParseFailure, or FileError for values that name a file
   */
  readonly check: (text: string, host: DockerHost) => void;
}

export interface Flag {
  readonly name: string;
  readonly shorthand?: string;
  readonly kind: FlagType;
  /** The help text, with docker's own line breaks. It is wrapped when printed. */
  readonly usage: string;
  /** The default value, shown in help. If absent, the default is the empty string. */
  readonly defaultValue?: string;
  /** Not in help. */
  readonly hidden?: true;
  /** Printed when the flag is used: `Flag --x has been deprecated, <this>`. */
  readonly deprecated?: string;
  /** The minimum API version. */
  readonly version?: string;
  /** Listed in help only if the engine is in a swarm (`active`) or is a manager (`manager`). */
  readonly swarm?: 'active' | 'manager';
  /** Shown by daemons with experimental features only. */
  readonly experimental?: true;
  /** Only for daemons on this operating system. */
  readonly osType?: 'windows';
}

function acceptAny(): void {}

/** Accepts any string. `name` is the type name shown in help. */
export function text(name: string): FlagType {
  return { name, check: acceptAny };
}

export const string: FlagType = { name: 'string', quoted: true, check: acceptAny };
export const strings: FlagType = { name: 'strings', check: readCsvFields };
export const list: FlagType = text('list');

/** `key=value` or a bare key. Repeat the flag for more pairs. */
export const map: FlagType = text('map');

/** Like `map`, but a key must not be empty or contain whitespace. */
export const labels: FlagType = {
  name: 'list',
  check: (text) => {
    const key = (text.split('=')[0] ?? '').replace(/^[ \t]+/, '');
    if (key === '') throw new ParseFailure(`invalid label '${text}': empty name`);
    if (/[ \t]/.test(key)) throw new ParseFailure(`label '${key}' contains whitespaces`);
  },
};

/** pflag's map type: `key=value` pairs, comma-separated or from a repeated flag. */
export const stringToString: FlagType = {
  name: 'stringToString',
  check: (given) => {
    const bad = given.split(',').find((pair) => !pair.includes('='));
    if (bad !== undefined) throw new ParseFailure(`${bad} must be formatted as key=value`);
  },
};

export const bool: FlagType = {
  name: '',
  noOptDefault: 'true',
  check: (given) => {
    if (parseBool(given) === undefined) {
      throw new ParseFailure(`strconv.ParseBool: parsing ${quote(given)}: invalid syntax`);
    }
  },
};

export const duration: FlagType = { name: 'duration', check: parseDuration };

export const int: FlagType = {
  name: 'int',
  check: (given) => readInteger(given, 'ParseInt', -(2n ** 63n), 2n ** 63n),
};
export const uint: FlagType = unsigned('uint', 64n);
export const uint16: FlagType = unsigned('uint16', 16n);
export const uint32: FlagType = unsigned('uint32', 32n);

function unsigned(name: string, bits: bigint): FlagType {
  return { name, check: (given) => readInteger(given, 'ParseUint', 0n, 2n ** bits) };
}

/** `name=value`. The name is lower-cased, and an empty string means no filter. */
export const filter: FlagType = {
  name: 'filter',
  check: (given) => {
    if (given !== '' && !given.includes('=')) {
      throw new ParseFailure('bad format of filter (expected name=value)');
    }
  },
};

/**
 * Parses an integer as Go does with base 0: decimal, `0x`, `0o`, `0b`, a leading zero for octal, `_` between
 * digits.
 * @param min inclusive lower bound
 * @param limit exclusive upper bound
 * @throws ParseFailure with Go's message
 */
export function readInteger(
  given: string,
  reader: 'ParseInt' | 'ParseUint',
  min: bigint,
  limit: bigint,
): Integer {
  const fail = (reason: string): ParseFailure =>
    new ParseFailure(`strconv.${reader}: parsing ${quote(given)}: ${reason}`);
  const signed = reader === 'ParseInt' && /^[+-]/.test(given);
  const digits = signed ? given.slice(1) : given;
  const valid =
    /^(?:0|[1-9](?:_?[0-9])*|0(?:_?[0-7])+|0o(?:_?[0-7])+|0x(?:_?[0-9a-f])+|0b(?:_?[01])+)$/i.test(digits);
  if (!valid) throw fail('invalid syntax');
  const plain = digits.replaceAll('_', '').replace(/^0(?=[0-7])/, '0o');
  const size = BigInt(plain);
  const value = signed && given.startsWith('-') ? -size : size;
  if (value < min || value >= limit) throw fail('value out of range');
  return integerOf(value);
}
