// The progress line of a campaign.

import { expect, test } from 'vitest';
import type { SeedOutcome } from '../../../src/tools/campaign/outcome.ts';
import { Tally } from '../../../src/tools/campaign/progress.ts';

test('a line has the seeds, what failed, the speed, the virtual time and the coverage points', () => {
  const tally = new Tally(18);
  const outcome: SeedOutcome = {
    seed: '1',
    run: '1',
    properties: [],
    workload: { verdict: 'held', recovery: 0 },
    passed: true,
    time: 90_000_000,
    events: 7,
    digest: 'a',
    marks: ['a node leaves'],
  };
  tally.add(outcome);
  expect(tally.text(500)).toMatch(/^1 seed, 2\.0 a second, 01:30 virtual, 1 of \d+ coverage points$/);
  tally.add({ ...outcome, passed: false, marks: ['a node leaves', 'a rollback ends'] });
  expect(tally.text(500)).toMatch(
    /^2 seeds, 1 failed, 4\.0 a second, 03:00 virtual, 2 of \d+ coverage points$/,
  );
});
