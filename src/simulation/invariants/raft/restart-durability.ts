// A restarted manager recovers what it had saved (paper figure 2, persistent state; I-3, I-15): its term, its
// vote in that term, and its log.

import { lastIndex, termAt, UNKNOWN_TERM } from '../../raft/index.ts';
import type { Invariant } from '../harness/invariant.ts';

export const restartDurability: Invariant = {
  id: 'raft/restart-durability',
  name: "a manager's saved state survives its restart",
  watch(assert) {
    return {
      only: { manager: [] },
      manager({ host, manager, now, savedBefore }) {
        const { term, vote, lastIndex: index, lastTerm } = savedBefore;
        assert(now.term >= term, () => `${host} saved term ${term}, but restarted in term ${now.term}`);
        assert(
          now.term > term || vote === 0 || now.vote === vote,
          () => `${host} saved its vote for ${vote} in term ${term}, but restarted with ${now.vote}`,
        );
        const { log } = manager.raft;
        assert(
          lastIndex(log) >= index,
          () => `${host} saved its log up to ${index}, but restarted with ${lastIndex(log)}`,
        );
        const found = termAt(log, index);
        assert(
          found === UNKNOWN_TERM || lastTerm === UNKNOWN_TERM || found === lastTerm,
          () => `${host} saved entry ${index} of term ${lastTerm}, but restarted with one of term ${found}`,
        );
      },
    };
  },
};
