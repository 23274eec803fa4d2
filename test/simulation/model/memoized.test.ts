import { expect, test, vi } from 'vitest';
import { memoized } from '../../../src/simulation/model/memoized.ts';

test('a result is computed once, and evicted after many others', () => {
  const compute = vi.fn((text: string) => text.toUpperCase());
  const upper = memoized(compute);
  expect([upper('a'), upper('b'), upper('a')]).toEqual(['A', 'B', 'A']);
  expect(compute).toHaveBeenCalledTimes(2);
  for (let i = 0; i < 5_000; i++) upper(String(i));
  expect(upper('a')).toBe('A');
  expect(compute).toHaveBeenLastCalledWith('a');
});
