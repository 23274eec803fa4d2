// What a follower makes of an append (paper figure 2; R-R70): it keeps all entries that do not conflict, and vouches only for those that the
// append has shown to match. It tells a leader of an earlier term of the new one (R-R59).

import { lastIndex, termAt } from '../raft/index.ts';
import { fromLeaders, type Invariant } from './invariant.ts';

export const appendsAreAnsweredTruly: Invariant = {
  name: 'a follower acknowledges and commits what an append has shown to match, and cuts only conflicts',
  watch(hold) {
    /** The follower before the message. */
    let last = 0;
    let committed = 0;
    let conflicts = false;
    let isSaving = false;
    return {
      only: { arriving: fromLeaders, message: fromLeaders },
      arriving(message, { raft: { log }, round }) {
        isSaving = round !== undefined;
        if (message.kind !== 'append') return;
        last = lastIndex(log);
        committed = log.committed;
        conflicts = message.entries.some(({ index, term }) => index <= last && termAt(log, index) !== term);
      },
      message(message, { raft, round, members, self: { host } }, sent) {
        const isLate = message.term < raft.term;
        if ((message.kind !== 'append' && !isLate) || !members.has(message.from)) return;
        // An answer waits for the next round, or for the disk, or has left.
        const answer = (isSaving ? raft.afterSave : (round?.messages ?? sent)).at(-1);
        if (isLate && !isSaving) {
          hold(
            (answer === undefined) === (message.kind === 'snapshot'),
            () =>
              `${host} ${answer === undefined ? 'ignores' : 'answers'} a late ${message.kind} of term ${message.term}`,
          );
        }
        if (isLate || message.kind !== 'append' || raft.leader !== message.from) return;
        const shown = Math.max(committed, message.previousIndex + message.entries.length);
        hold(
          conflicts || lastIndex(raft.log) >= last,
          () => `${host} has cut entry ${last} without a conflict`,
        );
        hold(
          raft.log.committed <= shown,
          () => `${host} commits entry ${raft.log.committed}, and was shown ${shown}`,
        );
        if (answer?.kind !== 'append-response' || answer.rejected) return;
        hold(
          answer.index <= shown,
          () => `${host} acknowledges entry ${answer.index}, and was shown ${shown}`,
        );
      },
    };
  },
};
