// The arguments of `date`, `sleep` and `timeout`.

import { dayNames, fieldsOf, instantOf, microsecondsPerSecond, monthNames } from './calendar.ts';
import { ToolFailure } from './failure.ts';
import type { Options } from './options.ts';

/** For each unit of a relative time: the calendar field that it changes, and by how much. */
const units: ReadonlyMap<string, readonly [field: number, amount: number]> = new Map([
  ['year', [0, 1]],
  ['month', [1, 1]],
  ['week', [2, 7]],
  ['day', [2, 1]],
  ['hour', [3, 1]],
  ['minute', [4, 1]],
  ['min', [4, 1]],
  ['second', [5, 1]],
  ['sec', [5, 1]],
]);

const shortMonths = monthNames.map((name) => name.slice(0, 3).toLowerCase());
const namePattern = (names: readonly string[]): string =>
  names.map((name) => `${name}|${name.slice(0, 3)}`.toLowerCase()).join('|');
const monthPattern = `(${namePattern(monthNames)})`;
const timePattern =
  /(?<![\d:])t?(\d\d?):(\d\d)(?::(\d\d)(?:[.,](\d+))?)?\s*(?:(z\b|utc\b|gmt\b)|([-+])(\d\d?):?(\d\d)?)?/;
const relativePattern = new RegExp(
  `(?:([-+]?)\\s*(\\d+)|(next|last))?\\s*\\b(${[...units.keys()].join('|')})s?\\b( ago)?`,
);

/** The instant that `date -d TEXT` means: `@SECONDS`, or a date, a time and relative items such as `5 minutes ago`. */
export function parseDate(text: string, now: number): number {
  const invalid = new ToolFailure(`invalid date '${text}'`);
  if (/^@-?\d+(?:\.\d+)?$/.test(text.trim()))
    return Math.round(Number(text.trim().slice(1)) * microsecondsPerSecond);
  let rest = text
    .toLowerCase()
    .replace(/(?<=\d)(?=t\d|[a-su-y])/g, ' ')
    .replace('yesterday', '1 day ago')
    .replace('tomorrow', '1 day');
  const take = (pattern: RegExp): readonly (string | undefined)[] | undefined => {
    const match = pattern.exec(rest);
    rest = rest.replace(pattern, ' ');
    return match?.slice(1);
  };
  const today = fieldsOf(now);
  const time = take(timePattern);
  const date =
    take(/\b(\d{4})[-/](\d\d?)[-/](\d\d?)\b/) ??
    take(/\b(\d{4})(\d\d)(\d\d)\b(?!\s*[a-z])/) ??
    namedDate(take, today[0]);
  const [hour = 0, minute = 0, second = 0, fraction = '', , sign, zoneHours = 0, zoneMinutes = 0] =
    time ?? [];
  const keepsTime = time === undefined && date === undefined && text.trim() !== '';
  const fields = [
    ...(date ?? today.slice(0, 3)),
    ...(keepsTime ? today.slice(3) : [hour, minute, second]),
  ].map(Number);
  if (fieldsOf(instantOf(fields)).join() !== fields.join()) throw invalid;
  for (let item = take(relativePattern); item !== undefined; item = take(relativePattern)) {
    const [direction, count = 1, word, unit = '', ago] = item;
    const [field, amount] = units.get(unit) ?? [0, 0];
    const isBack = (direction === '-' || word === 'last') !== (ago !== undefined);
    fields[field] = (fields[field] ?? 0) + Number(count) * amount * (isBack ? -1 : 1);
  }
  if (date !== undefined) take(new RegExp(`\\b(?:${namePattern(dayNames)})\\b,?`));
  if (sign === undefined) take(/\b(?:utc|gmt)\b/);
  if (rest.replace(/\b(?:now|today)\b/g, '').trim() !== '') throw invalid;
  const offset = (Number(zoneHours) * 60 + Number(zoneMinutes)) * (sign === '-' ? -60 : 60);
  const microseconds = keepsTime ? now % microsecondsPerSecond : Number(fraction.slice(0, 6).padEnd(6, '0'));
  return instantOf(fields) - offset * microsecondsPerSecond + microseconds;
}

/** `5 Jan 2026` or `Jan 5 2026`, as year, month and day. */
function namedDate(
  take: (pattern: RegExp) => readonly (string | undefined)[] | undefined,
  thisYear: number,
): readonly number[] | undefined {
  const [month, day] =
    take(new RegExp(`\\b(\\d\\d?)\\s+${monthPattern}\\b`))?.toReversed() ??
    take(new RegExp(`\\b${monthPattern}\\s+(\\d\\d?)\\b,?`)) ??
    [];
  if (month === undefined) return undefined;
  return [
    Number(take(/\b(\d{4})\b/)?.[0] ?? thisYear),
    shortMonths.indexOf(month.slice(0, 3)) + 1,
    Number(day),
  ];
}

const isoFormats = {
  date: '%F',
  hours: '%FT%H%:z',
  minutes: '%FT%R%:z',
  seconds: '%FT%T%:z',
  ns: '%FT%T,%N%:z',
};
const rfc3339Formats = { date: '%F', seconds: '%F %T%:z', ns: '%F %T.%N%:z' };

function formatByPrecision(formats: Readonly<Record<string, string>>, precision = 'date'): string {
  const format = Object.entries(formats).find(([name]) => name.startsWith(precision))?.[1];
  if (format === undefined) throw new ToolFailure(`invalid precision '${precision}'`);
  return format;
}

/** The `strftime` format that a command line of `date` asks for. */
export function dateFormatOf(options: Options): string {
  const [operand = '+%a %b %e %T %Z %Y'] = options.operands;
  if (!operand.startsWith('+')) throw new ToolFailure(`invalid date '${operand}'`);
  if (options.has('R')) return '%a, %d %b %Y %T %z';
  if (options.has('rfc-3339')) return formatByPrecision(rfc3339Formats, options.value('rfc-3339'));
  return options.has('I') ? formatByPrecision(isoFormats, options.value('I')) : operand.slice(1);
}

const unitSeconds: ReadonlyMap<string, number> = new Map(Object.entries({ m: 60, h: 3_600, d: 86_400 }));

/** The microseconds of `1.5`, `10m` or `infinity`; undefined for anything else. */
export function parseInterval(text: string): number | undefined {
  if (/^inf(?:inity)?$/i.test(text)) return Number.POSITIVE_INFINITY;
  const [, digits, unit = ''] = /^(\d+\.?\d*(?:e\d+)?|\.\d+)([smhd]?)$/.exec(text) ?? [];
  return digits === undefined
    ? undefined
    : Math.round(Number(digits) * (unitSeconds.get(unit) ?? 1) * microsecondsPerSecond);
}
