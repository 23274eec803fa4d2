// The self-test accepts a lost quorum or a lost node. This test goes further: whatever a generated plan has done,
// an operator can reunite all machines in one swarm, which then settles.

import fc from 'fast-check';
import { test } from 'vitest';
import { expectRecovery } from '../../simulation/cluster/recovery.ts';
import { caseCount, inBothTiers, tierItems } from '../../support/tiers.ts';
import { plans, swarmAfter } from './generated.ts';

test.each(
  tierItems(
    [
      ['any commands', undefined, 30],
      ['elections', 'elections', 8],
      ['membership changes', 'members', 15],
      ['snapshots', 'snapshots', 8],
    ],
    { inGate: (_, i) => i === 1 },
  ),
)('a swarm keeps its invariants and recovers from %s', inBothTiers, async (_what, workload, fullRuns) => {
  await fc.assert(
    fc.asyncProperty(plans(workload), async (plan) => expectRecovery(await swarmAfter(plan))),
    { numRuns: caseCount(Math.ceil(fullRuns / 2), fullRuns) },
  );
});
