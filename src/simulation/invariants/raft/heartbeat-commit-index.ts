// A follower may have entries that the leader does not, and a heartbeat must not commit them (I-14; R-R72).
// So the commit index in a heartbeat never exceeds the recipient's match index or the real commit index.

import { findProgress } from '../../raft/index.ts';
import type { Invariant } from '../harness/invariant.ts';

export const heartbeatCommitIndex: Invariant = {
  id: 'raft/heartbeat-commit-index',
  name: 'a heartbeat commits only entries that its recipient is known to have',
  watch(assert, { history, saved, running }) {
    return {
      only: { message: ['heartbeat'] },
      message(message) {
        if (message.kind !== 'heartbeat' || message.commit === 0) return;
        const { commit, from, to, term } = message;
        const describe = () => `a heartbeat from member ${from} to member ${to} has commit index ${commit}`;
        assert(
          commit <= history.last,
          () => `${describe()}, but the last committed index is ${history.last}`,
        );
        const disk = saved(to);
        assert(
          disk === undefined || commit <= disk.lastIndex,
          () => `${describe()}, but the recipient has saved only up to ${disk?.lastIndex}`,
        );
        const leader = running(from)?.raft;
        if (leader?.role !== 'leader' || leader.term !== term) return;
        const match = findProgress(leader.progress, to)?.match;
        assert(
          match === undefined || commit <= match,
          () => `${describe()}, but the recipient's match index is ${match}`,
        );
      },
    };
  },
};
