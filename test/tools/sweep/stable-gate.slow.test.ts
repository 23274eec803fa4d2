// The README's test has the same caveats with every seed, so it can be a gate.

import { holds, plans } from 'swarmlab/testing';
import { expect, test } from 'vitest';
import { caseCount, caseSeeds, inFullRun } from '../../support/tiers.ts';

const seeds = caseSeeds(1, 2);

test.each(seeds)('with seed %i it has no caveat to accept', inFullRun, async (seed) => {
  const swarms = plans({
    managers: [3, 5],
    workers: [2, 3, 4, 5, 6],
    setup: ['docker service create --name web --replicas 3 nginx'],
  });
  const properties = holds('web.running >= 1 within 2m', 'eventually web.running = 3', {
    failOn: 'caveat',
    accept: [],
  });
  await properties.assert(swarms, { seed, numRuns: caseCount(20, 100) });
  expect([properties.verdict, properties.caveats]).toEqual(['held', []]);
});
