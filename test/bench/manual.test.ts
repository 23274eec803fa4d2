import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { BenchRow } from './budget.ts';
import { manual, suitesIn, withFigures } from './manual.ts';

const page = '| `a` | its method | 1 s | 2 |\n| `b/c` | another | 3 s | 4 |\n';

const row = (name: string, value: number, atMost: number): BenchRow => ({
  name: `a: ${name}`,
  figure: '9 s',
  ratio: `${value} times`,
  value,
  atMost,
});

const recorded = (...rows: BenchRow[]): string => withFigures(page, new Map([['a', rows]]));

test('the table names the suites to record', () => {
  expect(suitesIn(page)).toEqual(['a', 'b/c']);
});

test('a row gets the measurement that uses most of its budget, and the other rows stay', () => {
  expect(recorded(row('large', 10, 20), row('tight', 1.1, 1.1))).toBe(
    '| `a` | its method | tight: 1.1 times (9 s) | 1.1 |\n| `b/c` | another | 3 s | 4 |\n',
  );
});

test('the table marks a miss that is smaller than the last digit of the budget', () => {
  expect(recorded(row('only', 1.052, 1.05))).toContain('| 1.052 times (9 s) | 1.05, **missed** |');
});

test('the manual has at most 25 rows, and no missed budget', () => {
  const text = readFileSync(manual, 'utf8');
  expect(suitesIn(text).length).toBeGreaterThan(0);
  expect(suitesIn(text).length).toBeLessThanOrEqual(25);
  expect(text).not.toContain('**missed**');
});
