// The Raft transport between managers: sending messages, and detecting unreachable peers (R-R37, R-R38). A
// message that expects a response starts a timeout of 2 s for its peer; any message from the peer cancels it.
// Messages go out only while the connection to the peer is usable (connection.ts).

import type { ManagerCall, Member } from '../model/calls.ts';
import { second } from '../model/duration.ts';
import type { CallMessage } from '../model/messages.ts';
import { dialling, portOfAddress } from '../model/networking/manager-port.ts';
import { NONE, reportSnapshot, reportUnreachable } from '../raft/index.ts';
import type { RecordedPeer } from '../sim/addresses.ts';
import {
  advanceConnection,
  afterRefusal,
  afterSend,
  hasFailed,
  idle,
  isStalled,
  isUsable,
  unused,
} from './connection.ts';
import type { ManagerContext } from './context.ts';
import type { PeerMessage, RaftMessage } from './peer.ts';
import type { ManagerState } from './state.ts';

/** How long a peer may take to respond (R-R38). */
const responseTimeout = 2 * second;

/** Adds a member. A new peer counts as active until it fails to respond. */
export function connect(manager: ManagerState, member: Member): void {
  manager.members.set(member.raftId, member);
  if (member.raftId !== manager.self.raftId && !manager.peers.has(member.raftId)) {
    manager.peers.set(member.raftId, {
      active: true,
      awaitingSince: undefined,
      snapshotSent: false,
      connection: idle,
      queued: undefined,
      source: undefined,
    });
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
  const peer = manager.peers.get(message.to);
  const isSent = isConnected(manager, message.to);
  if (peer !== undefined && (expectsResponse(message) || !isSent)) {
    peer.awaitingSince ??= context.now();
    if (message.kind === 'snapshot') peer.snapshotSent = true;
  }
  // gRPC fails the request at once, so a new leader knows from the start that the old one refuses connections.
  if (message.kind === 'vote' && peer !== undefined && hasFailed(peer.connection)) peer.active = false;
  if (!isSent) return;
  // The recipient of a vote request responds with a health check.
  if (expectsResponse(message) || message.kind === 'vote') awaitAcknowledgement(manager, message.to);
  sendToMember(context, manager, member, { kind: 'raft', message });
}

type Outgoing = PeerMessage | CallMessage<ManagerCall>;

/** Sends to the machine that has the recorded address now, if there is one (R-R242). */
export function sendToAddress(context: ManagerContext, peer: RecordedPeer, body: Outgoing): void {
  const host = context.addresses.reach(peer);
  if (host !== undefined) context.send(host, dialling(body, portOfAddress(peer.addr)));
}

/** Sends over the connection to a member. It carries nothing once this machine has given up its own address. */
export function sendToMember(
  context: ManagerContext,
  { peers }: ManagerState,
  member: Member,
  body: Outgoing,
): void {
  const peer = peers.get(member.raftId);
  const own = context.addresses.current(context.host);
  if (peer !== undefined) peer.source ??= own;
  if (peer === undefined || peer.source === own) sendToAddress(context, member, body);
}

/** Whether a message to that member gets onto the network (R-R231). */
export function isConnected({ peers }: ManagerState, raftId: number): boolean {
  const peer = peers.get(raftId);
  return peer === undefined || isUsable(peer.connection);
}

/** Whether calls that were forwarded to that member still wait, without an answer or an error (R-R235). */
export function holdsCalls({ peers }: ManagerState, raftId: number): boolean {
  const peer = peers.get(raftId);
  return peer !== undefined && isStalled(peer.connection);
}

/** Records that data is on its way to a peer. If the peer stays silent, the connection stalls. */
export function awaitAcknowledgement({ peers }: ManagerState, raftId: number, isFirstSession?: true): void {
  const peer = peers.get(raftId);
  if (peer !== undefined) peer.connection = afterSend(peer.connection, isFirstSession);
}

/**
 * Records a Raft message from a peer. A response proves that the connection to the peer works. A request
 * arrives on the peer's own connection, and does not revive a stalled one (R-R233).
 */
export function receivedFromPeer(manager: ManagerState, { kind, from }: RaftMessage): void {
  const isResponse = kind === 'append-response' || kind === 'heartbeat-response' || kind === 'vote-response';
  if (isResponse || isConnected(manager, from)) markPeerActive(manager, from);
}

/** Records the answer to a retransmission, a connection attempt or a health check (R-R232). */
export function connectionAnswered({ peers }: ManagerState, raftId: number): void {
  const peer = peers.get(raftId);
  if (peer === undefined) return;
  if (!isUsable(peer.connection)) peer.active = true;
  peer.connection = idle;
}

/** Records that the peer's machine is up, but runs no manager (R-R234). */
export function connectionRefused(context: ManagerContext, { peers }: ManagerState, raftId: number): void {
  const peer = peers.get(raftId);
  if (peer !== undefined) peer.connection = afterRefusal(peer.connection, jitter(context));
}

/**
 * Records that a peer has closed its connection (R-R238). gRPC dials again for the next message. Between a leader
 * and its follower that is at once, so the attempt is refused.
 */
export function connectionClosed(context: ManagerContext, manager: ManagerState, raftId: number): void {
  const peer = manager.peers.get(raftId);
  if (peer === undefined) return;
  peer.connection = unused;
  const { leader, id } = manager.raft;
  if (leader === raftId || leader === id) connectionRefused(context, manager, raftId);
}

/** At every tick, advances the timers of the connections, and sends the packets that are due. */
export function advanceConnections(context: ManagerContext, manager: ManagerState, interval: number): void {
  for (const [raftId, peer] of manager.peers) {
    // A manager dials every member, also a follower to which it has nothing to send.
    peer.source ??= context.addresses.current(context.host);
    if (peer.connection.state === 'idle') continue;
    const hasLeader = manager.raft.leader !== NONE;
    const { connection, probe } = advanceConnection(peer.connection, interval, jitter(context), hasLeader);
    peer.connection = connection;
    if (connection.state === 'dialing') peer.source = undefined;
    const member = manager.members.get(raftId);
    if (probe && member !== undefined) sendToMember(context, manager, member, { kind: 'raft.probe', raftId });
  }
}

function jitter(context: ManagerContext): (bound: number) => number {
  return (bound) => context.random(`reconnect/${context.host}`, bound);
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
  if (asked !== undefined) sendToAddress(context, asked, { kind: 'raft.resolve', message });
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
  peer.connection = idle;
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
