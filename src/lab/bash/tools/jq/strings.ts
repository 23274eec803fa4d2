// The built-in functions of jq for strings, formats, regular expressions and dates.

import { decodeBase64, encodeBase64 } from '../../../../simulation/model/encoding/base64.ts';
import {
  dayNames,
  dayOfYear,
  fieldsOf,
  instantOf,
  microsecondsPerSecond,
  monthNames,
  strftime,
  weekday,
} from '../../../../simulation/text/calendar.ts';
import { ToolFailure, unsupported } from '../../../../simulation/text/failure.ts';
import type { Match, Matcher } from '../../../../simulation/text/matcher/matcher.ts';
import { perlSource } from '../../../../simulation/text/perl-regex.ts';
import { compileRegex, literalSource } from '../../../../simulation/text/regex.ts';
import { fromBytes, toBytes } from '../../../../simulation/text/text.ts';
import { describe, isArray, isObject, JqError, type Json, parseOne, stringify, toText } from './json.ts';
import { asArray, asNumber, asString, fromValueFunctions } from './natives.ts';
import { entriesOf, splitText } from './operators.ts';

/** Joins scalars. @param quote converts the strings among them */
function row(
  items: Iterable<Json>,
  separator: string,
  quote: (text: string) => string,
  whenNull = '',
): string {
  return Array.from(items, (item) => {
    if (isArray(item) || isObject(item))
      throw new JqError(`${describe(item)} cannot be joined: it is not a scalar`);
    return typeof item === 'string' ? quote(item) : item === null ? whenNull : stringify(item);
  }).join(separator);
}

function replaceEach(text: string, replacements: Readonly<Record<string, string>>): string {
  return text.replace(/./gs, (character) => replacements[character] ?? character);
}

function compile(
  pattern: string,
  flags: string,
): { readonly regex: Matcher; readonly groups: readonly (string | undefined)[] } {
  try {
    const {
      source,
      groups,
      flags: used,
    } = perlSource(pattern, flags.replace(/[gns]/g, '').replace('p', 's'));
    return { regex: compileRegex(source, `${used}d`, false), groups };
  } catch (error) {
    // `try` must not take a pattern that is not simulated for an invalid one.
    throw error instanceof ToolFailure && error.omission === undefined
      ? new JqError(`${pattern}: ${error.message}`)
      : error;
  }
}

function matches(input: Json, pattern: Json, givenFlags: Json): Json {
  if (typeof input !== 'string')
    throw new JqError(`${describe(input)} cannot be matched, as it is not a string`);
  const flags = asString(givenFlags ?? '');
  if (/[^ginpsx]/.test(flags)) throw new JqError(`${flags} is not a valid modifier string`);
  const { regex, groups } = compile(asString(pattern), flags);
  const span = (match: Match, group: number): [string, Json][] => {
    const [start] = match.indices?.[group] ?? [];
    return [
      ['offset', start === undefined ? -1 : [...input.slice(0, start)].length],
      ['length', [...(match[group] ?? '')].length],
      ['string', match[group] ?? null],
    ];
  };
  return [...regex.findAll(input)]
    .filter((match) => match[0] !== '' || !flags.includes('n'))
    .slice(0, flags.includes('g') ? undefined : 1)
    .map((match) => {
      const captures = groups.map((name, i) => new Map([...span(match, i + 1), ['name', name ?? null]]));
      return new Map([...span(match, 0), ['captures', captures]]);
    });
}

/** jq's broken-down time: year, month from 0, day, hour, minute, second, weekday, day of the year. */
function brokenDown(seconds: number): Json {
  const instant = Math.floor(seconds) * microsecondsPerSecond;
  const [year, month, day, hour, minute, second] = fieldsOf(instant);
  return [
    year,
    month - 1,
    day,
    hour,
    minute,
    second + (seconds - Math.floor(seconds)),
    weekday(instant),
    dayOfYear(instant),
  ];
}

function secondsOf(time: Json): number {
  const [year = 0, month = 0, ...rest] = asArray(time).map((field) => Math.floor(asNumber(field)));
  return instantOf([year, month + 1, ...rest]) / microsecondsPerSecond;
}

function formatTime(time: Json, format: Json): string {
  return strftime(
    asString(format),
    Math.floor(isArray(time) ? secondsOf(time) : asNumber(time)) * microsecondsPerSecond,
  );
}

const namesPattern = (names: readonly string[]): string =>
  names.map((name) => `${name}|${name.slice(0, 3)}`).join('|');

const timePatterns: Readonly<Record<string, string>> = {
  ...Object.fromEntries([...'mdHMS'].map((letter) => [letter, `(?<${letter}>\\d\\d?)`])),
  Y: '(?<Y>\\d{1,4})',
  b: `(?<b>${namesPattern(monthNames)})`,
  a: `(?:${namesPattern(dayNames)})`,
  z: '(?:Z|[-+]\\d\\d:?\\d\\d)',
  Z: '[A-Z]*',
};

