// A follower may hold entries that the leader does not have, and a heartbeat must not commit them (I-14; R-R72). So a heartbeat never tells
// a commit index above what its recipient is known to have, nor above what is committed.

import { findProgress } from '../raft/index.ts';
import type { Invariant } from './invariant.ts';

export const heartbeatsCommitWhatIsThere: Invariant = {
  name: 'a heartbeat commits only what its recipient is known to have',
  watch(hold, { history, saved, running }) {
    return {
      only: { message: ['heartbeat'] },
      message(message) {
        if (message.kind !== 'heartbeat' || message.commit === 0) return;
        const { commit, from, to, term } = message;
        const told = () => `a heartbeat of member ${from} for member ${to} has commit ${commit}`;
        hold(commit <= history.last, () => `${told()}, committed is ${history.last}`);
        const disk = saved(to);
        hold(
          disk === undefined || commit <= disk.lastIndex,
          () => `${told()}, which has saved up to ${disk?.lastIndex}`,
        );
        const leader = running(from)?.raft;
        if (leader?.role !== 'leader' || leader.term !== term) return;
        const match = findProgress(leader.progress, to)?.match;
        hold(
          match === undefined || commit <= match,
          () => `${told()}, which is known to match up to ${match}`,
        );
      },
    };
  },
};
