import { expect, test } from 'vitest';
import { type BenchRow, budgetOf } from './budget.ts';

test.each<[BenchRow['kind'], within: number, beyond: number]>([
  ['relative cost', 150, 151],
  ['speed', 50, 49],
  [{ atMost: 7 }, 7, 8],
])('after a recorded 100, a budget for %j allows %i, and not %i', (kind, within, beyond) => {
  const isMet = (value: number) => budgetOf({ name: 'a', figure: '', value, kind }, { a: 100 }).isMet;
  expect([isMet(within), isMet(beyond)]).toEqual([true, false]);
});

test('a row without a recorded value misses its budget', () => {
  expect(budgetOf({ name: 'b', figure: '', value: 0, kind: 'time' }, { a: 100 }).isMet).toBe(false);
});
