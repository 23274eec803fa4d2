import { readdirSync, readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { testsWithoutTier } from './tier-options.ts';

const tiersFile = '../support/tiers.ts';

test('the full run selects every test that has further cases', () => {
  const files = readdirSync('test', { recursive: true, encoding: 'utf8' }).filter((file) =>
    file.endsWith('.test.ts'),
  );
  const lacking = files.flatMap((file) => {
    const source = readFileSync(`test/${file}`, 'utf8');
    const found = source.includes('/tiers.ts') ? testsWithoutTier(file, source) : [];
    return found.map(({ start }) => `test/${file}:${source.slice(0, start).split('\n').length}`);
  });
  expect(lacking, 'give these tests the option inBothTiers').toEqual([]);
});

test.each([
  ["test('a', () => caseCount(1, 2));", 1],
  ["const runs = caseCount(1, 2); test.each([runs])('a', () => {});", 1],
  ["test('a', inBothTiers, () => caseCount(1, 2));", 0],
  ["describe('a', inBothTiers, () => { test('b', () => caseCount(1, 2)); });", 0],
])('%s has %d tests that the full run would miss', (code, expected) => {
  expect(testsWithoutTier('a.ts', `import { caseCount } from '${tiersFile}'; ${code}`)).toHaveLength(
    expected,
  );
});

afterEach(() => void vi.unstubAllEnvs());

test.each([
  ['the gate', 'NEITHER', ['a'], [2, 2]],
  ['the full run', 'FULL_RUN', ['b', 'c'], [2, 10]],
  ['the soak', 'SOAK', ['b', 'c'], [8, 100]],
])('a catalogue and the samples in %s', async (_, variable, items, counts) => {
  for (const name of ['FULL_RUN', 'SOAK', 'CASES']) vi.stubEnv(name, name === variable ? '1' : undefined);
  // The module reads the tier when it is loaded, and each URL is loaded once.
  const { tierItems, caseCount } = await import(/* @vite-ignore */ `${tiersFile}?${variable}`);
  expect(tierItems(['a', 'b', 'c'])).toEqual(items);
  expect([caseCount(2, 8), caseCount(2, 100)]).toEqual(counts);
});
