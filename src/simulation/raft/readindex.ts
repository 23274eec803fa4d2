// ReadIndex: linearizable reads without log entries (thesis 6.4). The leader records its commit index and
// confirms that it is still the leader; the reader waits until that index is applied. Pending reads are keyed
// by their context, as in v3.6.0 (R-R95).

import { assert } from './assert.ts';
import { isJoint } from './configuration.ts';
import { broadcastHeartbeat } from './heartbeat.ts';
import { termAt } from './log.ts';
import { NONE } from './message.ts';
import { send } from './outbox.ts';
import { countVotes } from './quorum.ts';
import type { RaftState } from './state.ts';

/** A read that may be served once `index` is applied. */
export interface ReadState {
  readonly index: number;
  readonly context: string;
}

/** A request to read, of this node or of a follower. */
export interface ReadRequest {
  readonly from: number;
  readonly context: string;
}

/** A read that waits until a quorum has echoed a heartbeat. */
interface PendingRead extends ReadRequest {
  /** The commit index at the time of the request. */
  readonly index: number;
  readonly acknowledgedBy: number[];
}

/** All reads of one node. */
export interface Reads {
  /** Oldest first. Forgotten at every change of role. */
  pending: PendingRead[];
  /** Reads that came before the leader had committed an entry of its own term. */
  postponed: ReadRequest[];
  /** Confirmed reads, to be handed out with the next round. */
  confirmed: ReadState[];
}

/** No reads. etcd: `newReadOnly`. */
export function newReads(): Reads {
  return { pending: [], postponed: [], confirmed: [] };
}

/**
 * Requests a read. The result is an item with the same context in `readStates` of a later round; the context
 * must not be empty and should be unique. The result may never arrive, so the caller must retry. The request
 * is dropped when no leader is known (R-R229). etcd: `RawNode.ReadIndex`.
 */
export function readIndex<D, S>(raft: RaftState<D, S>, context: string): void {
  assert(context !== '', 'a read needs a context');
  handleReadIndex(raft, { from: raft.id, context });
}

/**
 * Handles a read of this node or one that a follower forwarded. etcd: `stepLeader` and `stepFollower`, case
 * `MsgReadIndex`.
 */
export function handleReadIndex<D, S>(raft: RaftState<D, S>, request: ReadRequest): void {
  if (raft.role === 'leader') handleOnLeader(raft, request);
  else if (raft.role === 'follower' && raft.leader !== NONE) {
    const { from, context } = request;
    send(raft, { kind: 'read-index', from, to: raft.leader, term: 0, context });
  }
}

function handleOnLeader<D, S>(raft: RaftState<D, S>, request: ReadRequest): void {
  const { configuration, log, reads } = raft;
  if (configuration.voters.length === 1 && !isJoint(configuration)) respond(raft, request, log.committed);
  else if (termAt(log, log.committed) === raft.term) confirmRead(raft, request);
  // Before its first commit in this term its commit index may lag behind what earlier leaders committed (§8).
  else reads.postponed.push(request);
}

/** etcd: `sendMsgReadIndexResponse`. */
function confirmRead<D, S>(raft: RaftState<D, S>, request: ReadRequest): void {
  const { log, reads } = raft;
  if (raft.config.readOnly === 'lease-based') {
    respond(raft, request, log.committed);
    return;
  }
  // A repeated context keeps the older index.
  if (reads.pending.every((read) => read.context !== request.context)) {
    const { from, context } = request;
    reads.pending.push({ from, context, index: log.committed, acknowledgedBy: [raft.id] });
  }
  broadcastHeartbeat(raft, request.context);
}

/**
 * Resumes the reads that waited for the first commit of this term. etcd: `releasePendingReadIndexMessages`.
 */
export function servePostponedReads<D, S>(raft: RaftState<D, S>): void {
  const { reads } = raft;
  if (reads.postponed.length === 0) return;
  const postponed = reads.postponed;
  reads.postponed = [];
  for (const request of postponed) confirmRead(raft, request);
}

/**
 * The context that heartbeats carry: an echo of the newest read confirms all older ones. etcd:
 * `readOnly.lastPendingRequestCtx`.
 */
export function newestReadContext(reads: Reads): string {
  return reads.pending.at(-1)?.context ?? '';
}

/**
 * A member has echoed `context`: once a quorum has, that read and all older ones are confirmed. etcd:
 * `readOnly.recvAck`, `readOnly.advance`.
 */
export function confirmReads<D, S>(raft: RaftState<D, S>, from: number, context: string): void {
  if (raft.config.readOnly !== 'safe' || context === '') return;
  const { reads } = raft;
  const position = reads.pending.findIndex((read) => read.context === context);
  const read = reads.pending[position];
  if (read === undefined) return;
  const { acknowledgedBy } = read;
  if (!acknowledgedBy.includes(from)) acknowledgedBy.push(from);
  const result = countVotes(raft.progress, (id) => (acknowledgedBy.includes(id) ? true : undefined));
  if (result !== 'won') return;
  for (const confirmed of reads.pending.splice(0, position + 1)) respond(raft, confirmed, confirmed.index);
}

/** etcd: `raft.responseToReadIndexReq`. */
function respond<D, S>(raft: RaftState<D, S>, request: ReadRequest, index: number): void {
  const { from, context } = request;
  if (from === raft.id) raft.reads.confirmed.push({ index, context });
  else send(raft, { kind: 'read-index-response', from: raft.id, to: from, term: raft.term, index, context });
}
