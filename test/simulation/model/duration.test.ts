import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  formatDuration,
  formatNanoseconds,
  hour,
  millisecond,
  minute,
  parseDuration,
  parseNanoseconds,
  second,
} from '../../../src/simulation/model/duration.ts';
import { integerOf } from '../../../src/simulation/model/encoding/integer.ts';
import { ParseFailure } from '../../../src/simulation/model/failure.ts';
import { inBothTiers } from '../../support/tiers.ts';

describe('parseDuration', () => {
  test.each([
    ['0', 0],
    ['-0', 0],
    ['0s', 0],
    ['10s', 10 * second],
    ['1m30s', 90 * second],
    ['1h0m0s', hour],
    ['1.5s', 1_500 * millisecond],
    ['.5s', 500 * millisecond],
    ['1.s', second],
    ['+2m', 2 * minute],
    ['-1s', -second],
    ['500ms', 500 * millisecond],
    ['3us', 3],
    ['3\u00b5s', 3],
    ['3\u03bcs', 3],
    ['1ns', 0],
    ['999ns1ns', 1],
    ['1.9us', 1],
    ['2160h0m0s', 2_160 * hour],
    ['250000h0.000001s', 250_000 * hour + 1],
  ])('%s is %d microseconds', (text, expected) => {
    expect(parseDuration(text)).toBe(expected);
  });

  test.each([
    ['', 'time: invalid duration ""'],
    ['x', 'time: invalid duration "x"'],
    ['-', 'time: invalid duration "-"'],
    ['.s', 'time: invalid duration ".s"'],
    ['5', 'time: missing unit in duration "5"'],
    ['1h5', 'time: missing unit in duration "1h5"'],
    ['5x', 'time: unknown unit "x" in duration "5x"'],
    ['5 s', 'time: unknown unit " s" in duration "5 s"'],
    ['1d', 'time: unknown unit "d" in duration "1d"'],
    ['"', 'time: invalid duration "\\""'],
    ['9999999999h', 'time: invalid duration "9999999999h"'],
  ])('%s is refused as docker does', (text, message) => {
    expect(() => parseDuration(text)).toThrow(new ParseFailure(message));
  });
});

describe('formatDuration', () => {
  test.each([
    [0, '0s'],
    [1, '1\u00b5s'],
    [1_500, '1.5ms'],
    [500 * millisecond, '500ms'],
    [second, '1s'],
    [1_500 * millisecond, '1.5s'],
    [90 * second, '1m30s'],
    [hour, '1h0m0s'],
    [2_160 * hour, '2160h0m0s'],
    [hour + 1, '1h0m0.000001s'],
    [-second, '-1s'],
  ])('%d microseconds is %s', (duration, expected) => {
    expect(formatDuration(duration)).toBe(expected);
  });

  // Go's time.Duration.String.
  test.each([
    [1, '1ns'],
    [-15, '-15ns'],
    [1_500, '1.5\u00b5s'],
    [1_000_001, '1.000001ms'],
    [3_600_000_000_001, '1h0m0.000000001s'],
    [2n ** 63n - 1n, '2562047h47m16.854775807s'],
    [-(2n ** 63n), '-2562047h47m16.854775808s'],
  ])('%d nanoseconds is %s', (duration, expected) => {
    expect(formatNanoseconds(duration)).toBe(expected);
    expect(parseNanoseconds(expected)).toBe(duration);
  });

  test('formatting and parsing round-trip to the nanosecond', inBothTiers, () => {
    fc.assert(
      fc.property(fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }), (duration) => {
        expect(parseNanoseconds(formatNanoseconds(duration))).toBe(integerOf(duration));
      }),
    );
  });
});
