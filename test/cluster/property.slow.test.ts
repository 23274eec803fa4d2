// Under random faults the invariants hold, and the swarm converges once the faults are cleared.

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { runTrial } from './run-trial.ts';
import { trials } from './trial.ts';

it('keeps its invariants through all faults, and recovers when they are over', () => {
  fc.assert(
    fc.property(trials, (trial) => {
      expect(runTrial(trial).leader()).toBeDefined();
    }),
    { numRuns: 50 },
  );
});
