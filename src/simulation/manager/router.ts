// Call routing: the leader serves a call; any other manager forwards it once to the leader, or holds it while
// no leader is known. The receiver of a forwarded command serves it, even if it no longer leads (R-R29 to R-R31).

import type {
  CloseLogsCall,
  ControlChange,
  LogsCall,
  ManagerCall,
  ManagerReply,
  Member,
} from '../model/calls.ts';
import { noLeader } from '../model/calls.ts';
import { second } from '../model/duration.ts';
import { agentCallTimeout, type CallError, type CallMessage } from '../model/messages.ts';
import { assert } from '../sim/assert.ts';
import { hasFailed, isUsable } from './connection.ts';
import type { ManagerContext } from './context.ts';
import { handleQuery } from './control/query.ts';
import { subscribe, unsubscribe } from './dispatcher/logs.ts';
import { connectionRefused, lostLeadership } from './error-messages.ts';
import { HostLeaderContext } from './leader-context.ts';
import { dispatch } from './leadership.ts';
import { requestJoin } from './membership/join.ts';
import { awaitAcknowledgement, sendToMember } from './peers.ts';
import { sendReply } from './reply.ts';
import type { Leadership, ManagerState, Peer, WaitingCall } from './state.ts';

/** The pause before held calls are tried again. */
const retryInterval = second;
/** The daemon's timeout for every request that needs a manager (R-R207). */
const callTimeout = 20 * second;
/** After more consecutive ticks than this without a leader, calls fail at once (R-R29). */
const leaderlessTicks = 10;

/** Handles a call from this host or over the network. */
export function routeCall(
  context: ManagerContext,
  manager: ManagerState,
  message: CallMessage<ManagerCall>,
): void {
  if (isRetransmission(manager, message) || tryCall(context, manager, message)) return;
  if (manager.leaderless > leaderlessTicks) {
    reject(context, message, { code: 'Unknown', message: noLeader });
    return;
  }
  const { call } = message;
  const timeout = call.method === 'dispatcher.session' ? (call.timeLeft ?? agentCallTimeout) : callTimeout;
  manager.waiting.push({ message, deadline: context.now() + timeout });
  scheduleRetry(context, manager);
}

/** Records an agent's session call, and says whether it has arrived before (R-R240). */
function isRetransmission(
  manager: ManagerState,
  { call, route, forwarded }: CallMessage<ManagerCall>,
): boolean {
  const [host] = route;
  if (call.method !== 'dispatcher.session' || forwarded || host === undefined) return false;
  if (manager.sessionCalls?.get(host) === call.id) return true;
  manager.sessionCalls = (manager.sessionCalls ?? new Map<string, number>()).set(host, call.id);
  return false;
}

/** Breaks the sessions of the agents that are connected to this manager. */
export function closeSessions(context: ManagerContext, { sessionCalls = new Map() }: ManagerState): void {
  const error = { code: 'Unavailable', message: 'error reading from server: EOF' } as const;
  for (const [host, id] of sessionCalls)
    sendReply(context, [host], { method: 'dispatcher.error', id, error });
}

/** Tries the held calls again. */
export function retryCalls(context: ManagerContext, manager: ManagerState): void {
  manager.retrying = false;
  const waiting = manager.waiting.splice(0);
  for (const call of waiting) {
    // The agent has cancelled its stream, so the call must not register the node (R-R186).
    if (call.message.call.method === 'dispatcher.session' && context.now() >= call.deadline) continue;
    if (tryCall(context, manager, call.message)) continue;
    if (context.now() >= call.deadline) {
      reject(context, call.message, { code: 'DeadlineExceeded', message: 'context deadline exceeded' });
    } else manager.waiting.push(call);
  }
  scheduleRetry(context, manager);
}

function scheduleRetry(context: ManagerContext, manager: ManagerState): void {
  if (manager.retrying || manager.waiting.length === 0) return;
  manager.retrying = true;
  context.later(retryInterval, { kind: 'manager.retry', life: manager.life });
}

/** The leader that a manager knows and considers reachable; undefined on the leader itself. */
export function reachableLeader({ raft, members, peers }: ManagerState): Member | undefined {
  return peers.get(raft.leader)?.active === true ? members.get(raft.leader) : undefined;
}

/** Serves or forwards a call; false when no leader is known or reachable. */
function tryCall(context: ManagerContext, manager: ManagerState, message: CallMessage<ManagerCall>): boolean {
  if (manager.raft.role === 'leader' || (message.forwarded && !hasRemoteProxy(message.call))) {
    serve(context, manager, message);
    return true;
  }
  const leader = reachableLeader(manager);
  if (leader === undefined) return false;
  if (message.forwarded) {
    const error = `more than one redirect to leader from: ${message.route.join(', ')}`;
    reject(context, message, { code: 'ResourceExhausted', message: error });
    return true;
  }
  const peer = manager.peers.get(leader.raftId);
  assert(peer !== undefined, 'a reachable leader is a peer');
  const { call } = message;
  if (hasFailed(peer.connection)) {
    // A single call waits for a leader that answers, and a stream fails (R-R239).
    if (call.method !== 'dispatcher.session') return false;
    reject(context, message, connectionRefused(leader.addr));
  } else if (isUsable(peer.connection)) forward(context, manager, leader, message);
  else {
    const deadline = context.now() + (call.method.startsWith('dispatcher.') ? agentCallTimeout : callTimeout);
    peer.queued = [...unexpired(context, peer), { message, deadline }];
  }
  return true;
}

