// Formats and parses API timestamps: RFC 3339 as Go prints it, and the Unix times that clients send. An
// instant is an integer count of microseconds since 1970, UTC.

import { assert } from '../../sim/assert.ts';
import { fieldsOf } from '../../text/calendar.ts';
import { daysFromCivil, daysInMonth } from '../../text/civil-date.ts';

/** Formats an instant as Go's RFC3339Nano, without trailing zeros: `2026-01-05T10:00:00.1Z`. */
export function formatInstant(microseconds: number): string {
  return formatInstantPadded(microseconds).replace(/\.?0+Z$/, 'Z');
}

/** Formats an instant with all nine decimals, as in log timestamps. */
export function formatInstantPadded(microseconds: number): string {
  assert(Number.isSafeInteger(microseconds), 'an instant is an integer count of microseconds');
  const [year, month, day, hours, minutes, seconds] = fieldsOf(microseconds);
  const date = `${digits(year, 4)}-${digits(month, 2)}-${digits(day, 2)}`;
  const time = `${digits(hours, 2)}:${digits(minutes, 2)}:${digits(seconds, 2)}`;
  const fraction = microseconds - Math.floor(microseconds / 1_000_000) * 1_000_000;
  return `${date}T${time}.${digits(fraction, 6)}000Z`;
}

const instantPattern =
  /^(\d{4})-(\d{2})-(\d{2})[Tt](\d{2}):(\d{2}):(\d{2})(?:\.(\d+))?(?:[Zz]|([+-])(\d{2}):(\d{2}))$/;

/** Parses RFC 3339, truncated to microseconds; undefined if invalid. */
export function parseInstant(text: string): number | undefined {
  const match = instantPattern.exec(text);
  if (match === null) return undefined;
  const [year = 0, month = 0, day = 0, hours = 0, minutes = 0, seconds = 0] = match.slice(1, 7).map(Number);
  const [fraction = '', sign = '+', offsetHours = '0', offsetMinutes = '0'] = match.slice(7);
  if (month < 1 || month > 12 || day < 1 || day > daysInMonth(year, month)) return undefined;
  if (hours > 23 || minutes > 59 || seconds > 59) return undefined;
  const offset = (Number(offsetHours) * 60 + Number(offsetMinutes)) * (sign === '-' ? -1 : 1);
  const whole = (daysFromCivil(year, month, day) * 24 + hours) * 3_600 + (minutes - offset) * 60 + seconds;
  return whole * 1_000_000 + Number(fraction.slice(0, 6).padEnd(6, '0'));
}

/** Parses a Unix time such as `1795424242` or `1795424242.000000123` to an instant; undefined if invalid. */
export function parseUnixTime(text: string): number | undefined {
  const match = /^(-?\d{1,10})(?:\.(\d{1,9}))?$/.exec(text);
  if (match === null) return undefined;
  const [, seconds = '', fraction = ''] = match;
  return Number(seconds) * 1_000_000 + Number(fraction.slice(0, 6).padEnd(6, '0'));
}

/** Go's zero `time.Time`. */
export const zeroInstant = '0001-01-01T00:00:00Z';

function digits(value: number, length: number): string {
  return String(value).padStart(length, '0');
}
