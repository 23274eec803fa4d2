// The log broker. `docker service logs` becomes a subscription, which is sent over their sessions to the
// agents of all nodes with matching tasks. The broker forwards what they publish. A subscription ends when
// every node has sent its lines. With `--follow` it also includes nodes that get matching tasks later, and
// ends when the caller closes it. Nothing is kept after the end.

import type { LogsCall } from '../../model/calls.ts';
import { second } from '../../model/duration.ts';
import type { CallError, LogRequest, TaskLog } from '../../model/messages.ts';
import type { Task } from '../../model/objects.ts';
import { TaskState } from '../../model/state.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { DispatcherContext } from './context.ts';
import { findSession, nextSequence } from './nodes.ts';
import type { DispatcherCallOf, DispatcherState } from './state.ts';

/**
 * The timeout of a subscription without `--follow`. SwarmKit waits for a silent node until its connection
 * breaks.
 */
const subscriptionTimeout = 20 * second;

/** Plain data. */
export interface Subscription {
  /** The call that opened it. */
  readonly route: readonly string[];
  readonly call: number;
  readonly request: LogRequest;
  /** How many messages the caller has been sent. */
  messages: number;
  /**
   * The nodes with matching tasks, and how many parts each has published; undefined: no more parts are
   * expected.
   */
  readonly nodes: Map<string, number | undefined>;
  /** Why lines are missing. */
  readonly reasons: string[];
  /** The ID of the timeout's timer; undefined with `--follow`. */
  readonly timer: number | undefined;
}

/** Opens a subscription at the nodes of all matching tasks. */
export function subscribe(
  context: DispatcherContext,
  state: DispatcherState,
  route: readonly string[],
  { id: call, request }: LogsCall,
): void {
  const tasks = tasksOf(context, request);
  state.lastSubscription += 1;
  const number = state.lastSubscription;
  const subscription: Subscription = {
    route,
    call,
    request,
    messages: 0,
    nodes: new Map(),
    reasons: [],
    timer: request.follow
      ? undefined
      : context.later(subscriptionTimeout, { kind: 'logs', subscription: number }),
  };
  state.subscriptions.set(number, subscription);
  forwardLines(context, subscription, []);
  for (const { nodeId } of tasks) {
    if (nodeId === '' || subscription.nodes.has(nodeId)) continue;
    if (!subscribeNode(context, state, number, subscription, nodeId)) {
      subscription.reasons.push(`node ${nodeId} is not available`);
    }
  }
  for (const { id, nodeId } of tasks) {
    if (nodeId === '') subscription.reasons.push(`task ${id} has not been scheduled`);
  }
  endIfComplete(context, state, number);
}

/**
 * The matching tasks. For a service without `--follow`, only those that have run: the others have no logs.
 */
function tasksOf({ store }: DispatcherContext, { of: { kind, id }, follow }: LogRequest): readonly Task[] {
  if (kind === 'service') {
    return store.tasksOfService(id).filter(({ status }) => follow || status.state >= TaskState.Running);
  }
  const task = store.get('task', id);
  return task === undefined ? [] : [task];
}

/** Sends a subscription to a node. False when the node has no session now. */
function subscribeNode(
  context: DispatcherContext,
  state: DispatcherState,
  number: number,
  { nodes, request }: Subscription,
  nodeId: string,
): boolean {
  const session = state.nodes.get(nodeId)?.session;
  nodes.set(nodeId, session && 0);
  if (session === undefined) return false;
  const sequence = nextSequence(session);
  const { call: id, route } = session;
  context.reply(route, { method: 'dispatcher.subscription', id, sequence, subscription: number, request });
  return true;
}

/** Sends lines to the caller. */
function forwardLines(
  context: DispatcherContext,
  subscription: Subscription,
  logs: readonly TaskLog[],
): void {
  subscription.messages += 1;
  const { route, call: id, messages: sequence } = subscription;
  context.reply(route, { method: 'control.lines', id, sequence, logs });
}

/**
 * Passes on the lines that a node has published. Repeated ones, and those for a subscription that has ended,
 * are dropped.
 */
export function publish(
  context: DispatcherContext,
  state: DispatcherState,
  { nodeId, sessionId, subscription: number, part, logs, last }: DispatcherCallOf<'dispatcher.publish'>,
): CallError | undefined {
  const found = findSession(state.nodes, nodeId, sessionId);
  if ('error' in found) return found.error;
  const subscription = state.subscriptions.get(number);
  const parts = subscription?.nodes.get(nodeId);
  if (subscription === undefined || parts === undefined || part <= parts) return undefined;
  if (part > parts + 1) {
    // A real connection would have broken here.
    dropNode(context, state, number, subscription, nodeId);
    return undefined;
  }
  subscription.nodes.set(nodeId, last ? undefined : part);
  if (logs.length > 0) forwardLines(context, subscription, logs);
  endIfComplete(context, state, number);
  return undefined;
}