/**
 * Whether a call from another machine passes SwarmKit's Raft proxy, which looks for the leader. The Control API and
 * the subscriptions to logs have that proxy only on the local socket (R-R31).
 */
function hasRemoteProxy({ method }: ManagerCall): boolean {
  switch (method) {
    case 'dispatcher.session':
    case 'dispatcher.heartbeat':
    case 'dispatcher.assignments':
    case 'dispatcher.report':
    case 'dispatcher.publish':
    case 'swarm.root':
    case 'swarm.join':
    case 'swarm.renew':
    case 'raft.join':
    case 'network.attach':
    case 'network.detach':
      return true;
    default:
      return false;
  }
}

/** A forwarded call shares the connection with Raft's messages (R-R235). */
function forward(
  context: ManagerContext,
  manager: ManagerState,
  member: Member,
  message: CallMessage<ManagerCall>,
): void {
  awaitAcknowledgement(manager, member.raftId, message.isFirstSession);
  const route = message.route.at(-1) === context.host ? message.route : [...message.route, context.host];
  sendToMember(context, manager, member, { kind: 'call', route, forwarded: true, call: message.call });
}

/** Sends the calls that a stalled connection has held up, unless their callers have given up. */
export function forwardQueuedCalls(context: ManagerContext, manager: ManagerState, raftId: number): void {
  const peer = manager.peers.get(raftId);
  const member = manager.members.get(raftId);
  if (peer === undefined || member === undefined) return;
  for (const { message } of unexpired(context, peer)) forward(context, manager, member, message);
  peer.queued = undefined;
}

function unexpired(context: ManagerContext, { queued = [] }: Peer): readonly WaitingCall[] {
  return queued.filter(({ deadline }) => context.now() < deadline);
}

/** Serves a call. A manager without a running leadership can read but not write (R-R28, R-R31). */
function serve(context: ManagerContext, manager: ManagerState, message: CallMessage<ManagerCall>): void {
  const { call, route } = message;
  if (isOwnCall(call) && blacklistOf(manager).includes(call.nodeId)) {
    const error = `node ${call.nodeId} was removed from swarm`;
    reject(context, message, { code: 'PermissionDenied', message: error });
    return;
  }
  switch (call.method) {
    case 'get':
    case 'list':
      handleQuery(context, manager, call, route);
      return;
    case 'swarm.root':
    case 'swarm.join':
    case 'swarm.renew':
      if (manager.leadership === undefined) {
        reject(context, message, { code: 'Aborted', message: 'CA signer is stopped' });
      } else if (call.method === 'swarm.root') handleQuery(context, manager, call, route);
      else queueChange(manager.leadership, call, route);
      return;
    case 'raft.join':
      requestJoin(context, manager, call, route);
      return;
    case 'dispatcher.session':
    case 'dispatcher.heartbeat':
    case 'dispatcher.assignments':
    case 'dispatcher.report':
    case 'dispatcher.publish':
      if (!dispatch(context, manager, call, route)) {
        reject(context, message, { code: 'Aborted', message: 'dispatcher is stopped' });
      }
      return;
    case 'logs':
    case 'logs.close':
      handleLogsCall(context, manager, message, call);
      return;
    default:
      if (manager.leadership === undefined) {
        reject(context, message, { code: 'Unknown', message: lostLeadership });
      } else queueChange(manager.leadership, call, route);
  }
}

function handleLogsCall(
  context: ManagerContext,
  manager: ManagerState,
  message: CallMessage<ManagerCall>,
  call: LogsCall | CloseLogsCall,
): void {
  const { leadership } = manager;
  if (leadership?.reactors === undefined) {
    reject(context, message, { code: 'Unknown', message: 'broker is not running' });
    return;
  }
  const reactorContext = new HostLeaderContext(context, manager, leadership, 'dispatcher');
  const { dispatcher } = leadership.reactors;
  if (call.method === 'logs') subscribe(reactorContext, dispatcher, message.route, call);
  else unsubscribe(reactorContext, dispatcher, message.route, call.id);
}

/** Queues a change for the writer. */
function queueChange(leadership: Leadership, call: ControlChange, route: readonly string[]): void {
  leadership.queue.push({ reactor: 'control', job: { kind: 'change', call, route } });
}

/** Whether a node makes this call in its own name. */
function isOwnCall(call: ManagerCall): call is ManagerCall & { readonly nodeId: string } {
  return 'nodeId' in call && call.method !== 'node.update' && call.method !== 'node.remove';
}

/** The IDs of the removed nodes, whose certificates are never accepted again (R-R141). */
export function blacklistOf({ store }: ManagerState): readonly string[] {
  return store.tables.cluster.values().next().value?.blacklist ?? [];
}

/** Responds to a call with an error. */
export function reject(
  context: ManagerContext,
  { call, route }: CallMessage<ManagerCall>,
  error: CallError,
): void {
  const reply: ManagerReply = call.method.startsWith('dispatcher.')
    ? { method: 'dispatcher.error', id: call.id, error }
    : { method: 'control.failed', id: call.id, error };
  sendReply(context, route, reply);
}
