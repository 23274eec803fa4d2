// How a leader handles append responses (R-R59, R-R77, R-R81): a rejection of the latest probe moves `next`
// back at least to the hint, and responses to earlier probes or from earlier terms change nothing. A snapshot
// counts as delivered only once the member has responded.

import { findProgress, type Progress } from '../../raft/index.ts';
import type { Invariant } from '../harness/invariant.ts';

export const appendResponses: Invariant = {
  id: 'raft/append-responses',
  name: 'a leader acts on the response to its latest probe and ignores older ones',
  watch(assert) {
    /** The leader's progress for the sender before the response. */
    let before: Pick<Progress, 'state' | 'match' | 'next'> | undefined;
    /** Members that are being sent a snapshot. */
    const awaiting = new Set<Progress>();
    return {
      only: { arriving: ['append-response'], message: ['append-response'], sent: ['snapshot'] },
      arriving(message, { raft }) {
        const isRejectedOrStale =
          message.kind === 'append-response' && (message.rejected || message.term < raft.term);
        const member = isRejectedOrStale ? findProgress(raft.progress, message.from) : undefined;
        before = member && { state: member.state, match: member.match, next: member.next };
      },
      message(response, { raft, self: { host } }) {
        if (before === undefined || response.kind !== 'append-response' || raft.role !== 'leader') return;
        const now = findProgress(raft.progress, response.from);
        if (now === undefined) return;
        const describe = () =>
          `${host} has match ${now.match} and next ${now.next} after a response of term ${response.term} for entry ${response.index}`;
        assert(now.match === before.match, describe);
        if (before.state !== 'probe' || now.state !== 'probe') return;
        const isLatest = response.term === raft.term && response.index === before.next - 1;
        assert(
          isLatest ? now.next <= Math.max(response.hintIndex, now.match) + 1 : now.next === before.next,
          describe,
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
          assert(
            member.next === member.match + 1,
            () => `${host} treats a snapshot as delivered, but member ${member.id} has not responded`,
          );
        }
      },
    };
  },
};