/**
 * Extends the `--follow` subscriptions to a task or its service to the task's node, unless they include it.
 */
export function extendSubscriptions(
  context: DispatcherContext,
  state: DispatcherState,
  event: StoreEvent & { readonly kind: 'task' },
): void {
  if (event.action === 'remove' || event.after.nodeId === '') return;
  const { id, serviceId, nodeId } = event.after;
  for (const [number, subscription] of state.subscriptions) {
    const { of, follow } = subscription.request;
    const concerned = (of.kind === 'service' ? serviceId : id) === of.id;
    if (follow && concerned && !subscription.nodes.has(nodeId)) {
      subscribeNode(context, state, number, subscription, nodeId);
    }
  }
}

/** Sends a node with a new session the subscriptions that it had, from the beginning. */
export function resubscribe(context: DispatcherContext, state: DispatcherState, nodeId: string): void {
  for (const [number, subscription] of state.subscriptions) {
    if (subscription.request.follow && subscription.nodes.has(nodeId)) {
      subscribeNode(context, state, number, subscription, nodeId);
    }
  }
}

/** Removes a node whose session has ended from the subscriptions that still expect lines from it. */
export function endSubscriptionsOf(context: DispatcherContext, state: DispatcherState, nodeId: string): void {
  for (const [number, subscription] of state.subscriptions) {
    if (subscription.nodes.get(nodeId) !== undefined) dropNode(context, state, number, subscription, nodeId);
  }
}

function dropNode(
  context: DispatcherContext,
  state: DispatcherState,
  number: number,
  { nodes, reasons, request }: Subscription,
  nodeId: string,
): void {
  nodes.set(nodeId, undefined);
  if (!request.follow) reasons.push(`node ${nodeId} disconnected unexpectedly`);
  endIfComplete(context, state, number);
}

/** Ends a subscription because its caller has closed it or is gone. */
export function unsubscribe(
  context: DispatcherContext,
  state: DispatcherState,
  route: readonly string[],
  call: number,
): void {
  for (const [number, subscription] of state.subscriptions) {
    if (subscription.call !== call || subscription.route[0] !== route[0]) continue;
    removeSubscription(context, state, number);
  }
}

/**
 * Only managers relay streams: drops the subscriptions that came through a node that is no longer a manager.
 */
export function dropUnroutableSubscriptions(context: DispatcherContext, state: DispatcherState): void {
  const hosts = new Set(state.managers.map(({ host }) => host));
  for (const [number, { route }] of state.subscriptions) {
    if (!hosts.has(route[0] ?? '')) removeSubscription(context, state, number);
  }
}

/** Removes a subscription and notifies the agents that still publish for it. */
export function removeSubscription(context: DispatcherContext, state: DispatcherState, number: number): void {
  const subscription = state.subscriptions.get(number);
  if (subscription === undefined) return;
  state.subscriptions.delete(number);
  if (subscription.timer !== undefined) context.cancel(subscription.timer);
  for (const [nodeId, parts] of subscription.nodes) {
    const session = state.nodes.get(nodeId)?.session;
    if (parts === undefined || session === undefined) continue;
    const { call: id, route } = session;
    const sequence = nextSequence(session);
    context.reply(route, { method: 'dispatcher.unsubscribe', id, sequence, subscription: number });
  }
}

/** Ends all subscriptions because the leadership ends. */
export function cancelSubscriptions(context: DispatcherContext, state: DispatcherState): void {
  for (const { route, call: id, timer } of state.subscriptions.values()) {
    if (timer !== undefined) context.cancel(timer);
    const error = { code: 'Canceled', message: 'context canceled' } as const;
    context.reply(route, { method: 'control.failed', id, error });
  }
  state.subscriptions.clear();
}

function endIfComplete(context: DispatcherContext, state: DispatcherState, number: number): void {
  const subscription = state.subscriptions.get(number);
  if (subscription === undefined || subscription.request.follow) return;
  const { route, call: id, messages, nodes, reasons } = subscription;
  for (const parts of nodes.values()) if (parts !== undefined) return;
  removeSubscription(context, state, number);
  const warning =
    reasons.length === 0
      ? ''
      : `warning: incomplete log stream. some logs could not be retrieved for the following reasons: ${reasons.join(', ')}`;
  context.reply(route, { method: 'control.done', id, result: { kind: 'logs', messages, warning } });
}
