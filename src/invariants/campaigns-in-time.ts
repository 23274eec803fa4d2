// The election timeout (paper §5.2; I-24, R-R51): a manager that hears of no leader and gives no vote stands for election after ET to 2 ET
// - 1 of its own ticks. Ticks in which it may not stand are not counted: while it is outside of the configuration, has a snapshot to
// install or has a change of members to apply.

import type { RaftState } from '../raft/index.ts';
import { ByRaftId } from './by-raft-id.ts';
import { fromLeaders, type Invariant } from './invariant.ts';

interface Patience {
  /** Ticks since it certainly heard of a leader or changed its role. */
  least: number;
  /** Ticks in which it could have stood, since it may last have heard of a leader, changed its role or given a vote. */
  most: number;
}

export const campaignsInTime: Invariant = {
  name: 'a manager without a leader campaigns after one to two election timeouts',
  watch(hold) {
    const patience = new ByRaftId<Patience>();
    return {
      only: { message: fromLeaders, manager: ['term', 'role', 'vote'] },
      message(message, manager) {
        const waits = patience.get(manager.raft.id);
        if (waits === undefined || message.term !== manager.raft.term) return;
        waits.most = 0;
        if (manager.removed.size === 0 || !manager.removed.has(message.from)) waits.least = 0;
      },
      asked({ host, request, term, electionElapsed }, { raft }) {
        hold(
          raft.term !== term || raft.vote === request.from || raft.electionElapsed === electionElapsed,
          () => `${host} refuses member ${request.from}, and begins its timeout anew`,
        );
        const waits = patience.get(raft.id);
        if (waits !== undefined && raft.vote === request.from) waits.most = 0;
      },
      manager({ host, manager, now, before, message }) {
        const { id, config } = manager.raft;
        const waits = patience.get(id);
        if (before === undefined || waits === undefined) {
          // Where a session is opened by another release, a manager may go on with a wait that had begun before.
          const left = manager.raft.randomizedElectionTimeout - manager.raft.electionElapsed;
          patience.set(id, { least: Math.max(0, config.electionTimeout - left), most: 0 });
          return;
        }
        const stands = now.role === 'candidate' || now.role === 'pre-candidate';
        // Two campaigns begin without a timeout: the one after a won pre-vote, and the one that a leader asks for when it hands over.
        const byTime = message === undefined && before.role !== 'pre-candidate';
        if (stands && byTime) {
          hold(
            waits.least + 1 >= config.electionTimeout,
            () => `${host} stands for term ${now.term} after ${waits.least} ticks of silence`,
          );
        }
        if (now.term !== before.term || now.role !== before.role) waits.least = 0;
        waits.most = 0;
      },
      tick({ raft }, host) {
        const waits = patience.get(raft.id);
        if (waits === undefined) return;
        waits.least += 1;
        waits.most = mayStand(raft) ? waits.most + 1 : 0;
        hold(
          waits.most < 2 * raft.config.electionTimeout,
          () => `${host} has waited for ${waits.most} ticks for a leader, and does not stand`,
        );
      },
    };
  },
};

function mayStand({ role, id, configuration, log }: RaftState<unknown, unknown>): boolean {
  // A pre-candidate whose timeout passes asks for pre-votes again and keeps its role.
  if (role === 'leader' || role === 'pre-candidate') return false;
  if (!configuration.voters.includes(id) || log.receivedSnapshot !== null) return false;
  for (let index = log.applied + 1; index <= log.committed; index++) {
    if (log.entries[index - log.baseIndex - 1]?.kind === 'configuration') return false;
  }
  return true;
}
