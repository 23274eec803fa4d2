// Election safety (paper figure 3; I-1, I-23): all appends and heartbeats of a term come from one member, and
// no manager regards another member as the leader of that term.

import { NONE } from '../../raft/index.ts';
import { type Invariant, leaderMessageKinds } from '../harness/invariant.ts';

export const oneLeaderPerTerm: Invariant = {
  id: 'raft/one-leader-per-term',
  name: 'a term has at most one leader',
  watch(assert) {
    /** By term, the Raft ID of its leader. Kept across restarts. */
    const leaders = new Map<number, number>();
    const recordLeader = (term: number, raftId: number): void => {
      const other = leaders.get(term);
      if (other === undefined) leaders.set(term, raftId);
      else assert(other === raftId, () => `Raft members ${other} and ${raftId} both lead term ${term}`);
    };
    return {
      only: { message: leaderMessageKinds, manager: ['term', 'role', 'leader'] },
      message({ term, from }) {
        recordLeader(term, from);
      },
      manager({ manager, now }) {
        if (now.role === 'leader') recordLeader(now.term, manager.raft.id);
        if (now.leader !== NONE) recordLeader(now.term, now.leader);
      },
    };
  },
};
