// The entry points of a manager for higher layers. A manager is created by init, by joining or from its disk,
// and then handles events. After each event it runs all the Raft rounds that are ready.

import type { ManagerCall, Member } from '../model/calls.ts';
import { second } from '../model/duration.ts';
import type { CallMessage } from '../model/messages.ts';
import { dialling, portOfAddress } from '../model/networking/manager-port.ts';
import { defaultTicks } from '../model/raft-ticks.ts';
import { awaitElection, type DurableState, restart, SWARM_CONFIG, tick } from '../raft/index.ts';
import { unreachable } from '../sim/assert.ts';
import { createStore, restore } from '../store/store.ts';
import { unused } from './connection.ts';
import type { ManagerBody, ManagerContext } from './context.ts';
import { endLeadership, fireTimer } from './leadership.ts';
import {
  generateRaftId,
  handleJoinerHealthy,
  handleJoinTimeout,
  memberChange,
  memberRemoval,
} from './membership/join.ts';
import type { EntryData, PeerMessage, RaftMessage, SnapshotData } from './peer.ts';
import {
  advanceConnections,
  awaitAcknowledgement,
  checkPeerTimeouts,
  connect,
  connectionAnswered,
  connectionClosed,
  connectionRefused,
  expectsResponse,
  isConnected,
  markPeerActive,
  receivedFromPeer,
  sendToMember,
} from './peers.ts';
import { raftEnvironment } from './raft-environment.ts';
import { stepAndReport } from './raft-notes.ts';
import { campaignIfAlone, expel, roundSaved, runRounds } from './round.ts';
import { blacklistOf, closeSessions, forwardQueuedCalls, retryCalls, routeCall } from './router.ts';
import type { ManagerOptions, ManagerState } from './state.ts';
import { type StoredManager, writeIdentity } from './storage.ts';

/** One Raft tick (R-R1). */
export const tickInterval = second;
/** How long the sender of a vote request may take to respond to a health check (R-R43). */
const voteCheckTimeout = 2 * second;

/**
 * Starts the first manager of a new cluster. Its log begins with the committed entry that makes it a member
 * (R-R101, R-R112).
 */
export function initManager(
  context: ManagerContext,
  identity: Omit<Member, 'raftId'>,
  options: ManagerOptions,
): ManagerState {
  const member = { ...identity, raftId: generateRaftId(context, () => false) };
  const change = memberChange('add-voter', member, member.raftId);
  const entries = [{ kind: 'configuration', term: 1, index: 1, change }] as const;
  const hardState = { term: 1, vote: 0, commit: 1 };
  writeIdentity(context, member, [
    { kind: 'raft.entries', entries },
    { kind: 'raft.hard-state', hardState },
  ]);
  return start(context, { member, snapshot: null, hardState, entries }, options);
}

/**
 * Starts a manager that has just become a member: with an empty log, its new Raft ID and the peers from the
 * join response (R-R122).
 */
export function joinManager(
  context: ManagerContext,
  self: Member,
  members: readonly Member[],
  options: ManagerOptions,
): ManagerState {
  writeIdentity(context, self, []);
  const manager = start(context, { member: self, snapshot: null, hardState: null, entries: [] }, options);
  for (const member of members) connect(manager, member);
  return manager;
}

/** A manager that restarts from what its disk holds (R-R107). */
export function restartManager(
  context: ManagerContext,
  stored: StoredManager,
  options: ManagerOptions,
): ManagerState {
  const manager = start(context, stored, options);
  for (const peer of manager.peers.values()) peer.connection = unused;
  return manager;
}

/**
 * Starts a manager that replaces an earlier one while the machine stays up.
 * @param ticks the ticks until the earlier one would have started an election. All other managers are
 * replaced at the same moment, so the leader becomes leader again.
 */
export function replaceManager(
  context: ManagerContext,
  stored: StoredManager,
  options: ManagerOptions,
  ticks: number,
): ManagerState {
  const manager = start(context, stored, options);
  awaitElection(manager.raft, raftEnvironment(context), ticks);
  runRounds(context, manager);
  return manager;
}

/**
 * Force-new-cluster (R-R150): discards what is not committed, removes every other member by an entry that
 * counts as committed, and restarts the manager alone. If its own membership is not committed yet, it is
 * added in the same way. Services, nodes, tokens and tasks are kept.
 * @param addr what the node advertises from now on. The member's address in the log stays (R-R242).
 */