function parseTime(input: Json, format: Json): Json {
  const source = asString(format)
    .replace(
      /%[FTBAe]/g,
      (each) => ({ '%F': '%Y-%m-%d', '%T': '%H:%M:%S', '%e': '%d' })[each] ?? each.toLowerCase(),
    )
    .replace(/%.|\s+|./gs, (part) => {
      if (!part.startsWith('%')) return part.trim() === '' ? '\\s*' : literalSource(part);
      const pattern = timePatterns[part.charAt(1)];
      if (pattern === undefined) throw unsupported(`time format '${part}'`);
      return pattern;
    });
  const found = compileRegex(`^${source}$`, '', false).find(asString(input))?.groups;
  if (found === undefined) throw new JqError(`date "${input}" does not match format "${format}"`);
  const { Y = 1900, b, m = 1, d = 1, H = 0, M = 0, S = 0 } = found;
  const month = b === undefined ? m : monthNames.findIndex((name) => name.startsWith(b)) + 1;
  return brokenDown(instantOf([Y, month, d, H, M, S].map(Number)) / microsecondsPerSecond);
}

export const stringFunctions = fromValueFunctions({
  'tostring/0': toText,
  'tojson/0': (value) => stringify(value),
  'fromjson/0': (value) => parseOne(asString(value)),
  'tonumber/0': (value) => {
    const number = typeof value === 'string' ? parseOne(value) : value;
    if (typeof number !== 'number') throw new JqError(`${describe(value)} cannot be parsed as a number`);
    return number;
  },
  'utf8bytelength/0': (value) => toBytes(asString(value)).length,
  'explode/0': (value) => Array.from(asString(value), (character) => character.codePointAt(0) ?? 0),
  'implode/0': (value) =>
    asArray(value)
      .map((code) => String.fromCodePoint(asNumber(code)))
      .join(''),
  'ascii_downcase/0': (value) => asString(value).replace(/[A-Z]+/g, (letters) => letters.toLowerCase()),
  'ascii_upcase/0': (value) => asString(value).replace(/[a-z]+/g, (letters) => letters.toUpperCase()),
  'startswith/1': (value, start) => asString(value).startsWith(asString(start)),
  'endswith/1': (value, end) => asString(value).endsWith(asString(end)),
  'ltrimstr/1': (value, start) =>
    typeof value === 'string' && typeof start === 'string' && value.startsWith(start)
      ? value.slice(start.length)
      : value,
  'rtrimstr/1': (value, end) =>
    typeof value === 'string' && typeof end === 'string' && value.endsWith(end)
      ? value.slice(0, value.length - end.length)
      : value,
  'trim/0': (value) => asString(value).trim(),
  'ltrim/0': (value) => asString(value).trimStart(),
  'rtrim/0': (value) => asString(value).trimEnd(),
  'split/1': (value, separator) => splitText(asString(value), asString(separator)),
  'join/1': (value, separator) =>
    row(
      Array.from(entriesOf(value), ([, item]) => item),
      asString(separator),
      String,
    ),
  '_matches/2': matches,
  '@text/0': toText,
  '@json/0': (value) => stringify(value),
  '@csv/0': (value) => row(asArray(value), ',', (text) => `"${text.replaceAll('"', '""')}"`),
  '@tsv/0': (value) =>
    row(asArray(value), '\t', (text) =>
      replaceEach(text, { '\\': '\\\\', '\t': '\\t', '\n': '\\n', '\r': '\\r' }),
    ),
  '@sh/0': (value) =>
    row(isArray(value) ? value : [value], ' ', (text) => `'${text.replaceAll("'", "'\\''")}'`, 'null'),
  '@html/0': (value) =>
    replaceEach(toText(value), { '<': '&lt;', '>': '&gt;', '&': '&amp;', "'": '&apos;', '"': '&quot;' }),
  '@uri/0': (value) =>
    toBytes(toText(value)).replace(
      /[^\w.!~*'()-]/g,
      (byte) => `%${byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`,
    ),
  '@urid/0': (value) =>
    fromBytes(
      toBytes(asString(value)).replace(/%([\da-f]{2})/gi, (_, hex: string) =>
        String.fromCharCode(Number.parseInt(hex, 16)),
      ),
    ),
  '@base64/0': (value) => encodeBase64(toText(value)),
  '@base64d/0': (value) => {
    if (!/^[A-Za-z\d+/]*=*$/.test(toText(value)))
      throw new JqError(`${describe(value)} is not valid base64 data`);
    return decodeBase64(toText(value));
  },
  'gmtime/0': (value) => brokenDown(asNumber(value)),
  'mktime/0': secondsOf,
  'strftime/1': formatTime,
  'strptime/1': parseTime,
});
