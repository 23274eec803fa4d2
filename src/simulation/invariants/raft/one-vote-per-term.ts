// A member votes for one candidate per term, even across crashes (paper §5.2; I-2). Only votes that were sent
// count: a vote lost in a crash before it was saved was never cast.

import type { Invariant } from '../harness/invariant.ts';

export const oneVotePerTerm: Invariant = {
  id: 'raft/one-vote-per-term',
  name: 'a member votes for at most one candidate per term, even across restarts',
  watch(assert) {
    /** By voter and term, the candidate. */
    const votes = new Map<string, number>();
    const recordVote = (voter: number, term: number, candidate: number): void => {
      const key = `${voter}/${term}`;
      const first = votes.get(key) ?? candidate;
      votes.set(key, first);
      assert(
        first === candidate,
        () => `member ${voter} voted for ${first} and ${candidate} in term ${term}`,
      );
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
