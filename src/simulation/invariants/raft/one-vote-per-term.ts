// A member votes for one candidate per term, even across crashes (paper §5.2; I-2). Only votes that were sent
// count: a vote lost in a crash before it was saved was never cast.

import type { Invariant } from '../harness/invariant.ts';

export const oneVotePerTerm: Invariant = {
  id: 'raft/one-vote-per-term',
  name: 'a member votes for at most one candidate per term, even across restarts',
  watch(assert) {
    /** By voter, then by term, the candidate. */
    const votes = new Map<number, Map<number, number>>();
    const recordVote = (voter: number, term: number, candidate: number): void => {
      let terms = votes.get(voter);
      if (terms === undefined) {
        terms = new Map();
        votes.set(voter, terms);
      }
      const other = terms.get(term);
      if (other === undefined) terms.set(term, candidate);
      else {
        assert(
          other === candidate,
          () => `member ${voter} voted for ${other} and ${candidate} in term ${term}`,
        );
      }
    };
    return {
      only: { message: ['vote', 'vote-response'] },
      message(message) {
        const { kind, from, to, term } = message;
        if (kind === 'vote' && !message.preVote) recordVote(from, term, from);
        if (kind === 'vote-response' && !message.preVote && message.granted) recordVote(from, term, to);
      },
    };
  },
};
