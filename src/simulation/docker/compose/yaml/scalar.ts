// Resolves a plain YAML scalar as Go's decoder does: to null, a boolean, a number, a timestamp or a string.
// This is the YAML 1.2 core schema plus parts of 1.1 (leading-zero octal, underscores in numbers, dates);
// `yes` and `no` are strings.

import { parseInteger } from '../../../model/encoding/integer.ts';
import { daysInMonth } from '../../../text/civil-date.ts';
import type { Float, Integer, Value } from '../value.ts';

const keywords: ReadonlyMap<string, Value> = new Map<string, Value>([
  ...['true', 'True', 'TRUE'].map((word) => [word, true] as const),
  ...['false', 'False', 'FALSE'].map((word) => [word, false] as const),
  ...['', '~', 'null', 'Null', 'NULL'].map((word) => [word, null] as const),
  ...['.nan', '.NaN', '.NAN'].map((word) => [word, float(Number.NaN)] as const),
  ...['.inf', '.Inf', '.INF'].map((word) => [word, float(Number.POSITIVE_INFINITY)] as const),
  ...['+.inf', '+.Inf', '+.INF'].map((word) => [word, float(Number.POSITIVE_INFINITY)] as const),
  ...['-.inf', '-.Inf', '-.INF'].map((word) => [word, float(Number.NEGATIVE_INFINITY)] as const),
]);

const minInteger = -(2n ** 63n);
const maxInteger = 2n ** 64n - 1n;

export function resolveScalar(text: string): Value {
  const word = keywords.get(text);
  if (word !== undefined) return word;
  if (!/^[-+.0-9]/.test(text)) return text;
  if (text.startsWith('.')) return /^\.[0-9]+(?:[eE][-+]?[0-9]+)?$/.test(text) ? float(Number(text)) : text;
  const instant = readInstant(text);
  if (instant !== undefined) return { kind: 'instant', text: instant };
  const plain = text.replaceAll('_', '');
  const number = readInteger(plain);
  if (number !== undefined) return number;
  if (/^[-+]?(?:\.[0-9]+|[0-9]+(?:\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?$/.test(plain)) {
    const value = Number(plain);
    // Go does not resolve an out-of-range float, so it stays a string.
    return Number.isFinite(value) ? float(value) : text;
  }
  return text;
}

/** Whether a string would be read back as another type, by this reader or by a YAML 1.1 one. */
export function needsQuotes(text: string): boolean {
  return (
    typeof resolveScalar(text) !== 'string' ||
    /^(?:y|Y|yes|Yes|YES|on|On|ON|n|N|no|No|NO|off|Off|OFF)$/.test(text) ||
    /^[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])+(?:\.[0-9_]*)?$/.test(text)
  );
}

function float(value: number): Float {
  return { kind: 'float', value };
}

function readInteger(text: string): Integer | undefined {
  const value = parseInteger(text);
  if (value === undefined) return undefined;
  return value < minInteger || value > maxInteger ? undefined : { kind: 'integer', digits: String(value) };
}

/** Normalizes a YAML date or timestamp to RFC 3339; undefined if the text is neither. */
function readInstant(text: string): string | undefined {
  const match =
    /^([0-9]{4})-([0-9]{1,2})-([0-9]{1,2})(?:(?:([Tt])| )([0-9]{1,2}):([0-9]{1,2}):([0-9]{1,2})(?:\.([0-9]+))?(Z|[-+][0-9]{2}:[0-9]{2})?)?$/.exec(
      text,
    );
  if (match === null) return undefined;
  const [, year = '', month = '', day = '', letter, hour = '0', minute = '0', second = '0'] = match;
  const [fraction = '', zone] = match.slice(8);
  // A `T` separator requires a time zone; a space separator forbids one.
  if (match[5] !== undefined && (letter === undefined) !== (zone === undefined)) return undefined;
  if (Number(month) < 1 || Number(month) > 12) return undefined;
  if (Number(day) < 1 || Number(day) > daysInMonth(Number(year), Number(month))) return undefined;
  if (Number(hour) > 23 || Number(minute) > 59 || Number(second) > 59) return undefined;
  const pad = (part: string) => part.padStart(2, '0');
  const nanoseconds = fraction.slice(0, 9).replace(/0+$/, '');
  const offset = zone === undefined || zone === '+00:00' || zone === '-00:00' ? 'Z' : zone;
  return (
    `${year}-${pad(month)}-${pad(day)}T${pad(hour)}:${pad(minute)}:${pad(second)}` +
    `${nanoseconds === '' ? '' : `.${nanoseconds}`}${offset}`
  );
}
