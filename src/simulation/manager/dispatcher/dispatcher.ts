// The dispatcher is the leader's interface to the agents (R-R155 to R-R184). It keeps sessions alive by
// heartbeats, accepts status reports and sends nodes their assignments. It decides whether a node is alive;
// the orchestrators decide what that means for tasks. Its state is lost with the leadership: a new leader's
// dispatcher starts empty (R-R155).

import { defaultClusterSpec } from '../../model/defaults.ts';
import { equalData } from '../../model/equal.ts';
import type { CallError, DispatcherCall } from '../../model/messages.ts';
import { assert, unreachable } from '../../sim/assert.ts';
import type { StoreEvent } from '../../store/event.ts';
import { proposalDropped } from '../error-messages.ts';
import type { JobOutcome, Reactor } from '../reactor.ts';
import { armBatch, countUpdates, createBatch, flush, type Registration, writeBatch } from './batch.ts';
import type { DispatcherContext, DispatcherJob, DispatcherTimer } from './context.ts';
import { resumeLeaked } from './leak.ts';
import {
  cancelSubscriptions,
  dropUnroutableSubscriptions,
  extendSubscriptions,
  publish,
  removeSubscription,
} from './logs.ts';
import { findSession, notRegistered, rejectCall } from './nodes.ts';
import {
  awaitNode,
  expire,
  expireLeaked,
  handleNodeEvent,
  heartbeat,
  lateRegistration,
  markUnknown,
  openSession,
  orphanTasks,
  pushSession,
  register,
  setHeartbeatPeriod,
} from './sessions.ts';
import type { DispatcherCallOf, DispatcherState } from './state.ts';
import { flushAssignments, handleTaskEvent, handleVolumeEvent, openAssignments } from './streams.ts';

export type { DispatcherContext, DispatcherJob, DispatcherTimer } from './context.ts';
export type { DispatcherState } from './state.ts';

/**
 * The error for a call on a leader whose dispatcher has not started yet or has stopped (R-R28, R-R156,
 * R-R157).
 */
const dispatcherStopped: CallError = { code: 'Aborted', message: 'dispatcher is stopped' };

/** The error for registrations whose batch was dropped during a leadership transfer (R-R34). */
const notWritten: CallError = { code: 'Unknown', message: proposalDropped };

/**
 * Handles an agent's call and responds, either at once or after the write that the call causes.
 * @param route the hosts that the call has passed, starting with the caller
 */
export function call(
  context: DispatcherContext,
  state: DispatcherState,
  route: readonly string[],
  message: DispatcherCall,
): void {
  const rejection = state.running ? handleCall(context, state, route, message) : dispatcherStopped;
  if (rejection !== undefined) rejectCall(context, route, message.id, rejection);
}

/** Handles a call. Returns the error if it is rejected. */
function handleCall(
  context: DispatcherContext,
  state: DispatcherState,
  route: readonly string[],
  message: DispatcherCall,
): CallError | undefined {
  switch (message.method) {
    case 'dispatcher.session':
      return openSession(context, state, route, message);
    case 'dispatcher.heartbeat':
      return heartbeat(context, state, route, message);
    case 'dispatcher.assignments':
      return openAssignments(context, state, route, message);
    case 'dispatcher.report':
      return report(context, state, route, message);
    case 'dispatcher.publish':
      return publish(context, state, message);
    default:
      return unreachable(message);
  }
}

/**
 * Ends all sessions on an orderly loss of leadership (R-R157). Queued updates are lost; agents report them
 * again. A registration that is not written yet still gets its response, but that session ends at once.
 */
export function stopDispatcher(context: DispatcherContext, state: DispatcherState): void {
  const { queued, writing } = state.batch;
  completeRegistrations(context, state, [...(writing?.registrations ?? []), ...queued.registrations]);
  cancelSubscriptions(context, state);
  for (const { session } of state.nodes.values()) {
    if (session === undefined) continue;
    rejectCall(context, session.route, session.call, { code: 'Aborted', message: 'node must disconnect' });
  }
}

/** Sends every agent the new list of managers when the Raft membership has changed (R-R163). */
export function handleMembersChanged(context: DispatcherContext, state: DispatcherState): void {
  const managers = context.managers();
  if (equalData(managers, state.managers)) return;
  state.managers = managers;
  dropUnroutableSubscriptions(context, state);
  for (const [nodeId, { session }] of state.nodes) {
    const node = context.store.get('node', nodeId);
    if (session !== undefined && node !== undefined) pushSession(context, state, session, node);
  }
}

