// The deep comparison of `lab.expectEqual`, and the text of its values.

import { equals, iterableEquality } from '@jest/expect-utils';
import { format } from '@vitest/pretty-format';
import { diffLines } from 'diff';
import { AssertionFailure } from '../base/failure.ts';

/** As `toEqual` of Jest and vitest, except that 0 equals -0. */
export function isDeepEqual(one: unknown, other: unknown): boolean {
  return equals(one, other, [(a, b) => (a === b ? true : undefined), iterableEquality]);
}

/** Formats a value on one line. */
export function valueText(value: unknown): string {
  return format(value, { min: true, compareKeys: null });
}

/** The error of `lab.expectEqual`. Test runners show a diff of its `actual` and `expected`. */
export class NotEqual extends AssertionFailure {
  readonly actual: unknown;
  readonly expected: unknown;

  constructor(what: string, actual: unknown, expected: unknown) {
    super(`${what}: expected ${shortText(expected)}, found ${shortText(actual)}`);
    this.actual = actual;
    this.expected = expected;
  }
}

const maxLength = 200;

function shortText(value: unknown): string {
  const text = valueText(value);
  return text.length <= maxLength ? text : `${text.slice(0, maxLength)}...`;
}

/** A line diff of the two values. Empty if each value takes only one line, because the message then shows both. */
export function diffOf({ actual, expected }: NotEqual): readonly string[] {
  const textOf = (value: unknown): string => `${format(value, { printBasicPrototype: false })}\n`;
  const lines = diffLines(textOf(expected), textOf(actual)).flatMap(({ value, added, removed }) =>
    value
      .slice(0, -1)
      .split('\n')
      .map((line) => `${added ? '+' : removed ? '-' : ' '} ${line}`),
  );
  return lines.length <= 2 ? [] : ['- expected', '+ found', '', ...lines];
}
