// Assignment streams: when changes to its tasks are sent to a node (R-R175, R-R176). assignments.ts decides
// what is sent.

import { millisecond } from '../../model/duration.ts';
import type { CallError } from '../../model/messages.ts';
import { assert } from '../../sim/assert.ts';
import type { StoreEvent } from '../../store/event.ts';
import { applyPublishStatus, applyTaskEvent, createAssignmentSet, nextAssignments } from './assignments.ts';
import type { DispatcherContext } from './context.ts';
import { type AssignmentStream, closeStream, findSession, type NodeSession, nextSequence } from './nodes.ts';
import type { DispatcherCallOf, DispatcherState } from './state.ts';

/** Modifications are sent after this many, or after this long without another one (R-R176). */
const assignmentLimit = 100;
const assignmentDebounce = 100 * millisecond;

/**
 * Opens the assignment stream of a session, which replaces an earlier one, and sends all of the node's tasks.
 */
export function openAssignments(
  context: DispatcherContext,
  state: DispatcherState,
  route: readonly string[],
  { id, nodeId, sessionId }: DispatcherCallOf<'dispatcher.assignments'>,
): CallError | undefined {
  const found = findSession(state.nodes, nodeId, sessionId);
  if ('error' in found) return found.error;
  const { session } = found;
  closeStream(context, session);
  const set = createAssignmentSet(context.store, nodeId);
  session.stream = { route, call: id, set, modifications: 0, timer: undefined };
  pushAssignments(context, session);
  return undefined;
}

function pushAssignments(context: DispatcherContext, session: NodeSession): void {
  const { stream } = session;
  assert(stream !== undefined, 'assignments go out on an open stream');
  stream.modifications = 0;
  context.reply(stream.route, {
    method: 'dispatcher.assignments',
    id: stream.call,
    sequence: nextSequence(session),
    assignments: nextAssignments(stream.set, context.store),
  });
}

/** Counts a change of a task as a modification for its node, if the node must be notified. */
export function handleTaskEvent(
  context: DispatcherContext,
  state: DispatcherState,
  event: StoreEvent & { readonly kind: 'task' },
): void {
  const { nodeId } = event.action === 'remove' ? event.before : event.after;
  const session = state.nodes.get(nodeId)?.session;
  const stream = session?.stream;
  if (session === undefined || stream === undefined || !applyTaskEvent(stream.set, event)) return;
  countModification(context, session, stream, nodeId);
}

/** Counts a change of a volume as a modification for the nodes where it is or was published. */
export function handleVolumeEvent(
  context: DispatcherContext,
  state: DispatcherState,
  event: StoreEvent & { readonly kind: 'volume' },
): void {
  const statuses = [
    ...(event.action === 'create' ? [] : event.before.publish),
    ...(event.action === 'remove' ? [] : event.after.publish),
  ];
  for (const nodeId of new Set(statuses.map((status) => status.nodeId))) {
    const session = state.nodes.get(nodeId)?.session;
    const stream = session?.stream;
    if (session === undefined || stream === undefined) continue;
    const now = event.action === 'remove' ? undefined : event.after;
    if (applyPublishStatus(stream.set, event.id, now?.publish, nodeId))
      countModification(context, session, stream, nodeId);
  }
}

function countModification(
  context: DispatcherContext,
  session: NodeSession,
  stream: AssignmentStream,
  nodeId: string,
): void {
  stream.modifications += 1;
  if (stream.timer !== undefined) context.cancel(stream.timer);
  stream.timer = undefined;
  if (stream.modifications >= assignmentLimit) pushAssignments(context, session);
  else stream.timer = context.later(assignmentDebounce, { kind: 'assign', nodeId });
}

/** Sends the modifications after 100 ms without another one. */
export function flushAssignments(context: DispatcherContext, state: DispatcherState, nodeId: string): void {
  const session = state.nodes.get(nodeId)?.session;
  assert(session?.stream !== undefined, 'the timer of an assignment stream ends with it');
  session.stream.timer = undefined;
  pushAssignments(context, session);
}
