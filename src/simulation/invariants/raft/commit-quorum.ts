// The commit rule (paper §5.3, §5.4.2; I-11): a leader commits an entry of its own term once a majority has
// it on disk. The leader counts itself only when its own disk has the entry too.

import type { Invariant } from '../harness/invariant.ts';

export const commitQuorum: Invariant = {
  id: 'raft/commit-quorum',
  name: 'a leader commits an entry of its own term only when a majority has saved it',
  watch(assert, { history, saved }) {
    /**
     * How many voters have saved the entry at `index` that the leader of `term` committed. A voter has if its log
     * reaches that far and ends with an entry of this term or a later one.
     */
    function countSaved(voters: readonly number[], index: number, term: number): number {
      let count = 0;
      for (const raftId of voters) {
        const disk = saved(raftId);
        if (disk !== undefined && disk.lastIndex >= index && disk.lastTerm >= term) count += 1;
      }
      return count;
    }

    return {
      only: { leader: ['committed'] },
      manager({ host, manager, now, before }) {
        if (before?.role !== 'leader' || before.term !== now.term) return;
        const index = now.committed;
        const term = history.entry(index)?.term;
        assert(
          term === undefined || term === now.term,
          () =>
            `${host}, leader of term ${now.term}, committed entry ${index} of term ${term} by counting replicas`,
        );
        const hasMajority = (voters: readonly number[]): boolean =>
          2 * countSaved(voters, index, now.term) > voters.length;
        // The event may also have changed the configuration. There is no way to know afterwards which one the
        // leader counted with, so either is accepted.
        const hasQuorum = [before.configuration, manager.raft.configuration].some(
          ({ voters, outgoing }) => hasMajority(voters) && (outgoing.length === 0 || hasMajority(outgoing)),
        );
        const { voters } = now.configuration;
        assert(
          hasQuorum,
          () =>
            `${host} committed entry ${index}, saved by ${countSaved(voters, index, now.term)} of ${voters.length} members`,
        );
      },
    };
  },
};
