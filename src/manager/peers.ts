// The Raft transport between managers: sending messages, and detecting unreachable peers (R-R37, R-R38). A
// message that expects a response starts a timeout of 2 s for its peer; any message from the peer cancels it.

import type { Member } from '../model/calls.ts';
import { second } from '../model/duration.ts';
import { reportSnapshot, reportUnreachable } from '../raft/index.ts';
import type { ManagerContext } from './context.ts';
import type { RaftMessage } from './peer.ts';
import type { ManagerState } from './state.ts';

/** How long a peer may take to respond (R-R38). */
const responseTimeout = 2 * second;

/** Adds a member. A new peer counts as active until it fails to respond. */
export function connect(manager: ManagerState, member: Member): void {
  manager.members.set(member.raftId, member);
  if (member.raftId !== manager.self.raftId && !manager.peers.has(member.raftId)) {
    manager.peers.set(member.raftId, { active: true, awaitingSince: undefined, snapshotSent: false });
  }
}

export function disconnect(manager: ManagerState, raftId: number): void {
  manager.members.delete(raftId);
  manager.peers.delete(raftId);
}

/** Whether that member is currently reachable from this manager (R-R40). */
export function isMemberReachable({ self, peers }: ManagerState, raftId: number): boolean {
  return raftId === self.raftId || peers.get(raftId)?.active === true;
}

export function expectsResponse(message: RaftMessage): boolean {
  return message.kind === 'append' || message.kind === 'heartbeat' || message.kind === 'snapshot';
}

/** Sends a Raft message to its member. */
export function sendToPeer(context: ManagerContext, manager: ManagerState, message: RaftMessage): void {
  const member = manager.members.get(message.to);
  if (member === undefined) {
    resolve(context, manager, message);
    return;
  }
  const peer = expectsResponse(message) ? manager.peers.get(message.to) : undefined;
  if (peer !== undefined) {
    peer.awaitingSince ??= context.now();
    if (message.kind === 'snapshot') peer.snapshotSent = true;
  }
  context.send(member.host, { kind: 'raft', message });
}

/**
 * Asks a random active peer for the recipient's host (R-R33, R-R45). A restarted manager may not have applied
 * the entry that added the current leader, and that leader commits nothing here until it gets a response.
 */
function resolve(
  context: ManagerContext,
  { removed, peers, members }: ManagerState,
  message: RaftMessage,
): void {
  if (removed.has(message.to)) return;
  const active = [...peers].filter(([, peer]) => peer.active);
  if (active.length === 0) return;
  const [raftId] = active[context.random(`resolve/${context.host}`, active.length)] ?? [];
  const asked = raftId === undefined ? undefined : members.get(raftId);
  if (asked !== undefined) context.send(asked.host, { kind: 'raft.resolve', message });
}

/**
 * Records a message from a peer: everything sent to it before counts as delivered, a snapshot too (R-R38).
 * Raft must be notified, because the response to a snapshot that is by now older than the log does not end
 * Raft's wait. If the snapshot was lost after all, the next probe shows it.
 */
export function markPeerActive({ raft, peers }: ManagerState, raftId: number): void {
  const peer = peers.get(raftId);
  if (peer === undefined) return;
  peer.active = true;
  peer.awaitingSince = undefined;
  if (peer.snapshotSent) reportSnapshot(raft, raftId, true);
  peer.snapshotSent = false;
}

/** At every tick, marks peers whose response has timed out as inactive and reports them to Raft (R-R38). */
export function checkPeerTimeouts(context: ManagerContext, manager: ManagerState): void {
  const now = context.now();
  for (const [raftId, peer] of manager.peers) {
    if (peer.awaitingSince === undefined || now - peer.awaitingSince < responseTimeout) continue;
    peer.active = false;
    peer.awaitingSince = undefined;
    peer.snapshotSent = false;
    reportUnreachable(manager.raft, raftId);
    reportSnapshot(manager.raft, raftId, false);
  }
}
