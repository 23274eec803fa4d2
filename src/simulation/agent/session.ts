// The agent's dispatcher session: opens it, sends heartbeats, and reopens it when it breaks (R-R167, R-R185
// to R-R189). Containers keep running without a session (I-46).

import { millisecond, second } from '../model/duration.ts';
import { equalData } from '../model/equal.ts';
import { managerStopTimes } from '../model/measured.ts';
import { agentCallTimeout, type DispatcherReply } from '../model/messages.ts';
import { assert, unreachable } from '../sim/assert.ts';
import { applyAssignments } from './assignments.ts';
import { requestPendingAttachments } from './attachments.ts';
import { sendCall } from './calls.ts';
import type { AgentContext } from './context.ts';
import { publishLogs } from './logs.ts';
import { catchUpAsManager } from './network/initial-sync.ts';
import { nodeChanged } from './network/network.ts';
import { chooseManager, knownManagers, penalizeManager, updateManagers } from './remotes.ts';
import { abandonReport, queueAllReports } from './reports.ts';
import type { AgentState, OpenSession, PendingCall } from './state.ts';

const backoffBase = 100 * millisecond;
const backoffMax = 8 * second;
/** How often Linux repeats the first packet of a connection, within the call's timeout (R-R240). */
const retransmissionInterval = second;
/** How often an agent checks whether its node has changed (R-R189). */
export const descriptionInterval = 20 * second;

type DispatcherReplyOf<Method extends DispatcherReply['method']> = Extract<
  DispatcherReply,
  { readonly method: Method }
>;

/** Opens a session with a manager. */
export function connect(context: AgentContext, state: AgentState): void {
  const manager = chooseManager(context, state);
  if (manager === undefined) {
    fail(context, state, 'no managers');
    return;
  }
  const isOwn = manager === context.host && context.runsManager();
  const peer = isOwn ? undefined : state.remotes.get(manager)?.peer;
  state.connection = peer && { peer, source: context.addr };
  const socket = state.session.phase === 'closed' ? 'join address' : 'local';
  state.ownSocket = isOwn && !context.isManagerStarting() ? socket : undefined;
  state.description = context.description();
  requestSession(context, state, manager, agentCallTimeout / retransmissionInterval - 1);
}

function requestSession(
  context: AgentContext,
  state: AgentState,
  manager: string,
  retransmissions: number,
  id?: number,
): void {
  const request = {
    method: 'dispatcher.session',
    description: state.description,
    addr: context.addr,
    ...(id !== undefined && { timeLeft: (retransmissions + 1) * retransmissionInterval }),
  } as const;
  const pending = sendCall(context, state, manager, request, retransmissionInterval, id);
  state.session = { phase: 'opening', manager, pending, retransmissions };
}

/** Closes the session permanently. */
export function closeSession(context: AgentContext, state: AgentState): void {
  end(context, state);
  if (state.descriptionTimer !== undefined) context.cancel(state.descriptionTimer);
  state.descriptionTimer = undefined;
  state.session = { phase: 'closed' };
}

/**
 * Keeps an agent that is looking for a session on its own manager until that manager has stopped. The local socket
 * stays open while the manager waits for the calls that it holds (R-R245).
 */
export function awaitManagerStop(context: AgentContext, state: AgentState): void {
  const { phase } = state.session;
  if (state.ownSocket === undefined || phase === 'open' || phase === 'closed') return;
  const stopTime = managerStopTimes[context.random(`manager-stop/${context.host}`, managerStopTimes.length)];
  fail(context, state, 'rpc error: code = Canceled desc = grpc: the client connection is closing', stopTime);
}

/** Handles a broken session: reconnects after `delay` and a random, exponentially growing backoff (R-R185). */
function fail(context: AgentContext, state: AgentState, error: string, delay = 0): void {
  end(context, state);
  state.sessionError = error;
  state.backoff = Math.min(backoffBase + 2 * state.backoff, backoffMax);
  const wait = delay + context.random(`backoff/${context.host}`, state.backoff);
  state.session = { phase: 'waiting', timer: context.later(wait, { kind: 'agent.connect' }) };
}

