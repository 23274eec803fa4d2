// The order of `sort`, in the C locale.

import { ToolFailure } from './failure.ts';
import type { Options } from './options.ts';
import { compare } from './text.ts';

interface Position {
  /** From 1. */
  readonly field: number;
  /** From 1. At the end of a key, 0 means the end of the field. */
  readonly character: number;
  readonly skipsBlanks: boolean;
}

interface Key {
  readonly start: Position;
  readonly end: Position | undefined;
  /** The letters of the ordering options that apply to it. */
  readonly flags: string;
}

/** A uniform integer in [0, bound). */
type Random = (bound: number) => number;

const orderings = 'bdfghMnRrV';

function parseKey(text: string, globalFlags: string): Key {
  const position = `(\\d+)(?:\\.(\\d+))?([${orderings}]*)`;
  const match = new RegExp(`^${position}(?:,${position})?$`).exec(text);
  const [, field = '0', character = '1', startFlags = '', endField, endCharacter = '0', endFlags = ''] =
    match ?? [];
  if ([field, character, endField].some((number) => Number(number) === 0)) {
    throw new ToolFailure(`invalid field specification '${text}'`);
  }
  // A key with any option of its own inherits none.
  const inherited = startFlags + endFlags === '' ? globalFlags : '';
  const at = (field: string, character: string, flags: string): Position => ({
    field: Number(field),
    character: Number(character),
    skipsBlanks: (flags + inherited).includes('b'),
  });
  return {
    start: at(field, character, startFlags),
    end: endField === undefined ? undefined : at(endField, endCharacter, endFlags),
    flags: startFlags + endFlags + inherited,
  };
}

/** Without a separator, a field includes the blanks before it. */
function keyText(line: string, { start, end, flags }: Key, separator: string | undefined): string {
  const fields =
    separator === undefined ? (line.match(/[ \t]*[^ \t]+|[ \t]+/g) ?? []) : line.split(separator);
  const endOf = (count: number): number => fields.slice(0, count).join(separator ?? '').length;
  const offset = ({ field, character, skipsBlanks }: Position): number => {
    const begin = field === 1 ? 0 : endOf(field - 1) + (separator?.length ?? 0);
    return begin + (skipsBlanks ? line.slice(begin).search(/[^ \t]|$/) : 0) + character;
  };
  const last = end === undefined ? line.length : end.character === 0 ? endOf(end.field) : offset(end);
  const text = line.slice(offset(start) - 1, last);
  const kept = flags.includes('d') ? text.replace(/[^a-zA-Z\d \t]/g, '') : text;
  return flags.includes('f') ? kept.replace(/[a-z]+/g, (letters) => letters.toUpperCase()) : kept;
}

function leadingNumber(text: string): number {
  return Number(/^[ \t]*(-?(?:\d+\.?\d*|\.\d+))/.exec(text)?.[1] ?? 0);
}

/** Integers are compared exactly: timestamps in nanoseconds do not fit a double. */
function compareNumbers(a: string, b: string): number {
  const whole = (text: string): bigint => BigInt(/^[ \t]*(-?\d+)/.exec(text)?.[1] ?? 0);
  return compare(leadingNumber(a), leadingNumber(b)) || compare(whole(a), whole(b));
}

function unitRank(text: string): number {
  const unit = /^[ \t]*-?[\d.]+([kKMGTPE])/.exec(text)?.[1]?.toUpperCase();
  return unit === undefined ? 0 : ('KMGTPE'.indexOf(unit) + 1) * Math.sign(leadingNumber(text));
}

function generalNumber(text: string): number {
  const value = Number.parseFloat(text);
  return Number.isNaN(value) ? Number.NEGATIVE_INFINITY : value;
}

function monthNumber(text: string): number {
  return 'JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC'
    .split(' ')
    .indexOf(text.trim().slice(0, 3).toUpperCase());
}

/**
 * Debian's version order: runs of digits are numbers, letters sort before other characters, and `~` before
 * everything.
 */
