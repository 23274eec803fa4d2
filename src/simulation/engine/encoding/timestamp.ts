// Converts the timestamps that users write in `--since` or the `until` filter to the API's format, seconds
// since 1970.

import { parseDuration, second } from '../../model/duration.ts';
import { quote } from '../../model/encoding/quote.ts';
import { attempt, ParseFailure } from '../../model/failure.ts';
import { parseInstant } from './time.ts';

/**
 * Parses a duration before now (`42m`), a full or partial date (`2013-01-02T13:23:37Z`; UTC by default), or
 * seconds since 1970.
 * @param now microseconds since 1970
 * @returns seconds since 1970, with nine decimals for a date
 * @throws ParseFailure with Go's message
 */
export function readTimestamp(text: string, now: number): string {
  // A bare 0 is the first second of 1970.
  const age = text === '0' ? undefined : attempt(ParseFailure, () => parseDuration(text));
  if (age !== undefined) return String(Math.floor((now - age) / second));
  try {
    return readDate(text, layoutOf(text));
  } catch (error) {
    if (!(error instanceof ParseFailure)) throw error;
    // A value with a dash was intended as a date.
    if (text.includes('-')) throw new ParseFailure(`parsing time ${quote(text)}${error.message}`);
  }
  if (/^\+?[0-9]+(?:\.\+?[0-9]+)?$/.test(text)) return text;
  throw new ParseFailure(`failed to parse value as time or duration: ${quote(text)}`);
}

/** The Go time layout that docker infers from a string's punctuation. */
function layoutOf(text: string): string {
  const hasZone = /[zZ+]/.test(text) || text.split('-').length === 4;
  const zone = hasZone ? 'Z07:00' : '';
  if (text.includes('.')) return `2006-01-02T15:04:05.999999999${zone}`;
  if (!text.includes('T')) return `2006-01-02${zone}`;
  const colons = text.split(':').length - 1 - (hasZone && !/[zZ]/.test(text) ? 1 : 0);
  return `2006-01-02T15${colons <= 0 ? '' : colons === 1 ? ':04' : ':04:05'}${zone}`;
}

/** The patterns of layout elements; any other character in a layout is literal. */
const parts: ReadonlyMap<string, RegExp> = new Map([
  ['2006', /^[0-9]{4}/],
  ['01', /^[0-9]{2}/],
  ['02', /^[0-9]{2}/],
  ['15', /^[0-9]{1,2}/],
  ['04', /^[0-9]{2}/],
  // Decimals may follow whether the layout has them or not.
  ['05', /^[0-9]{2}(?:[.,][0-9]+)?/],
  ['.999999999', /^/],
  ['Z07:00', /^(?:Z|[+-][0-9]{2}:[0-9]{2})/],
]);

type Range = readonly [noun: string, min: number, max: number];

/** The valid ranges of layout elements. Days are checked later, together with the month. */
const ranges: ReadonlyMap<string, Range> = new Map([
  ['01', ['month', 1, 12]],
  ['15', ['hour', 0, 23]],
  ['04', ['minute', 0, 59]],
  ['05', ['second', 0, 59]],
]);

/**
 * Parses a date as Go's time.Parse does.
 * @returns seconds since 1970 with nine decimals
 * @throws ParseFailure with the part of Go's message that follows `parsing time "2026-13-01"`
 */
function readDate(text: string, layout: string): string {
  const found = new Map<string, string>();
  let rest = text;
  for (const [name] of layout.matchAll(/2006|01|02|15|04|05|\.9+|Z07:00|./g)) {
    const pattern = parts.get(name);
    const part = pattern === undefined ? (rest.startsWith(name) ? name : undefined) : pattern.exec(rest)?.[0];
    if (part === undefined) {
      throw new ParseFailure(` as ${quote(layout)}: cannot parse ${quote(rest)} as ${quote(name)}`);
    }
    const range = ranges.get(name);
    if (range !== undefined) checkRange(Number.parseInt(part, 10), range);
    found.set(name, part);
    rest = rest.slice(part.length);
  }
  if (rest !== '') throw new ParseFailure(`: extra text: ${quote(rest)}`);
  const field = (name: string, fallback: string): string => found.get(name) ?? fallback;
  const [seconds = '', decimals = ''] = field('05', '00').split(/[.,]/);
  const date = `${field('2006', '')}-${field('01', '')}-${field('02', '')}`;
  const time = `${field('15', '00').padStart(2, '0')}:${field('04', '00')}:${seconds}${field('Z07:00', 'Z')}`;
  const instant = parseInstant(`${date}T${time}`);
  if (instant === undefined) throw new ParseFailure(': day out of range');
  return `${instant / second}.${decimals.slice(0, 9).padEnd(9, '0')}`;
}

function checkRange(value: number, [noun, min, max]: Range): void {
  if (value < min || value > max) throw new ParseFailure(`: ${noun} out of range`);
}
