// What a default campaign finds must not depend on lucky seeds.

import { expect, test } from 'vitest';
import { caseSeeds, firstSeed, inSoak, rotated } from '../../support/tiers.ts';
import { firstViolation } from './first-violation.ts';
import { firstFailingRun, flaws, runBudget } from './flaws.ts';
import { ordinarySystem } from './ordinary-system.ts';

test.each(rotated(flaws, 1))('other seeds find $name too', inSoak, async (flaw) => {
  expect(await firstFailingRun(flaw, firstSeed)).toBeLessThanOrEqual(runBudget(flaw));
});

test.each(caseSeeds(1))(
  '20 seeds miss no violation of system %i that the next 20 find',
  inSoak,
  async (number) => {
    const { script, property } = ordinarySystem(number);
    const violationFrom = (first: number) => firstViolation(script, property, { first, count: 20 });
    if ((await violationFrom(number)) === undefined)
      expect(await violationFrom(number + 20), `${property}\n${script}`).toBeUndefined();
  },
);
