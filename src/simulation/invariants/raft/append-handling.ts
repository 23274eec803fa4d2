// How a follower handles an append (paper figure 2; R-R70): it keeps every entry that does not conflict, and
// acknowledges and commits only entries that the append proves to match. It replies to a leader of an earlier
// term with the current term (R-R59).

import { isConnected } from '../../manager/peers.ts';
import { lastIndex, termAt } from '../../raft/index.ts';
import { type Invariant, leaderMessageKinds } from '../harness/invariant.ts';

export const appendHandling: Invariant = {
  id: 'raft/append-handling',
  name: 'a follower acknowledges and commits only what an append proves to match, and truncates only conflicting entries',
  watch(assert) {
    /** The follower's state before the message. */
    let last = 0;
    let committed = 0;
    let conflicts = false;
    let isSaving = false;
    return {
      only: { arriving: leaderMessageKinds, message: leaderMessageKinds },
      arriving(message, { raft: { log }, round }) {
        isSaving = round !== undefined;
        if (message.kind !== 'append') return;
        last = lastIndex(log);
        committed = log.committed;
        conflicts = message.entries.some(({ index, term }) => index <= last && termAt(log, index) !== term);
      },
      message(message, manager, sent) {
        const { raft, round, members, self } = manager;
        const { host } = self;
        const isStale = message.term < raft.term;
        if ((message.kind !== 'append' && !isStale) || !members.has(message.from)) return;
        // The response is waiting for the disk, is waiting in the current round, or has been sent.
        const response = (isSaving ? raft.afterSave : (round?.messages ?? sent)).at(-1);
        // A response on a stalled connection never reaches the network (R-R231).
        if (isStale && !isSaving && isConnected(manager, message.from)) {
          assert(
            (response === undefined) === (message.kind === 'snapshot'),
            () =>
              `${host} ${response === undefined ? 'ignores' : 'answers'} a stale ${message.kind} of term ${message.term}`,
          );
        }
        if (isStale || message.kind !== 'append' || raft.leader !== message.from) return;
        const matchedUpTo = Math.max(committed, message.previousIndex + message.entries.length);
        assert(
          conflicts || lastIndex(raft.log) >= last,
          () => `${host} truncated entry ${last} without a conflict`,
        );
        assert(
          raft.log.committed <= matchedUpTo,
          () =>
            `${host} commits entry ${raft.log.committed}, but the append matches only up to ${matchedUpTo}`,
        );
        if (response?.kind !== 'append-response' || response.rejected) return;
        assert(
          response.index <= matchedUpTo,
          () =>
            `${host} acknowledges entry ${response.index}, but the append matches only up to ${matchedUpTo}`,
        );
      },
    };
  },
};
