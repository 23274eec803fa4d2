import fc from 'fast-check';
import { expect, test } from 'vitest';
import { quoted, splitCommandLine } from '../../../src/lab/base/shell-words.ts';
import { inBothTiers } from '../../support/tiers.ts';

test.each([
  ['', []],
  ['  crash   worker1 ', ['crash', 'worker1']],
  [`say 'a b' "c \\" d" e\\ f g'h'i ''`, ['say', 'a b', 'c " d', 'e f', 'ghi', '']],
  ['a\tb\nc', ['a', 'b', 'c']],
])('%s', (line, words) => {
  expect(splitCommandLine(line)).toEqual(words);
});

test('rejects an unterminated quote', () => {
  expect(() => splitCommandLine("say 'half")).toThrow('an unterminated quote');
});

test('quoted words are read back unchanged', inBothTiers, () => {
  fc.assert(
    fc.property(fc.array(fc.string()), (words) => {
      expect(splitCommandLine(words.map(quoted).join(' '))).toEqual(words);
    }),
  );
});
