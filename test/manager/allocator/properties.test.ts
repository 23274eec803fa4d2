// Allocator properties under random changes of services, tasks and leaders: nothing is allocated twice, and
// every allocation comes from the right pool.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { defects, start, steps, take } from './steps.ts';

test('no address or port is allocated twice', () => {
  fc.assert(
    fc.property(steps, (drawn) => {
      const stage = start();
      for (const step of drawn) {
        take(stage, step);
        expect(defects(stage)).toEqual([]);
      }
    }),
  );
});
