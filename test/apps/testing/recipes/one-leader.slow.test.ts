import { holds, type Lab, plans } from 'swarmlab/testing';
import { test } from 'vitest';

function setup(lab: Lab): void {
  const leaderOfTerm = new Map<number, string>();
  lab.invariant('one leader for each term', () => {
    const leaders = lab.raftState().filter(({ role }) => role === 'leader');
    for (const { name, term } of leaders) if (!leaderOfTerm.has(term)) leaderOfTerm.set(term, name);
    return leaders.every(({ name, term }) => leaderOfTerm.get(term) === name);
  });
  // After a power cut, two managers ask for votes at the same moment.
  lab.crash(...lab.managers());
  lab.repair();
  lab.timeout('manager2', 'manager3');
  lab.untilStableLeader();
}

test('each term has at most one leader', async () => {
  const faults = { kinds: ['crash', 'isolate', 'partition'] } as const;
  await holds().assert(plans({ managers: [5], workers: [0], setup, faults }), { numRuns: 20 });
}, 60_000);
