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
  ['the gate', undefined, ['1']],
  ['the full run', '1', ['2', '3']],
])('a catalogue in %s', async (_, fullRun, expected) => {
  vi.stubEnv('FULL_RUN', fullRun);
  // The module reads the tier when it is loaded, and each URL is loaded once.
  const { tierItems } = await import(/* @vite-ignore */ `${tiersFile}?${fullRun}`);
  expect(tierItems(['1', '2', '3'])).toEqual(expected);
});
