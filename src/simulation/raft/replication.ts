// The leader's side of log replication: sending entries to each member, handling the responses, and advancing
// the commit index (§5.3, §5.4.2; flow control: R-R76 to R-R86).

import { assert } from './assert.ts';
import type { Proposal } from './entry.ts';
import { toEntry } from './entry.ts';
import { commitTo, findConflict, firstIndex, lastIndex, push, slice, termAt, UNKNOWN_TERM } from './log.ts';
import type { AppendResponse, HeartbeatResponse } from './message.ts';
import { acceptAppend, send } from './outbox.ts';
import {
  acknowledge,
  becomeProbe,
  becomeReplicate,
  becomeSnapshot,
  findProgress,
  freeWindow,
  isPaused,
  noteAppend,
  type Progress,
  retreat,
} from './progress.ts';
import { committedIndex } from './quorum.ts';
import { confirmReads, servePostponedReads } from './readindex.ts';
import { becomeLeader } from './role.ts';
import type { Environment, RaftState } from './state.ts';

/**
 * Makes a candidate leader and sends the empty first entry of its term to every member (§5.4.2, §8; R-R68).
 * etcd: `raft.becomeLeader`.
 */
export function startLeading<D, S>(raft: RaftState<D, S>, env: Environment<D>): void {
  becomeLeader(raft, env);
  const self = findProgress(raft.progress, raft.id);
  assert(self !== undefined, 'only a member can win an election');
  becomeReplicate(self);
  self.recentlyActive = true;
  appendProposal(raft, env, { kind: 'normal', data: null });
}

/** Appends a proposal to the log and sends it to every member (R-R223). etcd: `raft.appendEntry`. */
export function appendProposal<D, S>(
  raft: RaftState<D, S>,
  env: Environment<D>,
  proposal: Proposal<D>,
): void {
  const index = lastIndex(raft.log) + 1;
  push(raft.log, toEntry(proposal, raft.term, index));
  // The leader's own copy counts only when it is durable, as on any member (R-R85).
  acceptAppend(raft, raft.id, index);
  broadcastAppend(raft, env);
}

/**
 * Sends an append, even an empty one, to every other member that is not paused (R-R222). etcd:
 * `raft.bcastAppend`.
 */
export function broadcastAppend<D, S>(raft: RaftState<D, S>, env: Environment<D>): void {
  for (const member of raft.progress) if (member.id !== raft.id) sendAppend(raft, env, member, true);
}

/** Sends new entries, if there are any, to every other member that is not paused (R-R100). */
export function broadcastNewEntries<D, S>(raft: RaftState<D, S>, env: Environment<D>): void {
  for (const member of raft.progress) if (member.id !== raft.id) sendAppend(raft, env, member, false);
}

/**
 * Sends a member the entries after the point up to which its log should match, or a snapshot if they are
 * compacted (§5.3, §7; R-R76). Returns whether anything was sent. etcd: `raft.maybeSendAppend`.
 */
export function sendAppend<D, S>(
  raft: RaftState<D, S>,
  env: Environment<D>,
  member: Progress,
  evenIfEmpty: boolean,
): boolean {
  if (isPaused(member)) return false;
  const { log, config } = raft;
  const previousIndex = member.next - 1;
  const previousTerm = termAt(log, previousIndex);
  if (previousTerm === UNKNOWN_TERM) return sendSnapshot(raft, member);
  const windowFull = member.state === 'replicate' && member.inflight.length >= config.maxInflight;
  const to = windowFull ? previousIndex : lastIndex(log);
  if (to === previousIndex && !evenIfEmpty) return false;
  const entries = slice(log, member.next, to, config.maxAppendBytes, env.sizeOf);
  send(raft, {
    kind: 'append',
    from: raft.id,
    to: member.id,
    term: raft.term,
    previousIndex,
    previousTerm,
    entries,
    commit: log.committed,
  });
  noteAppend(member, entries.length, config.maxInflight);
  member.sentCommit = log.committed;
  return true;
}

/**
 * Sends the newest snapshot, but not to a member that may be gone, because it is the largest message there is
 * (R-R80). etcd: `raft.maybeSendSnapshot`.
 */
