// The wait before a program runs again, or before `--verify` checks what it has left behind.

import { expect, test } from 'vitest';
import { untilSteadyLeader } from '../../../src/apps/client/repair.ts';
import { hour } from '../../../src/simulation/model/duration.ts';
import { sessionAfter } from '../../lab/shell/run.ts';

test.each([1, 15, 27])(
  'a manager that has returned follows the leader afterwards (seed %i)',
  async (seed) => {
    const { session } = await sessionAfter(
      `lab cluster --managers 3 --workers 0 --seed ${seed}; lab crash manager1; sleep 81; lab restart manager1`,
    );
    const waiting = session.fibers.start(untilSteadyLeader(session.swarm));
    session.fibers.runUntil(() => waiting.end !== undefined, hour);
    expect(session.swarm.managers().map(([, { raft }]) => raft.leader !== 0)).toEqual([true, true, true]);
  },
);
