import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { captured } from '../apps/cli/captured.ts';
import { countsFile, failingSearch, rowsOf, searches, workOf } from './counts.ts';

const recorded: Readonly<Record<string, number>> = JSON.parse(readFileSync(countsFile, 'utf8'));

test.each(Object.entries(searches))('%s makes no run twice, and meets its budgets', async (name, search) => {
  await captured(async () => {
    const work = await workOf(search);
    expect(work.repeatedRuns).toBe(0);
    for (const row of rowsOf(name, work)) {
      expect(row.value, `the budget of ${row.name}`).toBeLessThanOrEqual(row.atMost);
      expect(row.value, `${row.name} have changed: run \`npm run counts\``).toBe(recorded[row.name]);
    }
    return 0;
  });
});

// Outcomes travel between processes as data, so shrinking starts with the failed run and the run without faults.
// Its result is confirmed with all properties.
test('a campaign that fails repeats only three runs for its report', async () => {
  await captured(async () => {
    expect((await workOf(failingSearch)).repeatedRuns).toBe(3);
    return 0;
  });
});
