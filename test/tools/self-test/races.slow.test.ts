// The invariants and `all settled` allow the harmful side of each race.

import { expect, test } from 'vitest';
import { raceLine } from '../../../src/lab/session/races.ts';
import { raceNames } from '../../../src/simulation/model/races.ts';
import { checkTest } from '../../../src/tools/run/check-test.ts';
import { planWorkload } from '../../../src/tools/run/plan-workload.ts';
import { generateWorkloadPlan } from '../../../src/tools/self-test/generate.ts';
import { serviceWorkloads } from '../../../src/tools/self-test/workloads/services.ts';
import { caseCount, firstSeed, inBothTiers, tierItems } from '../../support/tiers.ts';

test.each(tierItems(raceNames))('generated workloads pass with %s forced', inBothTiers, async (name) => {
  const forced = { at: '0s', type: raceLine({ name, mode: 'always' }) };
  for (let i = 0; i < caseCount(1, 15); i++) {
    const seed = `${name}-${firstSeed + i}`;
    const plan = generateWorkloadPlan(
      seed,
      serviceWorkloads.find((each) => each.name === 'updates'),
      () => {},
    );
    const workload = planWorkload({ ...plan, lines: [forced, ...plan.lines] });
    expect.soft((await checkTest({ workload, seed }, { invariants: true })).broken, seed).toBeUndefined();
  }
});
