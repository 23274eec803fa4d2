// Users' regular expressions: the same matches as JavaScript's engine, in bounded time.

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { compileExpression } from '../../../src/simulation/text/matcher/compile.ts';
import { Matcher } from '../../../src/simulation/text/matcher/matcher.ts';
import { parseExpression } from '../../../src/simulation/text/matcher/parse.ts';
import { Run } from '../../../src/simulation/text/matcher/run.ts';
import { inBothTiers } from '../../support/tiers.ts';

/** The span of each group, from our engine and from JavaScript's. */
function both(source: string, flags: string, text: string) {
  const run = new Run(compileExpression(parseExpression(source, flags)), text);
  const ours = run.search(0, flags.includes('u'), false);
  const native = new RegExp(source, `${flags}d`).exec(text)?.indices?.flatMap((span) => span ?? [-1, -1]);
  return { ours: ours?.slice(0, native?.length), native };
}

const atom = fc.constantFrom('a', 'b', 'A', '.', '[ab]', '[^a]', '\\w', '\\s', '\\x61', '[)|]', '\\(');
const repetition = fc.constantFrom('*', '+', '?', '*?', '+?', '??', '{2}', '{0,2}', '{1,}', '{1,3}?');

/** @param loopsMayBeEmpty there the engines may prefer different matches */
function expressions(loopsMayBeEmpty: boolean): fc.Arbitrary<string> {
  return fc.letrec<{ expression: string }>((tie) => {
    const inner = tie('expression');
    const body = loopsMayBeEmpty
      ? inner
      : fc.tuple(atom, inner).map(([first, rest]) => `${first}(?:${rest})`);
    const opening = fc.constantFrom('(', '(?:', '(?=', '(?!', '(?<=', '(?<!');
    return {
      expression: fc.oneof(
        { maxDepth: 4 },
        atom,
        fc.constantFrom('^', '$', '\\b', '', '(a|b)\\1'),
        fc.tuple(inner, fc.constantFrom('', '', '|'), inner).map((parts) => parts.join('')),
        fc.tuple(opening, inner).map(([open, text]) => `${open}${text})`),
        fc.tuple(body, repetition).map(([text, times]) => `(${text})${times}`),
        fc.tuple(atom, repetition).map((parts) => parts.join('')),
      ),
    };
  }).expression;
}

const flags = fc.constantFrom('', 'u', 'i', 'msu');
const texts = fc.string({ unit: fc.constantFrom('a', 'a', 'b', 'A', ' ', '\n', '('), maxLength: 8 });

describe("agrees with JavaScript's engine", () => {
  test('on every group, but those that JavaScript clears in a loop', inBothTiers, () => {
    const agrees = fc.property(expressions(false), flags, texts, (source, given, text) => {
      const { ours, native } = both(source, given, text);
      const { hasGroupInLoop } = parseExpression(source, given);
      fc.pre(!(hasGroupInLoop && source.includes('\\1')));
      expect(ours?.map((at, i) => (hasGroupInLoop && native?.[i] === -1 ? -1 : at))).toEqual(native);
    });
    fc.assert(agrees, { numRuns: 3_000 });
  });

  test('on where a match begins, if a loop can be empty', inBothTiers, () => {
    const agrees = fc.property(expressions(true), flags, texts, (source, given, text) => {
      const { ours, native } = both(source, given, text);
      expect(ours?.[0]).toBe(native?.[0]);
    });
    fc.assert(agrees, { numRuns: 3_000 });
  });

  test.each([
    ['a{,2}x{', '', 'a{,2}x{'],
    ['\\101\\8]', '', 'A8]'],
    ['(?<n>.)\\k<n>+', 'iu', 'xaAab'],
    ['.\\u{1F600}+\\p{Lu}', 'u', '😀😀😀Ä'],
    ['[^][]?\\/\\cJ', '', 'a/\n'],
  ])('on /%s/%s', (source, given, text) => {
    const { ours, native } = both(source, given, text);
    expect(native).toBeDefined();
    expect(ours).toEqual(native);
  });
});

test.each([
  ['^([a-z]+ ?)+$', `${'word '.repeat(2_000)}!`],
  ['(a|aa)*(?=b)', 'a'.repeat(10_000)],
  ['.*.*.*.*.*x', 'a'.repeat(10_000)],
  [`^${'a?'.repeat(60)}${'a'.repeat(60)}b`, 'a'.repeat(60)],
])('%s fails in linear time', (source, text) => {
  expect(new Matcher(source).test(text)).toBe(false);
});

test('a long text has its named groups', () => {
  const match = new Matcher('(?<word>\\w+)=(?<value>.*)', 'd').find(`${' '.repeat(5_000)}a=1`);
  expect([match?.index, match?.groups?.value, match?.indices?.groups?.word]).toEqual([
    5_000,
    '1',
    [5_000, 5_001],
  ]);
});

test('POSIX takes the longest alternative', () => {
  expect([...(new Matcher('(a|ab)(c|bcd)?', '', true).find('xabcd') ?? [])]).toEqual(['abcd', 'a', 'bcd']);
});

test.each([
  ['^(a+)+\\1b', 'needs too many steps'],
  ['((a{1000}){1000})*', 'too big'],
])('%s is given up', (source, message) => {
  expect(() => new Matcher(source).test('a'.repeat(60))).toThrow(message);
});
