// The outboxes of a node (R-R219): messages that leave with the next round, and responses of the node to
// itself.

import { assert } from './assert.ts';
import type { Message } from './message.ts';
import type { RaftState } from './state.ts';

/**
 * Queues any message except a response to an append or a vote request. Such a message does not depend on
 * durable state, but it is still sent with the next round. etcd: `raft.send`.
 */
export function send<D, S>(raft: RaftState<D, S>, message: Message<D, S>): void {
  assert(message.to !== raft.id, 'only responses may be addressed to the node itself');
  raft.immediate.push(message);
}

/**
 * Queues a response to an append or a vote request. The state that it acknowledges must be durable before it
 * is sent, or before it is counted if it is addressed to the node itself (R-R105, R-R106). etcd: `raft.send`.
 */
export function sendAfterSave<D, S>(raft: RaftState<D, S>, message: Message<D, S>): void {
  if (message.to === raft.id) raft.ownResponses.push(message);
  else raft.afterSave.push(message);
}

/** Queues the response to a vote request; `to` may be the node itself. */
export function sendVoteResponse<D, S>(
  raft: RaftState<D, S>,
  to: number,
  term: number,
  preVote: boolean,
  granted: boolean,
): void {
  sendAfterSave(raft, { kind: 'vote-response', from: raft.id, to, term, preVote, granted });
}

/** Queues the acceptance of everything up to `index`; `to` may be the node itself (R-R223, R-R224). */
export function acceptAppend<D, S>(raft: RaftState<D, S>, to: number, index: number): void {
  sendAfterSave(raft, {
    kind: 'append-response',
    from: raft.id,
    to,
    term: raft.term,
    index,
    rejected: false,
    hintIndex: 0,
    hintTerm: 0,
  });
}
