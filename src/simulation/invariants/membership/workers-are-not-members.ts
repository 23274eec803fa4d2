// A demoted manager is removed from the Raft group before it becomes a worker (I-37; R-R132).

import type { Invariant } from '../harness/invariant.ts';

export const workersAreNotMembers: Invariant = {
  id: 'membership/workers-are-not-members',
  name: 'a node that becomes a worker is no longer a member of the Raft group',
  watch(assert, { history }) {
    return {
      committed({ index, events }) {
        for (const event of events) {
          if (event.kind !== 'node' || event.action !== 'update') continue;
          if (event.before.role !== 'manager' || event.after.role !== 'worker') continue;
          const member = [...history.members.values()].find(({ nodeId }) => nodeId === event.id);
          assert(
            member === undefined,
            () =>
              `entry ${index} makes node ${event.id} a worker, but it is still Raft member ${member?.raftId}`,
          );
        }
      },
    };
  },
};
