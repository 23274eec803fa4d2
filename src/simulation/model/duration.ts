// Durations in Go's notation: `1m30s`, `500ms`, `1h0m0s`. The API uses nanoseconds; the simulation uses
// microseconds and truncates the remainder.

import { assert } from '../sim/assert.ts';
import { type Integer, integerOf } from './encoding/integer.ts';
import { quote } from './encoding/quote.ts';
import { ParseFailure } from './failure.ts';

export const millisecond = 1_000;
export const second = 1_000_000;
export const minute = 60 * second;
export const hour = 60 * minute;

/** Nanoseconds per unit. Both ways to write the micro sign are legal. */
const unitNanoseconds: ReadonlyMap<string, number> = new Map([
  ['ns', 1],
  ['us', 1_000],
  ['\u00b5s', 1_000],
  ['\u03bcs', 1_000],
  ['ms', 1_000_000],
  ['s', 1_000_000_000],
  ['m', 60_000_000_000],
  ['h', 3_600_000_000_000],
]);

/** The first count of nanoseconds that is too large. */
const limit = 2n ** 63n;

/**
 * Reads a Go duration: an optional sign, then decimal numbers each with a unit (`1h30m`, `1.5s`, `-1s`), or a
 * bare `0`.
 * @returns nanoseconds
 * @throws ParseFailure with the text docker prints: `time: invalid duration "x"`,
 *   `time: missing unit in duration "5"`, `time: unknown unit "x" in duration "5x"`
 */
export function parseNanoseconds(text: string): Integer {
  const negative = text.startsWith('-');
  let rest = negative || text.startsWith('+') ? text.slice(1) : text;
  if (rest === '0') return 0;
  if (rest === '') throw invalid(text);
  let total = 0n;
  while (rest !== '') {
    const [number = '', whole = '', fraction = ''] = /^([0-9]*)(?:\.([0-9]*))?/.exec(rest) ?? [];
    if (whole === '' && fraction === '') throw invalid(text);
    rest = rest.slice(number.length);
    const [unit = ''] = /^[^0-9.]*/.exec(rest) ?? [];
    if (unit === '') throw new ParseFailure(`time: missing unit in duration ${quote(text)}`);
    const scale = unitNanoseconds.get(unit);
    if (scale === undefined) {
      throw new ParseFailure(`time: unknown unit ${quote(unit)} in duration ${quote(text)}`);
    }
    rest = rest.slice(unit.length);
    total += BigInt(whole) * BigInt(scale) + BigInt(fractionNanoseconds(scale, fraction));
    if (total > limit) throw invalid(text);
  }
  if (!negative && total === limit) throw invalid(text);
  return integerOf(negative ? -total : total);
}

/**
 * Nanoseconds of a fractional part. Like Go, uses only the digits that fit into 63 bits and multiplies them
 * as floats.
 */
function fractionNanoseconds(scale: number, fraction: string): number {
  const digits = fraction.slice(0, 18);
  return Math.floor(Number(digits) * (scale / 10 ** digits.length));
}

/**
 * Like `parseNanoseconds`, but returns integer microseconds.
 * @throws ParseFailure
 */
export function parseDuration(text: string): number {
  return Number(BigInt(parseNanoseconds(text)) / 1_000n);
}

/** Writes nanoseconds in Go's notation: `0s`, `15ns`, `1.5ms`, `1m30s`, `2160h0m0s`. */
export function formatNanoseconds(duration: Integer): string {
  const nanoseconds = BigInt(duration);
  if (nanoseconds === 0n) return '0s';
  const sign = nanoseconds < 0n ? '-' : '';
  const size = nanoseconds < 0n ? -nanoseconds : nanoseconds;
  if (size < 1_000n) return `${sign}${size}ns`;
  if (size < 1_000_000n) return `${sign}${decimal(size, 3)}\u00b5s`;
  if (size < 1_000_000_000n) return `${sign}${decimal(size, 6)}ms`;
  const minutes = size / 60_000_000_000n;
  const seconds = decimal(size % 60_000_000_000n, 9);
  if (minutes >= 60n) return `${sign}${minutes / 60n}h${minutes % 60n}m${seconds}s`;
  return minutes > 0n ? `${sign}${minutes}m${seconds}s` : `${sign}${seconds}s`;
}

/** Like `formatNanoseconds`, for integer microseconds. */
export function formatDuration(duration: number): string {
  assert(Number.isSafeInteger(duration), 'a duration is an integer count of microseconds');
  return formatNanoseconds(BigInt(duration) * 1_000n);
}

/**
 * A human-readable duration, as docker shows ages: `2 minutes`, `About an hour`, `3 weeks`.
 * @param microseconds negative values count as 0
 */
export function humanDuration(microseconds: number): string {
  const seconds = Math.trunc(microseconds / second);
  if (seconds < 1) return 'Less than a second';
  if (seconds === 1) return '1 second';
  if (seconds < 60) return `${seconds} seconds`;
  const minutes = Math.trunc(microseconds / minute);
  if (minutes === 1) return 'About a minute';
  if (minutes < 60) return `${minutes} minutes`;
  const hours = Math.floor((microseconds + hour / 2) / hour);
  if (hours === 1) return 'About an hour';
  if (hours < 48) return `${hours} hours`;
  if (hours < 24 * 7 * 2) return `${Math.floor(hours / 24)} days`;
  if (hours < 24 * 30 * 2) return `${Math.floor(hours / 24 / 7)} weeks`;
  if (hours < 24 * 365 * 2) return `${Math.floor(hours / 24 / 30)} months`;
  return `${Math.floor(Math.trunc(microseconds / hour) / 24 / 365)} years`;
}

/** A count with its last digits as decimals, without trailing zeros. */
function decimal(count: bigint, decimals: number): string {
  const digits = String(count).padStart(decimals + 1, '0');
  const fraction = digits.slice(-decimals).replace(/0+$/, '');
  const whole = digits.slice(0, -decimals);
  return fraction === '' ? whole : `${whole}.${fraction}`;
}

function invalid(text: string): ParseFailure {
  return new ParseFailure(`time: invalid duration ${quote(text)}`);
}
