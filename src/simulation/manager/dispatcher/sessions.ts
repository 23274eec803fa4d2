// Agent sessions: a node becomes ready by registering, stays ready by heartbeats, and is marked down when
// they stop (R-R160 to R-R172).

import { defaultDataPathPort } from '../../model/defaults.ts';
import type { CallError } from '../../model/messages.ts';
import type { Simplification } from '../../model/not-simulated.ts';
import type { Node } from '../../model/objects.ts';
import { TaskState } from '../../model/state.ts';
import { assert } from '../../sim/assert.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { Transaction } from '../../store/transaction.ts';
import { armBatch, type Registration, writeNode } from './batch.ts';
import type { DispatcherContext } from './context.ts';
import { endSubscriptionsOf, resubscribe } from './logs.ts';
import {
  countRegistration,
  endSession,
  findSession,
  graceNormal,
  graceUnknown,
  type KnownNode,
  type NodeSession,
  nextSequence,
  orphanTimeout,
  restartGrace,
  stopGrace,
} from './nodes.ts';
import type { DispatcherCallOf, DispatcherState } from './state.ts';

export const lateRegistration: Simplification = {
  id: 'late-registration',
  isIncidental: true,
  what: 'a node that registers at the last moment, or during a leadership transfer, becomes ready, but a real one can stay down or unknown until its session ends',
};

const nodeNotFound: CallError = { code: 'Unknown', message: 'node not found' };

/**
 * Handles a node that a new leader finds: a node that is down stays down, with another 24 h before its tasks
 * are orphaned; any other has six heartbeat periods to register (R-R156).
 */
export function awaitNode(context: DispatcherContext, state: DispatcherState, node: Node): void {
  if (node.status.state === 'down') {
    listDown(context, state, node.id);
    return;
  }
  const known: KnownNode = {
    session: undefined,
    registrations: 0,
    acceptedAt: undefined,
    timer: undefined,
  };
  restartGrace(context, known, node.id, state.period, graceUnknown);
  state.nodes.set(node.id, known);
  state.unmarked.add(node.id);
}

export function markUnknown(state: DispatcherState, tx: Transaction): 'done' | 'again' {
  for (const nodeId of state.unmarked) {
    if (tx.full) return 'again';
    state.unmarked.delete(nodeId);
    const message = 'Node moved to "unknown" state due to leadership change in cluster';
    writeNode(tx, nodeId, { state: 'unknown', message });
  }
  return 'done';
}

/**
 * Queues a node to be written as ready; the response is sent after the write. Returns the error if the call
 * is rejected.
 */
export function openSession(
  context: DispatcherContext,
  state: DispatcherState,
  route: readonly string[],
  message: DispatcherCallOf<'dispatcher.session'>,
): CallError | undefined {
  const { nodeId, sessionId, addr, description, id } = message;
  const known = state.nodes.get(nodeId);
  const resumes = known?.session?.id === sessionId ? sessionId : '';
  // Opening a live session again is no registration and is not counted (R-R160).
  if (resumes === '') {
    const rejection = known && countRegistration(known, nodeId, context.now());
    if (rejection !== undefined) return rejection;
    if (context.store.get('node', nodeId) === undefined) return nodeNotFound;
  }
  unlistDown(context, state, nodeId);
  const { queued } = state.batch;
  // Every node but the leader's own gets the source address of its call.
  const said = { addr: context.advertisedBy(nodeId) ?? addr, description };
  queued.nodes.set(nodeId, { state: 'ready', message: '', said });
  queued.registrations.push({ nodeId, route, call: id, resumes });
  armBatch(context, state.batch);
  return undefined;
}

/**
 * Starts or resumes the session of a node that has been written as ready (R-R161). Returns the error if that
 * fails.
 */
export function register(
  context: DispatcherContext,
  state: DispatcherState,
  { nodeId, route, call, resumes }: Registration,
): CallError | undefined {
  const node = context.store.get('node', nodeId);
  if (node === undefined) return nodeNotFound;
  if (resumes !== '') {
    const found = findSession(state.nodes, nodeId, resumes);
    if ('error' in found) return found.error;
    // The network may delay or repeat a call that its agent has replaced by a later one; a real connection
    // would have broken.
    if (call <= found.session.call) return undefined;
    endSession(context, found.known);
    endSubscriptionsOf(context, state, nodeId);
    beginSession(context, state, found.known, node, { id: resumes, route, call });
    return undefined;
  }
  const known = state.nodes.get(nodeId) ?? {
    session: undefined,
    registrations: 0,
    acceptedAt: context.now(),
    timer: undefined,
  };
  endSession(context, known);
  endSubscriptionsOf(context, state, nodeId);
  state.nodes.set(nodeId, known);
  restartGrace(context, known, nodeId, state.period, graceNormal);
  beginSession(context, state, known, node, { id: context.newId(), route, call });
  return undefined;
}

function beginSession(
  context: DispatcherContext,
  state: DispatcherState,
  known: KnownNode,
  node: Node,
  { id, route, call }: Pick<NodeSession, 'id' | 'route' | 'call'>,
): void {
  known.session = { id, route, call, sequence: 0, stream: undefined };
  pushSession(context, state, known.session, node);
  resubscribe(context, state, node.id);
}