/** Leaves the session in any phase and cancels everything that waits for it. */
function end(context: AgentContext, state: AgentState): void {
  const { session } = state;
  switch (session.phase) {
    case 'waiting':
      context.cancel(session.timer);
      break;
    case 'opening':
      context.cancel(session.pending.timer);
      penalizeManager(state, session.manager);
      break;
    case 'open':
      state.followed.clear();
      context.cancel(session.heartbeat.timer);
      if (session.assignments.timer !== undefined) context.cancel(session.assignments.timer);
      if (session.report !== undefined) abandonReport(context, state, session.report);
      penalizeManager(state, session.manager);
      break;
    case 'closed':
      break;
    default:
      unreachable(session);
  }
}

/** Handles the timeout of a call to a manager. */
export function callTimedOut(context: AgentContext, state: AgentState): void {
  const { session } = state;
  const opening = session.phase === 'opening';
  if (opening && session.retransmissions) {
    requestSession(context, state, session.manager, session.retransmissions - 1, session.pending.call);
    return;
  }
  const deadline = 'rpc error: code = DeadlineExceeded desc = context deadline exceeded';
  fail(context, state, opening ? 'session initiation timed out' : deadline);
}

/** Checks the node every 20 s; a change restarts the session, which keeps its ID (R-R189). */
export function watchDescription(context: AgentContext, state: AgentState): void {
  state.descriptionTimer = context.later(descriptionInterval, { kind: 'agent.description' });
  if (state.session.phase !== 'open' || equalData(context.description(), state.description)) return;
  reconnect(context, state);
}

export function reconnect(context: AgentContext, state: AgentState): void {
  end(context, state);
  connect(context, state);
}

export function sendHeartbeat(context: AgentContext, state: AgentState): void {
  const { session } = state;
  assert(session.phase === 'open', 'heartbeats belong to an open session');
  session.heartbeat = sendCall(context, state, session.manager, { method: 'dispatcher.heartbeat' });
}

/**
 * Handles a manager's reply or pushed message. One that matches no current call is from an older session and
 * is dropped.
 */
export function handleReply(context: AgentContext, state: AgentState, reply: DispatcherReply): void {
  const { session } = state;
  if (session.phase === 'opening' && reply.id === session.pending.call) {
    if (reply.method === 'dispatcher.error') fail(context, state, errorText(reply));
    else if (reply.method === 'dispatcher.session') open(context, state, session.manager, reply);
  }
  if (session.phase !== 'open') return;
  switch (reply.method) {
    case 'dispatcher.session':
      if (reply.id === session.call && inOrder(context, state, session, reply.sequence)) {
        handleSessionMessage(context, state, reply);
      }
      break;
    case 'dispatcher.assignments':
      if (reply.id === session.assignments.call && inOrder(context, state, session, reply.sequence)) {
        handleAssignments(context, state, session, reply);
      }
      break;
    case 'dispatcher.heartbeat':
      handleHeartbeatReply(context, state, session, reply);
      break;
    case 'dispatcher.report':
      if (reply.id === session.report?.call) endReport(context, session, session.report);
      break;
    case 'dispatcher.subscription':
      if (reply.id === session.call && inOrder(context, state, session, reply.sequence)) {
        publishLogs(context, state, session.manager, reply);
      }
      break;
    case 'dispatcher.unsubscribe':
      if (reply.id === session.call && inOrder(context, state, session, reply.sequence)) {
        state.followed.delete(reply.subscription);
      }
      break;
    case 'dispatcher.error':
      // NotFound for a report only drops the report. If the node itself is unknown, the next heartbeat fails
      // too.
      if (reply.id === session.report?.call && reply.error.code === 'NotFound') {
        endReport(context, session, session.report);
      } else if (isCallOfSession(session, reply.id)) fail(context, state, errorText(reply));
      break;
    default:
      unreachable(reply);
  }
}

function endReport(context: AgentContext, session: OpenSession, report: PendingCall): void {
  context.cancel(report.timer);
  session.report = undefined;
}

