// A leader has the votes of more than half of the voters, each counted once (paper §5.2; R-R65). It starts
// with an entry of its own term, and makes no membership change before it has applied the inherited entries
// (R-R68, R-R96).

import type { Invariant } from '../harness/invariant.ts';

export const electionQuorum: Invariant = {
  id: 'raft/election-quorum',
  name: 'a leader has the votes of a majority, and starts with an entry of its own term',
  watch: (assert, { saved }) => ({
    only: { message: ['vote-response'], leader: ['role'] },
    message({ from }, { raft, self }) {
      const counted = raft.votes.filter((vote) => vote.from === from).length;
      assert(counted <= 1, () => `${self.host} counts member ${from} ${counted} times in term ${raft.term}`);
    },
    manager({ host, manager: { raft }, now, before }) {
      if (before?.role !== 'candidate') return;
      const { voters } = before.configuration;
      // A member's vote is unknown if the member is in a later term or was never seen.
      const possible = voters.filter((voter) => {
        const disk = saved(voter);
        return (
          disk === undefined || disk.term > now.term || (disk.term === now.term && disk.vote === raft.id)
        );
      });
      assert(
        2 * possible.length > voters.length,
        () => `${host} leads term ${now.term} with ${possible.length} of ${voters.length} votes`,
      );
      assert(now.lastTerm === now.term, () => `${host} leads term ${now.term} without an entry of that term`);
      assert(
        raft.pendingChangeIndex >= before.lastIndex,
        () => `${host} would allow a membership change before it has applied entry ${before.lastIndex}`,
      );
    },
  }),
};
