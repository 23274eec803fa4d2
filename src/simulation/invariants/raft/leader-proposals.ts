// Only an announced leader writes (I-28; R-R22): every transaction was proposed by the leader of its term,
// after that leader had applied all inherited entries.

import type { Invariant } from '../harness/invariant.ts';

export const leaderProposals: Invariant = {
  id: 'raft/leader-proposals',
  name: 'a transaction is proposed by the announced leader of its term',
  watch(assert) {
    return {
      only: { leader: ['last'] },
      manager({ host, manager, now, before }) {
        if (before === undefined) return;
        const { raft, leadership } = manager;
        for (let index = before.lastIndex + 1; index <= now.lastIndex; index++) {
          const entry = raft.log.entries[index - raft.log.baseIndex - 1];
          if (entry?.kind !== 'normal' || entry.data === null || entry.term !== now.term) continue;
          const { by } = entry.data;
          assert(
            by === raft.id && leadership?.term === entry.term,
            () => `member ${by} proposed entry ${index} on ${host}, announced in term ${leadership?.term}`,
          );
        }
      },
    };
  },
};
