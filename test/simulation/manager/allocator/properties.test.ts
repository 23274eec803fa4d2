// Allocator properties under random changes of services, tasks and leaders: nothing is allocated twice, and
// every allocation comes from the right pool.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { inBothTiers } from '../../../support/tiers.ts';
import { applyStep, start, steps, violations } from './steps.ts';

test('no address or port is allocated twice', inBothTiers, () => {
  fc.assert(
    fc.property(steps, (drawn) => {
      const stage = start();
      for (const step of drawn) {
        applyStep(stage, step);
        expect(violations(stage)).toEqual([]);
      }
    }),
  );
});