export function pushSession(
  context: DispatcherContext,
  state: DispatcherState,
  session: NodeSession,
  node: Node,
): void {
  const dataPathPort = context.store.list('cluster')[0]?.dataPathPort ?? defaultDataPathPort;
  context.reply(session.route, {
    method: 'dispatcher.session',
    id: session.call,
    sequence: nextSequence(session),
    sessionId: session.id,
    managers: state.managers,
    node,
    networks: node.attachments.flatMap(({ networkId }) => context.store.get('network', networkId) ?? []),
    ...(dataPathPort !== defaultDataPathPort && { dataPathPort }),
  });
}

export function handleNodeEvent(
  context: DispatcherContext,
  state: DispatcherState,
  event: StoreEvent & { readonly kind: 'node' },
): void {
  const known = state.nodes.get(event.id);
  if (event.action === 'remove') {
    unlistDown(context, state, event.id);
    if (known === undefined) return;
    endSubscriptionsOf(context, state, event.id);
    // Only new calls of a removed node are rejected. Its open streams last until its session expires, so it
    // still learns that its tasks are to be shut down.
    if (known.session !== undefined && known.timer !== undefined) {
      known.removed = true;
      return;
    }
    stopGrace(context, known);
    endSession(context, known);
    state.nodes.delete(event.id);
  } else if (known?.session !== undefined) {
    pushSession(context, state, known.session, event.after);
  }
}

/**
 * Every accepted heartbeat picks a new period, sends it to the node and restarts the grace period at three
 * times that (R-R168).
 */
export function heartbeat(
  context: DispatcherContext,
  state: DispatcherState,
  route: readonly string[],
  { id, nodeId, sessionId }: DispatcherCallOf<'dispatcher.heartbeat'>,
): CallError | undefined {
  const found = findSession(state.nodes, nodeId, sessionId);
  if ('error' in found) return found.error;
  const period = restartGrace(context, found.known, nodeId, state.period, graceNormal);
  const { sequence } = found.session;
  context.reply(route, { method: 'dispatcher.heartbeat', id, sequence, period });
  return undefined;
}

/**
 * Applies a changed heartbeat period. A running grace period keeps its length; a period of 0 is ignored
 * (R-R159).
 */
export function setHeartbeatPeriod(state: DispatcherState, period: number): void {
  if (period > 0) state.period = period;
}

const unknownExpired = 'heartbeat failure for node in "unknown" state';

export function expire(context: DispatcherContext, state: DispatcherState, nodeId: string): void {
  const known = state.nodes.get(nodeId);
  assert(known !== undefined, 'a grace timer fires only for a known node');
  known.timer = undefined;
  if (isRegistering(context, state, nodeId)) return;
  const message = known.session === undefined ? unknownExpired : 'heartbeat failure';
  dropNode(context, state, nodeId, known);
  if (!known.removed) markDown(context, state, nodeId, message);
}

/**
 * Handles a grace timer from an earlier leadership (leak.ts): marks the node down even if it has a session. That
 * session fails after the write (R-R246).
 */
export function expireLeaked(context: DispatcherContext, state: DispatcherState, nodeId: string): void {
  state.leaked?.delete(nodeId);
  if (context.store.get('node', nodeId) === undefined || isRegistering(context, state, nodeId)) return;
  const known = state.nodes.get(nodeId);
  if (known?.session !== undefined) {
    const { route, call } = known.session;
    const { queued } = state.batch;
    queued.endedSessions = [...(queued.endedSessions ?? []), { route, call }];
  }
  if (known !== undefined) dropNode(context, state, nodeId, known);
  markDown(context, state, nodeId, unknownExpired);
}

/** Whether the node has registered and waits to be written as ready. Such a node is alive, and is not marked down. */
function isRegistering(context: DispatcherContext, { batch }: DispatcherState, nodeId: string): boolean {
  const waiting = [...batch.queued.registrations, ...(batch.writing?.registrations ?? [])];
  const isWaiting = waiting.some((each) => each.nodeId === nodeId && each.resumes === '');
  if (isWaiting) context.simplified(lateRegistration);
  return isWaiting;
}

function dropNode(
  context: DispatcherContext,
  state: DispatcherState,
  nodeId: string,
  known: KnownNode,
): void {
  stopGrace(context, known);
  endSession(context, known);
  endSubscriptionsOf(context, state, nodeId);
  state.nodes.delete(nodeId);
}

function markDown(context: DispatcherContext, state: DispatcherState, nodeId: string, message: string): void {
  state.batch.queued.nodes.set(nodeId, { state: 'down', message });
  listDown(context, state, nodeId);
  armBatch(context, state.batch);
}

export function listDown(context: DispatcherContext, state: DispatcherState, nodeId: string): void {
  unlistDown(context, state, nodeId);
  state.down.set(nodeId, context.later(orphanTimeout, { kind: 'orphan', nodeId }));
}

function unlistDown(context: DispatcherContext, state: DispatcherState, nodeId: string): void {
  const timer = state.down.get(nodeId);
  if (timer !== undefined) context.cancel(timer);
  state.down.delete(nodeId);
}

/** Marks the node's unfinished tasks as orphaned. Their messages and times stay as they were (R-R172, R-O36). */
export function orphanTasks(tx: Transaction, nodeId: string): 'done' | 'again' {
  for (const { id, status } of tx.tasksOfNode(nodeId)) {
    if (status.state < TaskState.Assigned || status.state > TaskState.Running) continue;
    if (tx.full) return 'again';
    tx.update('task', id, (draft) => {
      draft.status.state = TaskState.Orphaned;
    });
  }
  return 'done';
}
