// What a leader makes of the answers to its appends (R-R59, R-R77, R-R81): a refusal of the latest probe leads back at least to the hint, and
// answers to earlier probes or of earlier terms change nothing. A snapshot counts as arrived only once its member has been heard.

import { findProgress, type Progress } from '../raft/index.ts';
import type { Invariant } from './invariant.ts';

export const progressFollowsAnswers: Invariant = {
  name: 'a leader goes by the answer to its latest probe, and by no older one',
  watch(hold) {
    /** What the leader had on record of the sender before the answer. */
    let before: Pick<Progress, 'state' | 'match' | 'next'> | undefined;
    /** Members that are being sent a snapshot. */
    const awaiting = new Set<Progress>();
    return {
      only: { arriving: ['append-response'], message: ['append-response'], sent: ['snapshot'] },
      arriving(message, { raft }) {
        const isOdd = message.kind === 'append-response' && (message.rejected || message.term < raft.term);
        const member = isOdd ? findProgress(raft.progress, message.from) : undefined;
        before = member && { state: member.state, match: member.match, next: member.next };
      },
      message(answer, { raft, self: { host } }) {
        if (before === undefined || answer.kind !== 'append-response' || raft.role !== 'leader') return;
        const now = findProgress(raft.progress, answer.from);
        if (now === undefined) return;
        const facts = () =>
          `${host} has match ${now.match} and next ${now.next} after an answer of term ${answer.term} for entry ${answer.index}`;
        hold(now.match === before.match, facts);
        if (before.state !== 'probe' || now.state !== 'probe') return;
        const isLatest = answer.term === raft.term && answer.index === before.next - 1;
        hold(
          isLatest ? now.next <= Math.max(answer.hintIndex, now.match) + 1 : now.next === before.next,
          facts,
        );
      },
      sent({ to }, { raft }) {
        const member = findProgress(raft.progress, to);
        if (member !== undefined) awaiting.add(member);
      },
      tick({ raft, peers }, host) {
        for (const member of awaiting) {
          if (member.state === 'snapshot' || !raft.progress.includes(member)) continue;
          awaiting.delete(member);
          if (raft.role !== 'leader' || peers.get(member.id)?.active !== false) continue;
          hold(
            member.next === member.match + 1,
            () => `${host} takes a snapshot for arrived, and member ${member.id} is silent`,
          );
        }
      },
    };
  },
};
