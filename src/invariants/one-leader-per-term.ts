// Election safety (paper figure 3; I-1, I-23): all entries and heartbeats of a term come from one member, and no manager takes another one
// for the leader of that term.

import { NONE } from '../raft/index.ts';
import { fromLeaders, type Invariant } from './invariant.ts';

export const oneLeaderPerTerm: Invariant = {
  name: 'a term has at most one leader',
  watch(hold) {
    /** By term, the Raft ID of its leader. Kept across restarts. */
    const leaders = new Map<number, number>();
    const leads = (term: number, raftId: number): void => {
      const other = leaders.get(term);
      if (other === undefined) leaders.set(term, raftId);
      else hold(other === raftId, () => `Raft members ${other} and ${raftId} both lead term ${term}`);
    };
    return {
      only: { message: fromLeaders, manager: ['term', 'role', 'leader'] },
      message({ term, from }) {
        leads(term, from);
      },
      manager({ manager, now }) {
        if (now.role === 'leader') leads(now.term, manager.raft.id);
        if (now.leader !== NONE) leads(now.term, now.leader);
      },
    };
  },
};
