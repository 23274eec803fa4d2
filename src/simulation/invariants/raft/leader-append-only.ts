// Leader append-only (paper figure 3; I-8): a leader never removes or replaces an entry of its log.

import { termAt, UNKNOWN_TERM } from '../../raft/index.ts';
import type { Invariant } from '../harness/invariant.ts';

export const leaderAppendOnly: Invariant = {
  id: 'raft/leader-append-only',
  name: 'a leader never removes or replaces an entry of its log',
  watch(assert) {
    return {
      only: { leader: ['last'] },
      manager({ host, manager, now, before }) {
        if (before?.role !== 'leader' || before.term !== now.term) return;
        const { lastIndex, lastTerm } = before;
        const found = termAt(manager.raft.log, lastIndex);
        assert(
          now.lastIndex >= lastIndex && (found === lastTerm || found === UNKNOWN_TERM),
          () => `${host}, leader of term ${now.term}, lost entry ${lastIndex} of term ${lastTerm}`,
        );
      },
    };
  },
};
