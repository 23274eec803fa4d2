// Candidates cannot disrupt a live leader (thesis 4.2.3; I-20, R-R58): a manager that has heard from a leader
// within an election timeout does not move to a candidate's term, unless the request is part of a leadership
// transfer.

import { NONE } from '../../raft/index.ts';
import type { Invariant } from '../harness/invariant.ts';

export const leaderLease: Invariant = {
  id: 'raft/leader-lease',
  name: "a manager that hears from a leader does not move to a candidate's term",
  watch(assert) {
    return {
      voteDecided({ host, request, term, leader, electionElapsed }, { raft }) {
        if (request.transfer || leader === NONE || electionElapsed >= raft.config.electionTimeout) return;
        assert(
          raft.term === term,
          () =>
            `${host} heard from leader ${leader} of term ${term} ${electionElapsed} ticks ago, but followed ${request.from} into term ${raft.term}`,
        );
      },
    };
  },
};