export function restartAsNewCluster(
  context: ManagerContext,
  manager: ManagerState,
  addr: string,
  options: ManagerOptions,
): ManagerState {
  const { raft } = manager;
  const self = { ...manager.self, addr };
  const { committed } = raft.log;
  const snapshot = raft.log.newestSnapshot;
  const kept = raft.log.entries.filter(
    ({ index }) => index > (snapshot?.index ?? raft.log.baseIndex) && index <= committed,
  );
  const members = committedMembers(manager);
  const changes = members.filter((raftId) => raftId !== self.raftId).map(memberRemoval);
  if (!members.includes(self.raftId)) changes.push(memberChange('add-voter', self, self.raftId));
  const appended = changes.map(
    (change, i) => ({ kind: 'configuration', term: raft.term, index: committed + 1 + i, change }) as const,
  );
  const entries = [...kept, ...appended];
  const hardState = { term: raft.term, vote: raft.vote, commit: committed + appended.length };
  writeIdentity(context, self, [
    ...(snapshot === null ? [] : [{ kind: 'raft.snapshot', snapshot } as const]),
    { kind: 'raft.entries', entries },
    { kind: 'raft.hard-state', hardState },
  ]);
  return start(context, { member: self, snapshot, hardState, entries }, options);
}

/**
 * The Raft IDs of all members, ascending, as they will be once everything committed is applied. Members known
 * only from the join response do not count.
 */
function committedMembers({ raft, store }: ManagerState): number[] {
  const raftIds = new Set(raft.configuration.voters);
  for (const entry of raft.log.entries) {
    if (entry.kind !== 'configuration') continue;
    if (entry.index <= store.version || entry.index > raft.log.committed) continue;
    for (const { type, id } of entry.change?.operations ?? []) {
      if (type === 'remove') raftIds.delete(id);
      else raftIds.add(id);
    }
  }
  return [...raftIds].sort((a, b) => a - b);
}

function start(
  context: ManagerContext,
  stored: StoredManager,
  { preVote, ticks = defaultTicks, life, seed }: ManagerOptions,
): ManagerState {
  const durable: DurableState<EntryData, SnapshotData> = {
    id: stored.member.raftId,
    config: {
      ...SWARM_CONFIG,
      preVote,
      electionTimeout: ticks.electionTick,
      heartbeatInterval: ticks.heartbeatTick,
    },
    hardState: stored.hardState,
    snapshot: stored.snapshot,
    entries: stored.entries,
  };
  const manager: ManagerState = {
    life,
    ...(seed !== undefined && { seed }),
    self: stored.member,
    raft: restart(durable, raftEnvironment(context)),
    store: createStore(),
    members: new Map(),
    removed: new Set(),
    peers: new Map(),
    checks: new Map(),
    nextCheck: 1,
    nextRequest: 1,
    round: undefined,
    elected: false,
    electedAt: undefined,
    brieflyLedAt: undefined,
    leadership: undefined,
    endedLeaderships: 0,
    leaderless: 0,
    waiting: [],
    retrying: false,
    snapshotIndex: stored.snapshot?.index ?? 0,
    expelled: false,
    sessionCalls: undefined,
  };
  if (stored.snapshot !== null) {
    const { data } = stored.snapshot;
    restore(manager.store, data.store);
    for (const member of data.members) connect(manager, member);
    for (const raftId of data.removed) manager.removed.add(raftId);
  }
  context.later(tickInterval, { kind: 'manager.tick', life: manager.life });
  runRounds(context, manager);
  campaignIfAlone(context, manager);
  runRounds(context, manager);
  return manager;
}

/** Ends a manager on a machine that has power: its peers and agents see their connections close (R-R238). */
export function closeManager(context: ManagerContext, manager: ManagerState): void {
  endLeadership(context, manager);
  closeSessions(context, manager);
  const { raftId } = manager.self;
  for (const member of manager.members.values()) {
    if (member.raftId !== raftId) sendToMember(context, manager, member, { kind: 'raft.closed', raftId });
  }
}