function compareVersionParts(a: string, b: string): number {
  const weight = (character = ''): number =>
    character === '~'
      ? -1
      : character === ''
        ? 0
        : character.charCodeAt(0) + (/[a-z]/i.test(character) ? 0 : 256);
  const [left = [], right = []] = [a, b].map((text) => [...text.matchAll(/(\D*)(\d*)/g)]);
  for (let i = 0; i < Math.max(left.length, right.length); i++) {
    const [, leftText = '', leftDigits = ''] = left[i] ?? [];
    const [, rightText = '', rightDigits = ''] = right[i] ?? [];
    for (let at = 0; at < Math.max(leftText.length, rightText.length); at++) {
      if (leftText[at] !== rightText[at]) return weight(leftText[at]) - weight(rightText[at]);
    }
    const order = compare(BigInt(leftDigits), BigInt(rightDigits));
    if (order !== 0) return order;
  }
  return 0;
}

/** File name suffixes count only between versions that are otherwise equal. */
function compareVersions(a: string, b: string): number {
  const stem = (text: string): string => text.replace(/(?<=.)(?:\.[A-Za-z~][A-Za-z\d~]*)*$/, '');
  const rank = (text: string): number => (text === '' ? 0 : text.startsWith('.') ? 1 : 2);
  return rank(a) - rank(b) || compareVersionParts(stem(a), stem(b)) || compareVersionParts(a, b);
}

function comparator(flags: string, random: Random): (a: string, b: string) => number {
  if (flags.includes('n')) return compareNumbers;
  if (flags.includes('h')) return (a, b) => unitRank(a) - unitRank(b) || compareNumbers(a, b);
  if (flags.includes('g')) return (a, b) => compare(generalNumber(a), generalNumber(b));
  if (flags.includes('M')) return (a, b) => monthNumber(a) - monthNumber(b);
  if (flags.includes('V')) return compareVersions;
  if (!flags.includes('R')) return compare;
  const ranks = new Map<string, number>();
  const rank = (text: string): number => {
    const known = ranks.get(text) ?? random(2 ** 32);
    ranks.set(text, known);
    return known;
  };
  return (a, b) => rank(a) - rank(b) || compare(a, b);
}

function fieldSeparator(options: Options): string | undefined {
  const separator = options.value('t')?.replace(/^\\0$/, '\0');
  if (separator === undefined || separator.length === 1) return separator;
  throw new ToolFailure(separator === '' ? 'empty tab' : `multi-character tab '${separator}'`);
}

export interface Sorter {
  /** With `-u`, only the first of equal lines remains. */
  readonly sort: (lines: readonly string[]) => string[];
  /** The index of the first line that is out of order; -1 if there is none. */
  readonly findDisorder: (lines: readonly string[]) => number;
}

interface Row {
  readonly line: string;
  /** Its text for each key. */
  readonly texts: readonly string[];
}

export function sorterOf(options: Options, random: Random): Sorter {
  const globalFlags = [...orderings].filter((letter) => options.has(letter)).join('');
  const keys = (options.has('k') ? options.values('k') : ['1']).map((text) => parseKey(text, globalFlags));
  const conflict = keys
    .map(({ flags }) => [...new Set(flags.match(/[ghMnV]/g))])
    .find(({ length }) => length > 1);
  if (conflict !== undefined) throw new ToolFailure(`options '-${conflict.join('')}' are incompatible`);
  const separator = fieldSeparator(options);
  const rowOf = (line: string): Row => ({ line, texts: keys.map((key) => keyText(line, key, separator)) });
  const comparators = keys.map(
    ({ flags }) => [comparator(flags, random), flags.includes('r') ? -1 : 1] as const,
  );
  const tieBreak = options.has('u', 's') ? 0 : options.has('r') ? -1 : 1;
  const order = (a: Row, b: Row): number => {
    for (const [i, [compareKeys, direction]] of comparators.entries()) {
      const result = compareKeys(a.texts[i] ?? '', b.texts[i] ?? '');
      if (result !== 0) return result * direction;
    }
    return compare(a.line, b.line) * tieBreak;
  };
  const isUnique = options.has('u');
  const follows = (row: Row, i: number, rows: readonly Row[]): boolean => {
    const previous = rows[i - 1];
    return previous === undefined || (isUnique ? order(previous, row) < 0 : order(previous, row) <= 0);
  };
  return {
    sort: (lines) =>
      lines
        .map(rowOf)
        .sort(order)
        .filter(follows)
        .map(({ line }) => line),
    findDisorder: (lines) => lines.map(rowOf).findIndex((row, i, rows) => !follows(row, i, rows)),
  };
}