function errorText({ error }: DispatcherReplyOf<'dispatcher.error'>): string {
  return `rpc error: code = ${error.code} desc = ${error.message}`;
}

function isCallOfSession(session: OpenSession, id: number): boolean {
  const { heartbeat, report, assignments, call } = session;
  const beat = 'call' in heartbeat ? heartbeat.call : undefined;
  return id === call || id === assignments.call || id === report?.call || id === beat;
}

/**
 * Handles the first message of a session, which says that the node is registered: the agent sends a heartbeat
 * at once, asks for its tasks and reports those it has (R-R167, R-R181).
 */
function open(
  context: AgentContext,
  state: AgentState,
  manager: string,
  reply: DispatcherReplyOf<'dispatcher.session'>,
): void {
  if (state.session.phase === 'opening') context.cancel(state.session.pending.timer);
  state.sessionId = reply.sessionId;
  state.sessionError = '';
  state.backoff = 0;
  if (state.network.newName !== undefined) state.network.newName.announcedAt ??= context.now();
  state.session = {
    phase: 'open',
    manager,
    call: reply.id,
    sequence: reply.sequence,
    heartbeat: sendCall(context, state, manager, { method: 'dispatcher.heartbeat' }),
    assignments: openAssignments(context, state, manager),
    report: undefined,
  };
  handleSessionMessage(context, state, reply);
  queueAllReports(state);
  requestPendingAttachments(context, state);
}

function openAssignments(
  context: AgentContext,
  state: AgentState,
  manager: string,
): OpenSession['assignments'] {
  const { call, timer } = sendCall(context, state, manager, { method: 'dispatcher.assignments' });
  return { call, position: 0, timer };
}

function handleSessionMessage(
  context: AgentContext,
  state: AgentState,
  { managers, node, networks, dataPathPort }: DispatcherReplyOf<'dispatcher.session'>,
): void {
  const listed = knownManagers(state);
  updateManagers(state, managers);
  const known = knownManagers(state);
  if (!equalData(listed, known)) context.save('managers', { kind: 'managers', managers: known });
  nodeChanged(state, node, networks, dataPathPort);
  catchUpAsManager(context, state);
  context.onNodeUpdate(node);
}

/**
 * Whether a message of the session's streams is the next one. A repeated one is dropped; a gap breaks the
 * session (see DispatcherReply).
 */
function inOrder(context: AgentContext, state: AgentState, session: OpenSession, sequence: number): boolean {
  if (sequence > session.sequence + 1) fail(context, state, lostMessageError);
  if (sequence !== session.sequence + 1) return false;
  session.sequence = sequence;
  return true;
}

const lostMessageError = 'rpc error: code = Unavailable desc = transport is closing';

function handleAssignments(
  context: AgentContext,
  state: AgentState,
  session: OpenSession,
  { assignments: message }: DispatcherReplyOf<'dispatcher.assignments'>,
): void {
  const { position, timer } = session.assignments;
  // The message does not follow the last one: the agent asks for the whole set again (R-R179).
  if (message.type === 'incremental' && message.appliesTo !== position) {
    if (timer !== undefined) context.cancel(timer);
    session.assignments = openAssignments(context, state, session.manager);
    return;
  }
  if (timer !== undefined) context.cancel(timer);
  session.assignments.timer = undefined;
  session.assignments.position = message.resultsIn;
  if (!state.shuttingDown) applyAssignments(context, state, message);
}

/** The next heartbeat is sent after exactly the period that the reply gives (R-R167). */
function handleHeartbeatReply(
  context: AgentContext,
  state: AgentState,
  session: OpenSession,
  { id, sequence, period }: DispatcherReplyOf<'dispatcher.heartbeat'>,
): void {
  const { heartbeat } = session;
  if (!('call' in heartbeat) || heartbeat.call !== id) return;
  context.cancel(heartbeat.timer);
  session.heartbeat = { timer: context.later(period, { kind: 'agent.heartbeat' }) };
  if (sequence > session.sequence) fail(context, state, lostMessageError);
}
