// The commit rule (paper §5.3, §5.4.2; I-11): a leader commits an entry of its own term once a majority has it on disk. The leader counts
// itself only when its own disk has it too.

import type { Configuration } from '../raft/index.ts';
import type { Invariant, Records } from './invariant.ts';

export const commitsNeedAQuorum: Invariant = {
  name: 'a leader commits what a majority of the members has saved',
  watch(hold, records) {
    return {
      only: { leader: ['committed'] },
      manager({ host, manager, now, before }) {
        if (before?.role !== 'leader' || before.term !== now.term) return;
        const index = now.committed;
        const term = records.history.entry(index)?.term;
        hold(
          term === undefined || term === now.term,
          () => `${host}, leader of term ${now.term}, committed entry ${index} of term ${term} by counting`,
        );
        // The event may have changed the configuration too. It cannot be told afterwards which of the two was used for counting, so either
        // will do.
        const agreed = [before.configuration, manager.raft.configuration].some(
          (configuration) =>
            hasMajority(configuration.voters, index, now.term, records) &&
            (configuration.outgoing.length === 0 ||
              hasMajority(configuration.outgoing, index, now.term, records)),
        );
        hold(
          agreed,
          () => `${host} committed entry ${index}, ${holders(now.configuration, index, now.term, records)}`,
        );
      },
    };
  },
};

/**
 * Whether a member has saved the entry at `index` that the leader of `term` has committed. It has if its log reaches that far and ends with
 * an entry of this term or a later one.
 */
function holds(raftId: number, index: number, term: number, { saved }: Records): boolean {
  const disk = saved(raftId);
  return disk !== undefined && disk.lastIndex >= index && disk.lastTerm >= term;
}

function hasMajority(voters: readonly number[], index: number, term: number, records: Records): boolean {
  let count = 0;
  for (const raftId of voters) if (holds(raftId, index, term, records)) count += 1;
  return 2 * count > voters.length;
}

function holders({ voters }: Configuration, index: number, term: number, records: Records): string {
  const count = voters.filter((raftId) => holds(raftId, index, term, records)).length;
  return `saved by ${count} of ${voters.length} members`;
}
