// Word wrapping.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { wrapped } from '../../../src/lab/base/wrap.ts';
import { inBothTiers } from '../../support/tiers.ts';

test.each([
  ['short', 10, 'short'],
  ['one two three', 8, 'one two\nthree'],
  ['  crash   Cut the power of machines', 24, '  crash   Cut the power\n          of machines'],
  ['\u001b[31mone two\u001b[0m three', 7, '\u001b[31mone two\u001b[0m\nthree'],
  ['averylongword', 5, 'averylongword'],
])('%j at %i columns', (text, columns, rows) => {
  expect(wrapped(text, columns)).toBe(rows);
});

test('no text is lost, and only unbreakable rows exceed the width', inBothTiers, () => {
  const word = fc.stringMatching(/^[a-z]{1,8}$/);
  fc.assert(
    fc.property(fc.array(word, { minLength: 1 }), fc.integer({ min: 20, max: 100 }), (words, columns) => {
      const rows = wrapped(words.join(' '), columns).split('\n');
      expect(rows.flatMap((row) => row.trim().split(' '))).toEqual(words);
      expect(Math.max(...rows.map(({ length }) => length))).toBeLessThanOrEqual(columns);
    }),
  );
});