/** Handles a timer, a finished disk write or a message of another manager. */
export function handleManager(
  context: ManagerContext,
  manager: ManagerState,
  body: ManagerBody | PeerMessage,
  from: string,
): void {
  if (manager.expelled || ('life' in body && body.life !== manager.life)) return;
  switch (body.kind) {
    case 'manager.tick':
      onTick(context, manager);
      break;
    case 'manager.saved':
      roundSaved(context, manager);
      break;
    case 'manager.retry':
      retryCalls(context, manager);
      break;
    case 'manager.join-limit':
      handleJoinTimeout(context, manager, body.check, body.phase);
      break;
    case 'manager.reactor':
      fireTimer(context, manager, body);
      break;
    case 'raft':
      receive(context, manager, body.message, from);
      break;
    case 'raft.delivered':
      markPeerActive(manager, body.raftId);
      break;
    case 'raft.resolve': {
      const member = manager.members.get(body.message.to);
      const host = member && context.addresses.reach(member);
      if (host !== undefined)
        context.send(
          from,
          dialling<PeerMessage>({ ...body, kind: 'raft.resolved', host }, portOfAddress(member?.addr)),
        );
      break;
    }
    case 'raft.resolved':
      context.send(body.host, dialling<PeerMessage>({ kind: 'raft', message: body.message }, body.port));
      break;
    case 'raft.removed':
      if (body.raftId === manager.self.raftId && !body.blacklist?.includes(manager.self.nodeId))
        expel(context, manager);
      break;
    case 'raft.probe':
      context.send(from, { kind: 'raft.probed', raftId: body.raftId, listening: true });
      break;
    case 'raft.probed':
      if (body.listening) {
        connectionAnswered(manager, body.raftId);
        forwardQueuedCalls(context, manager, body.raftId);
      } else connectionRefused(context, manager, body.raftId);
      break;
    case 'raft.closed':
      connectionClosed(context, manager, body.raftId);
      break;
    case 'raft.check':
      context.send(from, { ...body, kind: 'raft.healthy' });
      break;
    case 'raft.healthy':
      if (body.purpose === 'join') handleJoinerHealthy(context, manager, body.check, body.refused);
      else candidateHealthy(context, manager, body.check);
      break;
    default:
      unreachable(body);
  }
  runRounds(context, manager);
}

/** Handles a call from this host or over the network: it is served, forwarded or held. */
export function callManager(
  context: ManagerContext,
  manager: ManagerState,
  message: CallMessage<ManagerCall>,
): void {
  if (manager.expelled) return;
  // A heartbeat each second stands in for TCP's acknowledgement of a forwarded call. Rarer ones come too late.
  const sender = message.route.at(-1);
  if (message.forwarded && sender !== undefined && manager.raft.config.heartbeatInterval > 1)
    context.send(sender, { kind: 'raft.delivered', raftId: manager.self.raftId });
  routeCall(context, manager, message);
  runRounds(context, manager);
}

function onTick(context: ManagerContext, manager: ManagerState): void {
  context.later(tickInterval, { kind: 'manager.tick', life: manager.life });
  tick(manager.raft, raftEnvironment(context));
  manager.leaderless = manager.raft.leader === 0 ? manager.leaderless + 1 : 0;
  checkPeerTimeouts(context, manager);
  advanceConnections(context, manager, tickInterval);
  const now = context.now();
  for (const [check, { deadline }] of manager.checks) if (now >= deadline) manager.checks.delete(check);
}

/** Filters a message from the network and passes it to Raft (R-R41, R-R42, R-R43). */
function receive(context: ManagerContext, manager: ManagerState, message: RaftMessage, from: string): void {
  if (manager.removed.has(message.from)) {
    const blacklist = blacklistOf(manager);
    context.send(from, {
      kind: 'raft.removed',
      raftId: message.from,
      ...(blacklist.length > 0 && { blacklist }),
    });
    return;
  }
  if (message.to !== manager.self.raftId) {
    // A manager that was rebuilt at its old address responds for its former Raft ID, which therefore counts
    // as reachable (R-N16).
    if (expectsResponse(message)) context.send(from, { kind: 'raft.delivered', raftId: message.to });
    return;
  }
  if (message.kind === 'propose') return;
  receivedFromPeer(manager, message);
  if (message.kind !== 'vote') {
    stepAndReport(context, manager, message);
    return;
  }
  const candidate = manager.members.get(message.from);
  // The health check needs this manager's own connection to the candidate (R-R233).
  if (candidate === undefined || !isConnected(manager, message.from)) return;
  awaitAcknowledgement(manager, message.from);
  const check = manager.nextCheck;
  manager.nextCheck += 1;
  manager.checks.set(check, { message, deadline: context.now() + voteCheckTimeout });
  sendToMember(context, manager, candidate, { kind: 'raft.check', purpose: 'vote', check });
}

/** Passes a held vote request to Raft once its sender has responded to the health check. */
function candidateHealthy(context: ManagerContext, manager: ManagerState, check: number): void {
  const held = manager.checks.get(check);
  if (held === undefined) return;
  manager.checks.delete(check);
  connectionAnswered(manager, held.message.from);
  stepAndReport(context, manager, held.message);
}