function sendSnapshot<D, S>(raft: RaftState<D, S>, member: Progress): boolean {
  if (!member.recentlyActive) return false;
  const snapshot = raft.log.newestSnapshot;
  assert(snapshot !== null, 'a member needs compacted entries and there is no snapshot');
  becomeSnapshot(member, snapshot.index);
  send(raft, { kind: 'snapshot', from: raft.id, to: member.id, term: raft.term, snapshot });
  return true;
}

/**
 * Raises the commit index to what a majority has saved, provided that entry is of the leader's own term
 * (§5.4.2, R-R84). etcd: `raft.maybeCommit`.
 */
export function advanceCommit<D, S>(raft: RaftState<D, S>): boolean {
  const index = committedIndex(raft.progress);
  if (index <= raft.log.committed || termAt(raft.log, index) !== raft.term) return false;
  commitTo(raft.log, index);
  return true;
}

/**
 * Handles the response to an append or a snapshot, the leader's own included (R-R77). etcd: `stepLeader`,
 * case `MsgAppResp`.
 */
export function handleAppendResponse<D, S>(
  raft: RaftState<D, S>,
  env: Environment<D>,
  member: Progress,
  response: AppendResponse,
): void {
  member.recentlyActive = true;
  if (response.rejected) {
    // §5.3, the optimisation for conflicting terms: both sides skip entries that cannot match.
    const { hintIndex, hintTerm } = response;
    const hint = hintTerm > 0 ? findConflict(raft.log, hintIndex, hintTerm) : hintIndex;
    if (retreat(member, response.index, hint)) sendAppend(raft, env, member, true);
    return;
  }
  const advanced = acknowledge(member, response.index);
  if (!advanced && !(member.state === 'probe' && member.match === response.index)) return;
  if (member.state === 'replicate') freeWindow(member, response.index);
  else if (member.state === 'probe' || member.match + 1 >= firstIndex(raft.log)) becomeReplicate(member);
  afterProgress(raft, env, member);
}

function afterProgress<D, S>(raft: RaftState<D, S>, env: Environment<D>, member: Progress): void {
  const { committed } = raft.log;
  if (advanceCommit(raft)) {
    servePostponedReads(raft);
    broadcastAppend(raft, env);
  } else if (member.id !== raft.id && committed > member.sentCommit && member.sentCommit < member.next - 1) {
    sendAppend(raft, env, member, true);
  }
  if (member.id === raft.id) return;
  while (sendAppend(raft, env, member, false));
  if (member.id === raft.transferTarget && member.match === lastIndex(raft.log)) sendTimeoutNow(raft);
}

/** Tells the target of the running transfer to campaign (thesis 3.10). etcd: `raft.sendTimeoutNow`. */
export function sendTimeoutNow<D, S>(raft: RaftState<D, S>): void {
  send(raft, { kind: 'timeout-now', from: raft.id, to: raft.transferTarget, term: raft.term });
}

/**
 * Handles the response to a heartbeat: the member is alive, and is sent entries again if earlier messages
 * were lost (R-R79). etcd: `stepLeader`, case `MsgHeartbeatResp`.
 */
export function handleHeartbeatResponse<D, S>(
  raft: RaftState<D, S>,
  env: Environment<D>,
  member: Progress,
  response: HeartbeatResponse,
): void {
  member.recentlyActive = true;
  member.paused = false;
  if (member.match < lastIndex(raft.log) || member.state === 'probe') sendAppend(raft, env, member, true);
  confirmReads(raft, response.from, response.context);
}

/**
 * Reports that a member could not be reached: a leader that streams entries to it goes back to probing
 * (R-R82). Does nothing on other nodes and for an unknown id. etcd: `RawNode.ReportUnreachable`.
 */
export function reportUnreachable<D, S>(raft: RaftState<D, S>, id: number): void {
  const member = raft.role === 'leader' ? findProgress(raft.progress, id) : undefined;
  if (member?.state === 'replicate') becomeProbe(member);
}

/**
 * Reports whether a snapshot has arrived at a member (R-R81). Does nothing unless one is on its way there.
 * etcd: `RawNode.ReportSnapshot`.
 */
export function reportSnapshot<D, S>(raft: RaftState<D, S>, id: number, arrived: boolean): void {
  const member = raft.role === 'leader' ? findProgress(raft.progress, id) : undefined;
  if (member?.state !== 'snapshot') return;
  if (!arrived) member.pendingSnapshot = 0;
  becomeProbe(member);
  member.paused = true;
}
