// Election timeout (paper §5.2; I-24, R-R51): a manager that hears from no leader and grants no vote
// campaigns after ET to 2 ET - 1 of its own ticks, where ET is the election timeout. Ticks during which it
// cannot campaign do not count: while it is outside the configuration, has a snapshot to install or has a
// membership change to apply.

import type { RaftState } from '../../raft/index.ts';
import { type Invariant, leaderMessageKinds } from '../harness/invariant.ts';
import { RaftIdMap } from '../harness/raft-id-map.ts';

interface ElectionTimer {
  /**
   * Ticks since the last event that definitely reset the manager's timer: a leader's message, or a new term or role.
   * Used to check that the manager does not campaign too early.
   */
  sinceReset: number;
  /**
   * Consecutive ticks on which the manager was allowed to campaign, since the last event that may have reset its timer:
   * a leader's message, a new term or role, or a vote. Used to check that the manager does not campaign too late.
   */
  eligible: number;
}

export const electionTimeout: Invariant = {
  id: 'raft/election-timeout',
  name: 'without a leader, a manager campaigns after one to two election timeouts',
  watch(assert) {
    const timers = new RaftIdMap<ElectionTimer>();
    return {
      only: { message: leaderMessageKinds, manager: ['term', 'role', 'vote'] },
      rephased(managers) {
        for (const { raft } of managers) {
          const timer = timers.get(raft.id);
          if (timer === undefined) continue;
          timer.sinceReset = Math.max(timer.sinceReset, raft.electionElapsed);
          timer.eligible = Math.min(timer.eligible, raft.electionElapsed);
        }
      },
      message(message, manager) {
        const timer = timers.get(manager.raft.id);
        if (timer === undefined || message.term !== manager.raft.term) return;
        timer.eligible = 0;
        if (manager.removed.size === 0 || !manager.removed.has(message.from)) timer.sinceReset = 0;
      },
      voteDecided({ host, request, term, electionElapsed }, { raft }) {
        assert(
          raft.term !== term || raft.vote === request.from || raft.electionElapsed === electionElapsed,
          () => `${host} rejects the vote request of member ${request.from}, but resets its election timer`,
        );
        const timer = timers.get(raft.id);
        if (timer !== undefined && raft.vote === request.from) timer.eligible = 0;
      },
      manager({ host, manager, now, before, message, isForced }) {
        const { id, config } = manager.raft;
        const timer = timers.get(id);
        if (before === undefined || timer === undefined) {
          // In a loaded or copied world, the election timer is already running.
          const { randomizedElectionTimeout, electionElapsed } = manager.raft;
          const shortenedBy = Math.max(0, config.electionTimeout - randomizedElectionTimeout);
          timers.set(id, { sinceReset: electionElapsed + shortenedBy, eligible: 0 });
          return;
        }
        const isCampaigning = now.role === 'candidate' || now.role === 'pre-candidate';
        // A campaign starts without a timeout after a won pre-vote, on a leadership transfer, and by `lab timeout`.
        const isTimeout = message === undefined && before.role !== 'pre-candidate' && !isForced;
        if (isCampaigning && isTimeout) {
          assert(
            timer.sinceReset + 1 >= config.electionTimeout,
            () => `${host} campaigns for term ${now.term} after ${timer.sinceReset} ticks of silence`,
          );
        }
        if (now.term !== before.term || now.role !== before.role) timer.sinceReset = 0;
        timer.eligible = 0;
      },
      tick({ raft }, host) {
        const timer = timers.get(raft.id);
        if (timer === undefined) return;
        timer.sinceReset += 1;
        timer.eligible = canCampaign(raft) ? timer.eligible + 1 : 0;
        assert(
          timer.eligible < 2 * raft.config.electionTimeout,
          () => `${host} has had no leader for ${timer.eligible} ticks, but does not campaign`,
        );
      },
    };
  },
};

function canCampaign({ role, id, configuration, log }: RaftState<unknown, unknown>): boolean {
  // A pre-candidate whose timeout passes asks for pre-votes again and keeps its role.
  if (role === 'leader' || role === 'pre-candidate') return false;
  if (!configuration.voters.includes(id) || log.receivedSnapshot !== null) return false;
  for (let index = log.applied + 1; index <= log.committed; index++) {
    if (log.entries[index - log.baseIndex - 1]?.kind === 'configuration') return false;
  }
  return true;
}
