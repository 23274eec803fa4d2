// A manager grants its vote to the first candidate of a term whose log is at least as up to date as its own,
// unless it knows that term's leader (paper §5.2, §5.4.1; R-R61 to R-R63). A wrong vote rarely elects a wrong
// leader, so each vote is checked individually.

import { lastIndex, lastTerm, NONE } from '../../raft/index.ts';
import type { Invariant } from '../harness/invariant.ts';

export const voteGranting: Invariant = {
  id: 'raft/vote-granting',
  name: 'a vote goes to the first candidate whose log is not behind, and to no other',
  watch: (assert) => ({
    voteDecided({ host, request, term, vote, leader, electionElapsed }, { raft }) {
      const isNewTerm = request.term > term;
      const isLeased = leader !== NONE && electionElapsed < raft.config.electionTimeout && !request.transfer;
      if (request.preVote || request.term < term || (isNewTerm ? isLeased : vote === request.from)) return;
      const ahead = request.lastTerm - lastTerm(raft.log) || request.lastIndex - lastIndex(raft.log);
      const shouldGrant = ahead >= 0 && (isNewTerm || (vote === NONE && leader === NONE));
      const isGranted = raft.term === request.term && raft.vote === request.from;
      assert(
        isGranted === shouldGrant,
        () =>
          `${host} ${isGranted ? 'wrongly grants' : 'wrongly denies'} member ${request.from} its vote in term ${request.term}`,
      );
      assert(
        !isGranted || raft.electionElapsed === 0,
        () => `${host} voted, but did not reset its election timer`,
      );
    },
  }),
};
