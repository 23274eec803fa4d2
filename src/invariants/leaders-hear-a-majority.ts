// Check-quorum (thesis 6.2; I-19, R-R88): a leader that does not hear from a majority for two election timeouts steps down. A change of the
// members and the start of a transfer restart the wait. One that hears from a majority stays, and a new member counts as heard (R-R83).

import type { Configuration } from '../raft/index.ts';
import { NONE } from '../raft/index.ts';
import { ByRaftId } from './by-raft-id.ts';
import type { Invariant } from './invariant.ts';

interface Reign {
  readonly term: number;
  configuration: Configuration;
  /** Its own ticks since it was first seen to lead, and how many of them had passed when the wait last restarted. */
  ticks: number;
  since: number;
  /** By member, the tick of its last answer. */
  readonly answers: ByRaftId<number>;
}

export const leadersHearAMajority: Invariant = {
  name: 'a leader hears of a majority at least every two election timeouts',
  watch(hold) {
    const reigns = new ByRaftId<Reign>();
    return {
      only: { message: ['append-response', 'heartbeat-response'], manager: ['role', 'configuration'] },
      message({ from, term }, { raft }) {
        const reign = reigns.get(raft.id);
        if (reign === undefined || reign.term !== term || raft.role !== 'leader') return;
        reign.answers.set(from, reign.ticks);
      },
      manager({ host, manager: { raft }, now, before }) {
        if (before?.role !== 'leader' || now.term !== before.term) return;
        const { voters } = before.configuration;
        if (now.role !== 'leader') {
          const reign = reigns.get(raft.id);
          if (reign?.term !== now.term) return;
          const heard = voters.filter(
            (voter) => voter === raft.id || reign.answers.get(voter) === reign.ticks,
          );
          hold(
            2 * heard.length <= voters.length,
            () => `${host} steps down, and has just heard of ${heard.length} of ${voters.length}`,
          );
        } else if (now.configuration !== before.configuration) {
          const silent = raft.progress.find(
            ({ id, recentlyActive }) => !recentlyActive && !voters.includes(id),
          );
          hold(silent === undefined, () => `${host} counts the new member ${silent?.id} as silent`);
        }
      },
      leaderTick({ raft }, host) {
        const { id, term, configuration, transferTarget, config } = raft;
        let reign = reigns.get(id);
        if (reign?.term !== term) {
          reign = { term, configuration, ticks: 0, since: 0, answers: new ByRaftId() };
          reigns.set(id, reign);
        }
        reign.ticks += 1;
        if (reign.configuration !== configuration || transferTarget !== NONE) {
          reign.configuration = configuration;
          reign.since = reign.ticks;
        }
        const begin = reign.ticks - 2 * config.electionTimeout;
        if (reign.since >= begin) return;
        const { answers } = reign;
        const { voters } = configuration;
        const heard = voters.filter((voter) => voter === id || (answers.get(voter) ?? begin) > begin);
        hold(
          2 * heard.length > voters.length,
          () => `${host} leads term ${term} and has heard of ${heard.length} of ${voters.length} for so long`,
        );
      },
    };
  },
};
