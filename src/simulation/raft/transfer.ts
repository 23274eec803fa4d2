// Leadership transfer (thesis 3.10): the leader stops taking proposals, brings the target up to date, and
// tells it to campaign at once.

import { lastIndex } from './log.ts';
import { NONE } from './message.ts';
import { send } from './outbox.ts';
import { findProgress, isLearner } from './progress.ts';
import { sendAppend, sendTimeoutNow } from './replication.ts';
import type { Environment, RaftState } from './state.ts';

/**
 * Requests a transfer of leadership to `target`. A follower forwards the request to its leader; when no
 * leader is known, it is dropped. The caller is not notified of the outcome; the transfer is aborted after an
 * election timeout (R-R91 to R-R94). etcd: `RawNode.TransferLeader`.
 */
export function transferLeadership<D, S>(raft: RaftState<D, S>, env: Environment<D>, target: number): void {
  if (raft.role === 'leader') startTransfer(raft, env, target);
  else if (raft.role === 'follower' && raft.leader !== NONE) {
    // `from` carries the target, not the sender (R-R94).
    send(raft, { kind: 'transfer-leader', from: target, to: raft.leader, term: raft.term });
  }
}

/**
 * R-R91. A transfer to the leader itself cancels the one in progress. etcd: `stepLeader`, case
 * `MsgTransferLeader`.
 */
function startTransfer<D, S>(raft: RaftState<D, S>, env: Environment<D>, target: number): void {
  const member = findProgress(raft.progress, target);
  if (member === undefined || isLearner(member) || target === raft.transferTarget) return;
  raft.transferTarget = NONE;
  if (target === raft.id) return;
  raft.electionElapsed = 0;
  raft.transferTarget = target;
  if (member.match === lastIndex(raft.log)) sendTimeoutNow(raft);
  else sendAppend(raft, env, member, true);
}
