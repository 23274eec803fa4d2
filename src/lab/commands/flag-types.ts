// Value types for `lab` flags. Values are validated during parsing, before the world is changed.

import type { FlagType } from '../../simulation/docker/command-line/flag.ts';
import { parseDuration } from '../../simulation/model/duration.ts';
import { attempt, ParseFailure } from '../../simulation/model/failure.ts';
import { isNonNegativeInteger } from '../base/validate.ts';
import { joinWords } from '../base/wording.ts';

/** An integer from `from` to `to`, inclusive. */
export function integerRange(from: number, to: number): FlagType {
  return {
    name: 'int',
    check: (given) => {
      if (!isNonNegativeInteger(given) || Number(given) < from || Number(given) > to)
        throw new ParseFailure(`must be an integer from ${from} to ${to}`);
    },
  };
}

/** One of a few words. */
export function oneOf(...words: readonly string[]): FlagType {
  return {
    name: 'string',
    check: (given) => {
      if (!words.includes(given)) throw new ParseFailure(`must be ${joinWords(words, 'or')}`);
    },
  };
}

/** A probability in percent. Links and images have a resolution of 0.1%. */
export const percent: FlagType = {
  name: 'percent',
  check: (given) => {
    if (!/^\d{1,3}(?:\.\d)?$/.test(given) || Number(given) > 100)
      throw new ParseFailure('must be a number from 0 to 100, with at most one decimal place');
  },
};

/** A clock rate, in percent of the normal rate. */
export const clockSpeed: FlagType = {
  name: 'percent',
  check: (given) => {
    if (!/^\d{1,4}(?:\.\d{1,4})?$/.test(given) || Number(given) < 1 || Number(given) > 5_000)
      throw new ParseFailure('must be a number from 1 to 5000');
  },
};

export const cpuPercent: FlagType = {
  name: 'percent',
  check: (given) => {
    if (!/^\d{1,5}(?:\.\d)?$/.test(given))
      throw new ParseFailure('must be a percentage of one CPU, such as 2.5 or 150');
  },
};

/** A non-negative duration, such as `500ms` or `0s`. */
export const time: FlagType = { name: 'duration', check: (given) => checkDuration(given, 0) };

/** A positive duration. */
export const positiveDuration: FlagType = { name: 'duration', check: (given) => checkDuration(given, 1) };

/** A duration that may be negative. */
export const signedDuration: FlagType = {
  name: 'duration',
  check: (given) => checkDuration(given, -maxDuration),
};

/** 1,000 days, in microseconds. A larger value is almost certainly a typo. */
const maxDuration = 86_400_000_000_000;

/** A duration, or `ignores` for a program that ignores the stop signal. */
export const stopTime: FlagType = {
  name: 'duration',
  check: (given) => {
    if (given !== 'ignores') checkDuration(given, 0);
  },
};

function checkDuration(given: string, min: number): void {
  const duration = attempt(ParseFailure, () => parseDuration(given));
  if (duration === undefined) throw new ParseFailure('must be a duration such as 500ms, 10s or 1m30s');
  if (Math.abs(duration) > maxDuration) throw new ParseFailure('must be at most 24000h');
  if (duration < min) throw new ParseFailure(min === 0 ? 'must not be negative' : 'must be positive');
}

/** A non-empty string. */
export const seedText: FlagType = {
  name: 'string',
  check: (given) => {
    if (given === '') throw new ParseFailure('the seed must not be empty');
  },
};
