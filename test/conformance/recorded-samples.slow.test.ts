// The gate's samples of the suites `histories`, `outcomes` and `odds`, which the full run has in whole.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fisherExact } from '../support/distributions.ts';
import { runHistories } from './histories/run.ts';
import { outcomesSuite, outputOf } from './real-swarm/run.ts';

test.each([
  ['R-O129: a rollback overtakes a restart beside the old task', '1278'],
  ['R-O138: a rejected task is reported again', '2115'],
  ['R-O139: a scale-down removes the slot in progress', '2067'],
  ['three managers lose their leader', '7005'],
])('%s, in history %s', (_, name) => {
  const lines: string[] = [];
  expect(
    runHistories((line) => lines.push(line), [name]),
    lines.join('\n'),
  ).toBe(true);
});

test.each([
  ['R-R154: an engine gives up after its first attempt', 'gives-up-power-cut'],
  ['a killed engine runs no health checks', 'killed-daemon'],
  ['a drain stays within its limit', 's03-drain'],
])('%s, in %s', async (_, name) => {
  const lines: string[] = [];
  expect(await outcomesSuite.run((line) => lines.push(line), [name]), lines.join('\n')).toBe(true);
});

// With these seeds, a worker gives up on a manager shortly before the election, and needs over 15 s for its next session.
test.each(['50', '88'])(
  'R-R186: an abandoned session call marks no worker down, with seed %s',
  async (seed) => {
    const path = join(import.meta.dirname, 'real-swarm/known/new-swarm-60.sh');
    expect((await outputOf({ path }, seed)).join('\n')).toContain('marked down: 0 managers, 0 workers');
  },
);

test("Fisher's test gives the chance of the lady tasting tea", () => {
  expect(fisherExact({ hits: 4, trials: 4 }, { hits: 0, trials: 4 })).toBeCloseTo(2 / 70);
  expect(fisherExact({ hits: 3, trials: 4 }, { hits: 1, trials: 4 })).toBeCloseTo(34 / 70);
});