/** The context it is given must be a `DispatcherContext`. */
export const dispatcherReactor: Reactor<DispatcherState, DispatcherTimer, DispatcherJob> = {
  start(context: DispatcherContext) {
    const state: DispatcherState = {
      period: defaultClusterSpec.dispatcherHeartbeat,
      nodes: new Map(),
      down: new Map(),
      unmarked: new Set(),
      running: false,
      batch: createBatch(context.now()),
      managers: context.managers(),
      subscriptions: new Map(),
      lastSubscription: 0,
    };
    for (const cluster of context.store.list('cluster'))
      setHeartbeatPeriod(state, cluster.spec.dispatcherHeartbeat);
    // A leaked dispatcher is one that still runs from an earlier leadership of this manager (leak.ts).
    if (!resumeLeaked(context, state))
      for (const node of context.store.list('node')) awaitNode(context, state, node);
    // Calls are served only after every node has been marked as unknown.
    state.running = state.unmarked.size === 0;
    if (!state.running) context.request({ kind: 'mark-unknown' });
    return state;
  },

  change(context: DispatcherContext, state, event: StoreEvent) {
    if (event.kind === 'task') {
      handleTaskEvent(context, state, event);
      extendSubscriptions(context, state, event);
    }
    if (event.kind === 'volume') handleVolumeEvent(context, state, event);
    if (event.kind === 'node') handleNodeEvent(context, state, event);
    if (event.kind === 'cluster' && event.action !== 'remove') {
      setHeartbeatPeriod(state, event.after.spec.dispatcherHeartbeat);
    }
  },

  commit() {},

  timer(context: DispatcherContext, state, timer) {
    switch (timer.kind) {
      case 'expire':
        if (timer.isLeaked) expireLeaked(context, state, timer.nodeId);
        else expire(context, state, timer.nodeId);
        break;
      case 'orphan':
        state.down.delete(timer.nodeId);
        context.request({ kind: 'orphan', nodeId: timer.nodeId });
        break;
      case 'batch':
        state.batch.timer = undefined;
        flush(context, state.batch);
        break;
      case 'logs':
        removeSubscription(context, state, timer.subscription);
        break;
      case 'assign':
        flushAssignments(context, state, timer.nodeId);
        break;
      default:
        unreachable(timer);
    }
  },

  write(context: DispatcherContext, state, job, tx) {
    switch (job.kind) {
      case 'mark-unknown':
        return markUnknown(state, tx);
      case 'batch':
        assert(state.batch.writing !== undefined, 'a batch is taken before it is written');
        return writeBatch(state.batch.writing, tx, context.nodeId);
      case 'orphan':
        return orphanTasks(tx, job.nodeId);
      default:
        return unreachable(job);
    }
  },

  written(context: DispatcherContext, state, job, outcome: JobOutcome) {
    if (job.kind === 'orphan' || outcome === 'lost') return;
    const { batch } = state;
    if (job.kind === 'mark-unknown') {
      state.running = true;
      batch.wroteAt = context.now();
      return;
    }
    assert(batch.writing !== undefined, 'a batch is taken before it is written');
    const { registrations, endedSessions = [] } = batch.writing;
    // A dropped batch is lost, as at a change of leadership; nodes that wait for their registration must call
    // again.
    const dropped = outcome === 'dropped';
    if (!dropped && countUpdates(batch.writing) > 0) return;
    batch.writing = undefined;
    batch.wroteAt = context.now();
    if (dropped && registrations.length > 0) context.simplified(lateRegistration);
    if (dropped) for (const { route, call: id } of registrations) rejectCall(context, route, id, notWritten);
    else completeRegistrations(context, state, registrations);
    for (const { route, call: id } of endedSessions) rejectCall(context, route, id, notRegistered);
    armBatch(context, batch);
  },
};

function completeRegistrations(
  context: DispatcherContext,
  state: DispatcherState,
  registrations: readonly Registration[],
): void {
  for (const registration of registrations) {
    const rejection = register(context, state, registration);
    if (rejection !== undefined) rejectCall(context, registration.route, registration.call, rejection);
  }
}

/** Accepts a status report atomically. The response does not wait for the write (R-R182, R-R183). */
function report(
  context: DispatcherContext,
  state: DispatcherState,
  route: readonly string[],
  { id, nodeId, sessionId, updates, unpublished = [] }: DispatcherCallOf<'dispatcher.report'>,
): CallError | undefined {
  const found = findSession(state.nodes, nodeId, sessionId);
  if ('error' in found) return found.error;
  const known = updates.filter(({ taskId }) => context.store.get('task', taskId) !== undefined);
  if (known.some(({ taskId }) => context.store.get('task', taskId)?.nodeId !== nodeId)) {
    return { code: 'PermissionDenied', message: 'cannot update a task not assigned this node' };
  }
  const { tasks } = state.batch.queued;
  for (const { taskId, status } of known) {
    // The network may repeat an old report after a newer one: states only go forward (R-R184).
    if (status.state >= (tasks.get(taskId)?.state ?? status.state)) tasks.set(taskId, status);
  }
  for (const volumeId of unpublished) {
    const nodeIds = state.batch.queued.unpublished.get(volumeId);
    if (nodeIds === undefined) state.batch.queued.unpublished.set(volumeId, new Set([nodeId]));
    else nodeIds.add(nodeId);
  }
  context.reply(route, { method: 'dispatcher.report', id });
  armBatch(context, state.batch);
  return undefined;
}
