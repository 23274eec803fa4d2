// Calendar arithmetic and strftime. The machines' time zone is UTC. An instant is in microseconds since 1970.

import { civilFromDays, daysFromCivil } from './civil-date.ts';
import { ToolFailure, unsupported } from './failure.ts';

export const monthNames =
  'January February March April May June July August September October November December'.split(' ');
export const dayNames = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');

/** The date of virtual time 0, 2026-01-01 00:00:00 UTC, in microseconds since 1970. */
export const standardEpoch = 1_767_225_600_000_000;

export const microsecondsPerSecond = 1_000_000;
const microsecondsPerDay = 86_400 * microsecondsPerSecond;

/** Year, month from 1, day from 1, hour, minute, second. */
export type CalendarFields = readonly [number, number, number, number, number, number];

/** Fields beyond their range carry over, as in mktime(3). */
export function instantOf(fields: readonly number[]): number {
  const [year = 0, month = 1, day = 1, hour = 0, minute = 0, second = 0] = fields;
  const months = year * 12 + month - 1;
  if (months < 0 || months >= 10_000 * 12) throw new ToolFailure('time is out of range');
  const first = daysFromCivil(Math.floor(months / 12), (months % 12) + 1, 1) * microsecondsPerDay;
  return (
    first + (day - 1) * microsecondsPerDay + ((hour * 60 + minute) * 60 + second) * microsecondsPerSecond
  );
}

export function fieldsOf(instant: number): CalendarFields {
  if (!Number.isSafeInteger(instant)) throw unsupported('a time before 1685 or after 2254');
  const days = Math.floor(instant / microsecondsPerDay);
  const { year, month, day } = civilFromDays(days);
  const seconds = Math.floor((instant - days * microsecondsPerDay) / microsecondsPerSecond);
  return [year, month, day, Math.floor(seconds / 3_600), Math.floor(seconds / 60) % 60, seconds % 60];
}

/** 0 is Sunday. */
export function weekday(instant: number): number {
  return ((Math.floor(instant / microsecondsPerDay) % 7) + 11) % 7;
}

/** From 0. */
export function dayOfYear(instant: number): number {
  return Math.floor((instant - instantOf([fieldsOf(instant)[0]])) / microsecondsPerDay);
}

/** Rejects any `TZ` but UTC: there is no time zone database. */
export function requireUtc(env: ReadonlyMap<string, string>): void {
  const zone = env.get('TZ') ?? '';
  if (!/^:?(?:(?:Etc\/)?(?:UTC|GMT)0?)?$/.test(zone)) throw unsupported(`time zone '${zone}'`);
}

const composites: ReadonlyMap<string, string> = new Map(
  Object.entries({
    c: '%a %b %e %T %Y',
    D: '%m/%d/%y',
    F: '%Y-%m-%d',
    h: '%b',
    r: '%I:%M:%S %p',
    R: '%H:%M',
    T: '%H:%M:%S',
    x: '%D',
    X: '%T',
  }),
);

/** A text, or a number with its default width and padding. */
type Field = string | readonly [value: number, width: number, padding?: ' '];

function fieldsByLetter(instant: number): ReadonlyMap<string, Field> {
  const [year, month, day, hour, minute, second] = fieldsOf(instant);
  const [monthName = '', dayName = ''] = [monthNames[month - 1], dayNames[weekday(instant)]];
  const sinceMonday = (weekday(instant) + 6) % 7;
  // An ISO week belongs to the year of its Thursday.
  const thursday = instant + (3 - sinceMonday) * microsecondsPerDay;
  const fields: Record<string, Field> = {
    '%': '%',
    a: dayName.slice(0, 3),
    A: dayName,
    b: monthName.slice(0, 3),
    B: monthName,
    C: [Math.floor(year / 100), 2],
    d: [day, 2],
    e: [day, 2, ' '],
    G: [fieldsOf(thursday)[0], 1],
    H: [hour, 2],
    I: [hour % 12 || 12, 2],
    j: [dayOfYear(instant) + 1, 3],
    k: [hour, 2, ' '],
    l: [hour % 12 || 12, 2, ' '],
    m: [month, 2],
    M: [minute, 2],
    n: '\n',
    p: hour < 12 ? 'AM' : 'PM',
    P: hour < 12 ? 'am' : 'pm',
    q: [Math.ceil(month / 3), 1],
    s: [Math.floor(instant / microsecondsPerSecond), 1],
    S: [second, 2],
    t: '\t',
    u: [sinceMonday + 1, 1],
    U: [Math.floor((dayOfYear(instant) + 7 - weekday(instant)) / 7), 2],
    V: [Math.floor(dayOfYear(thursday) / 7) + 1, 2],
    w: [weekday(instant), 1],
    W: [Math.floor((dayOfYear(instant) + 7 - sinceMonday) / 7), 2],
    y: [year % 100, 2],
    Y: [year, 1],
    z: '+0000',
    ':z': '+00:00',
    Z: 'UTC',
  };
  return new Map(Object.entries(fields));
}

export function strftime(format: string, instant: number): string {
  const fields = fieldsByLetter(instant);
  return format.replace(
    /%([-_0^]*)(\d*)(:?[a-zA-Z%])/g,
    (whole, flags: string, width: string, letter: string) => {
      if (letter === 'N') {
        const fraction = instant - Math.floor(instant / microsecondsPerSecond) * microsecondsPerSecond;
        return `${String(fraction).padStart(6, '0')}000`.slice(0, Number(width || 9));
      }
      const composite = composites.get(letter);
      const field = composite === undefined ? fields.get(letter) : strftime(composite, instant);
      if (field === undefined) throw unsupported(`time format '${whole}'`);
      if (typeof field === 'string')
        return (flags.includes('^') ? field.toUpperCase() : field).padStart(Number(width));
      const [value, usualWidth, usualPadding = '0'] = field;
      const padding = flags.includes('_') ? ' ' : flags.includes('0') ? '0' : usualPadding;
      return String(value).padStart(flags.includes('-') ? 0 : Number(width || usualWidth), padding);
    },
  );
}
