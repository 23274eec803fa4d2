// Membership changes under random faults: the invariants hold, and an operator can reunite the swarm
// afterwards.

import fc from 'fast-check';
import { it } from 'vitest';
import { runMembershipTrial } from './run-trial.ts';
import { memberTrials } from './trial.ts';

it('keeps its invariants while members join, leave, are promoted, demoted, removed and left behind', () => {
  fc.assert(fc.property(memberTrials, runMembershipTrial), { numRuns: 50 });
});
