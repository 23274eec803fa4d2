// The commit rule (paper §5.3, §5.4.2; I-11): a leader commits an entry of its own term once a majority has
// it on disk. The leader counts itself only when its own disk has the entry too.

import type { Configuration } from '../../raft/index.ts';
import type { Invariant, InvariantContext } from '../harness/invariant.ts';

export const commitQuorum: Invariant = {
  id: 'raft/commit-quorum',
  name: 'a leader commits an entry of its own term only when a majority has saved it',
  watch(assert, context) {
    return {
      only: { leader: ['committed'] },
      manager({ host, manager, now, before }) {
        if (before?.role !== 'leader' || before.term !== now.term) return;
        const index = now.committed;
        const term = context.history.entry(index)?.term;
        assert(
          term === undefined || term === now.term,
          () =>
            `${host}, leader of term ${now.term}, committed entry ${index} of term ${term} by counting replicas`,
        );
        // The event may also have changed the configuration. There is no way to know afterwards which one the
        // leader counted with, so either is accepted.
        const hasQuorum = [before.configuration, manager.raft.configuration].some(
          (configuration) =>
            hasMajority(configuration.voters, index, now.term, context) &&
            (configuration.outgoing.length === 0 ||
              hasMajority(configuration.outgoing, index, now.term, context)),
        );
        assert(
          hasQuorum,
          () =>
            `${host} committed entry ${index}, ${describeReplicas(now.configuration, index, now.term, context)}`,
        );
      },
    };
  },
};

/**
 * Whether a member has saved the entry at `index` that the leader of `term` committed. It has if its log
 * reaches that far and ends with an entry of this term or a later one.
 */
function hasSaved(raftId: number, index: number, term: number, { saved }: InvariantContext): boolean {
  const disk = saved(raftId);
  return disk !== undefined && disk.lastIndex >= index && disk.lastTerm >= term;
}

function hasMajority(
  voters: readonly number[],
  index: number,
  term: number,
  context: InvariantContext,
): boolean {
  let count = 0;
  for (const raftId of voters) if (hasSaved(raftId, index, term, context)) count += 1;
  return 2 * count > voters.length;
}

function describeReplicas(
  { voters }: Configuration,
  index: number,
  term: number,
  context: InvariantContext,
): string {
  const count = voters.filter((raftId) => hasSaved(raftId, index, term, context)).length;
  return `saved by ${count} of ${voters.length} members`;
}
