// Candidates cannot disrupt a live leader (thesis 4.2.3; I-20, R-R58): a manager that has heard from a leader
// within an election timeout does not move to a candidate's term, unless the request is part of a leadership
// transfer.

import { NONE } from '../../raft/index.ts';
import type { Invariant } from '../harness/invariant.ts';

export const leaderLease: Invariant = {
  name: 'who hears of a leader follows no candidate into another term',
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
