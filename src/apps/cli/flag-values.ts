// Parsers of the values of the `swarmlab` command's flags.

import { InvalidArgumentError } from 'commander';
import { parseEngine } from '../../simulation/model/engine-versions.ts';
import { ParseFailure } from '../../simulation/model/failure.ts';
import type { Shard } from '../../tools/sweep/shard.ts';
import type { Speed } from '../serve/pacer.ts';

/** The maximum number of seeds in one command. */
export const maxSeeds = 1_000_000;

/** `1..200`, or a list `3,7,11`. */
export function seedList(text: string): readonly string[] {
  const [, from, to] = /^(\d{1,9})\.\.(\d{1,9})$/.exec(text) ?? [];
  if (from === undefined || to === undefined) {
    // A mistyped range must not pass as one seed.
    if (/^[^,]+(,[^,]+)*$/.test(text) && !/(?:^|,)(?:\d[^,]*\.\.|\d+-\d+(?:,|$))/.test(text))
      return text.split(',');
    throw new InvalidArgumentError('Give a range like 1..200, or a list like 3,7,11.');
  }
  const first = Number(from);
  const count = Number(to) - first + 1;
  if (count < 1) throw new InvalidArgumentError('The last seed is before the first.');
  if (count > maxSeeds) throw new InvalidArgumentError(`At most ${maxSeeds} seeds.`);
  return Array.from({ length: count }, (_, i) => String(first + i));
}

export function wholeNumber(from: number, to: number): (text: string) => number {
  return (text) => {
    const number = Number(text);
    if (/^\d+$/.test(text) && number >= from && number <= to) return number;
    throw new InvalidArgumentError(`Give a whole number from ${from} to ${to}.`);
  };
}

export function speed(text: string): Speed {
  if (text === 'max') return 'max';
  const rate = Number(text);
  if (rate > 0 && rate <= 3_600) return rate;
  throw new InvalidArgumentError('Give a number such as 1, 10 or 60, or max.');
}

/** Like `speed`, but also accepts 0, which is manual time for a server. */
export function serverSpeed(text: string): Speed {
  return text === '0' ? 0 : speed(text);
}

/** Collects the values of a repeatable flag. */
export function collect(text: string, previous: readonly string[] = []): readonly string[] {
  return [...previous, text];
}

/** `a,b`. The flag may also be repeated. */
export function wordList(text: string, previous: readonly string[] = []): readonly string[] {
  const words = text.split(',').map((word) => word.trim());
  if (words.includes('')) throw new InvalidArgumentError('Give a list with commas between its items.');
  return [...previous, ...words];
}

/** Parses `30s`, `10m` or `2h` into milliseconds. */
export function wallTime(text: string): number {
  const [, number, unit] = /^(\d+)(s|m|h)$/.exec(text) ?? [];
  const milliseconds =
    Number(number) * { s: 1_000, m: 60_000, h: 3_600_000 }[unit === 's' || unit === 'm' ? unit : 'h'];
  if (milliseconds > 0) return milliseconds;
  throw new InvalidArgumentError('Give a time such as 30s, 10m or 2h.');
}

export function shard(text: string): Shard {
  const [, number, of] = /^(\d{1,6})\/(\d{1,6})$/.exec(text) ?? [];
  if (Number(number) >= 1 && Number(number) <= Number(of)) return { number: Number(number), of: Number(of) };
  throw new InvalidArgumentError('Give a shard such as 3/16.');
}

/** The address of a playground, without a fragment. */
export function pageAddress(text: string): string {
  if (!/^https?:\/\//i.test(text) || !URL.canParse(text))
    throw new InvalidArgumentError('Give an address such as https://example.org/swarm/.');
  return new URL(text).href.replace(/#.*/, '');
}

export function seedText(text: string): string {
  if (text === '') throw new InvalidArgumentError('The seed must not be empty.');
  return text;
}

export function engineVersion(text: string): string {
  try {
    parseEngine(text);
    return text;
  } catch (error) {
    throw error instanceof ParseFailure ? new InvalidArgumentError(`Please ${error.message}.`) : error;
  }
}
