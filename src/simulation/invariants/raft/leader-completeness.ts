// Leader completeness (paper figure 3; I-10): a leader has every entry that was committed in an earlier term.
// Because logs match, it is enough to check the last of these entries.

import { termAt } from '../../raft/index.ts';
import type { Invariant } from '../harness/invariant.ts';

export const leaderCompleteness: Invariant = {
  id: 'raft/leader-completeness',
  name: 'a new leader has all committed entries',
  watch(assert, { history }) {
    return {
      only: { leader: ['term', 'role'] },
      manager({ host, manager, now }) {
        if (now.role !== 'leader') return;
        for (let index = history.last; index > now.baseIndex; index--) {
          const entry = history.entry(index);
          if (entry === undefined) return;
          // Delayed votes can still elect a leader for a term that is already over. Such a leader need not
          // have what was committed in the meantime.
          if (entry.seenInTerm >= now.term) continue;
          const found = termAt(manager.raft.log, index);
          assert(
            found === entry.term,
            () => `${host} leads term ${now.term} without entry ${index} of term ${entry.term}`,
          );
          return;
        }
      },
    };
  },
};
