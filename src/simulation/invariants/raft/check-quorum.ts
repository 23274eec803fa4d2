// Check-quorum (thesis 6.2; I-19, R-R88): a leader that does not hear from a majority for two election
// timeouts steps down. A membership change or the start of a leadership transfer restarts the period. A
// leader that hears from a majority stays leader, and a new member counts as active (R-R83).

import type { Configuration } from '../../raft/index.ts';
import { NONE } from '../../raft/index.ts';
import type { Invariant } from '../harness/invariant.ts';
import { RaftIdMap } from '../harness/raft-id-map.ts';

interface LeaderTerm {
  readonly term: number;
  configuration: Configuration;
  /** Ticks since it was first seen as leader. `since` is the tick at which the period last restarted. */
  ticks: number;
  since: number;
  /** By member, the tick of its last response. */
  readonly responses: RaftIdMap<number>;
}

export const checkQuorum: Invariant = {
  id: 'raft/check-quorum',
  name: 'a leader hears from a majority at least every two election timeouts',
  watch(assert) {
    const leaderTerms = new RaftIdMap<LeaderTerm>();
    return {
      only: { message: ['append-response', 'heartbeat-response'], manager: ['role', 'configuration'] },
      message({ from, term }, { raft }) {
        const leaderTerm = leaderTerms.get(raft.id);
        if (leaderTerm === undefined || leaderTerm.term !== term || raft.role !== 'leader') return;
        leaderTerm.responses.set(from, leaderTerm.ticks);
      },
      manager({ host, manager: { raft }, now, before }) {
        if (before?.role !== 'leader' || now.term !== before.term) return;
        const { voters } = before.configuration;
        if (now.role !== 'leader') {
          const leaderTerm = leaderTerms.get(raft.id);
          if (leaderTerm?.term !== now.term) return;
          const heard = voters.filter(
            (voter) => voter === raft.id || leaderTerm.responses.get(voter) === leaderTerm.ticks,
          );
          assert(
            2 * heard.length <= voters.length,
            () => `${host} steps down, but has just heard from ${heard.length} of ${voters.length}`,
          );
        } else if (now.configuration !== before.configuration) {
          const inactive = raft.progress.find(
            ({ id, recentlyActive }) => !recentlyActive && !voters.includes(id),
          );
          assert(inactive === undefined, () => `${host} counts the new member ${inactive?.id} as inactive`);
        }
      },
      leaderTick({ raft }, host) {
        const { id, term, configuration, transferTarget, config } = raft;
        let leaderTerm = leaderTerms.get(id);
        if (leaderTerm?.term !== term) {
          leaderTerm = { term, configuration, ticks: 0, since: 0, responses: new RaftIdMap() };
          leaderTerms.set(id, leaderTerm);
        }
        leaderTerm.ticks += 1;
        if (leaderTerm.configuration !== configuration || transferTarget !== NONE) {
          leaderTerm.configuration = configuration;
          leaderTerm.since = leaderTerm.ticks;
        }
        const periodStart = leaderTerm.ticks - 2 * config.electionTimeout;
        if (leaderTerm.since >= periodStart) return;
        const { responses } = leaderTerm;
        const { voters } = configuration;
        const heard = voters.filter(
          (voter) => voter === id || (responses.get(voter) ?? periodStart) > periodStart,
        );
        assert(
          2 * heard.length > voters.length,
          () =>
            `${host} leads term ${term}, but heard from only ${heard.length} of ${voters.length} voters in two election timeouts`,
        );
      },
    };
  },
};
