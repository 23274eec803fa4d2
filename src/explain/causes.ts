// Traces a committed change back to its root cause: a command, an injected fault or a timer. The world
// records which event scheduled each event. This adds what the world cannot know: which of the changes
// committed in that event is the relevant one.

import type { Task } from '../model/objects.ts';
import { isTerminal, TaskState } from '../model/state.ts';
import { assert } from '../sim/assert.ts';
import { lastDisruption } from './disruptions.ts';
import type { ExplanationLink } from './explanation.ts';
import { changeLink, rootLink } from './links.ts';
import { raftNotes, rootBefore } from './raft-facts.ts';
import type { Change, Event, RunRecord } from './record.ts';
import { rootOf } from './root.ts';
import { isSameSlot } from './slot.ts';

/** The links from the root cause to the change itself, oldest first. */
export function causesOf(record: RunRecord, change: Change): readonly ExplanationLink[] {
  // A loop instead of recursion, because a task that has restarted many times has a long chain.
  const links: ExplanationLink[] = [];
  for (let at = change; ; ) {
    const link = changeLink(record, at);
    if (link !== undefined) links.push(link);
    const before = stepBefore(record, at);
    if ('root' in before) return [...rootLinks(record, before.root), ...links.reverse()];
    assert(record.isBefore(before.change.seq, at.seq), 'a cause comes before its effect');
    at = before.change;
  }
}

/** The change that caused `change`, or the root event of its chain. */
function stepBefore(
  record: RunRecord,
  change: Change,
): { readonly change: Change } | { readonly root: Event } {
  const earlier = earlierChange(record, change);
  if (earlier !== undefined) return { change: earlier };
  let event = record.eventOf(triggerOf(record, change));
  while (rootOf(event) === undefined) {
    const relevant = mostRelevant(change, record.changesIn(event.seq));
    if (relevant !== undefined && record.isBefore(relevant.seq, change.seq)) return { change: relevant };
    assert(event.cause > 0, 'a chain of causes ends in a command or a fault at the latest');
    event = record.eventOf(event.cause);
  }
  return { root: event };
}

/**
 * The link of a root event. For a timeout, it is preceded by the fault that silenced the awaited machine, if
 * any.
 */
function rootLinks(record: RunRecord, event: Event): readonly ExplanationLink[] {
  const root = rootLink(record, event);
  const awaited = awaitedBy(record, event);
  const silence = awaited === undefined ? undefined : lastDisruption(record, awaited, event.seq);
  return silence === undefined ? [root] : [silence.link, root];
}

/** The machine whose silence caused a timeout: a node whose grace period expired, or the previous leader. */
function awaitedBy(record: RunRecord, { body, seq }: Event): string | undefined {
  if (body.kind === 'manager.reactor' && body.timer.kind === 'expire')
    return record.nodeName(body.timer.nodeId);
  if (body.kind !== 'manager.tick') return undefined;
  const elections = raftNotes(record, 'raft.elected');
  const won = elections.findIndex((note) => rootBefore(record, note.seq).seq === seq);
  return elections[won - 1]?.host;
}

/**
 * The earlier change that caused `change`, in cases where the changes show this better than the events do.
 */
function earlierChange(record: RunRecord, change: Change): Change | undefined {
  const { event, origin } = change;
  if (event.kind === 'node' && event.action === 'update' && event.before.status.state === 'unknown') {
    // A node is registering with a new leader, which only the change of leader made necessary.
    return record.lastChange(
      change,
      ({ event: earlier, seq }) => earlier.kind === 'node' && earlier.id === event.id && seq !== change.seq,
    );
  }
  if (event.kind !== 'task' || event.action !== 'update') return undefined;
  const { before, after } = event;
  const last = (test: (earlier: Change) => boolean) =>
    record.lastChange(change, (earlier) => earlier.seq !== change.seq && test(earlier));
  const isSameTask = (earlier: Change) => earlier.event.kind === 'task' && earlier.event.id === after.id;
  switch (origin?.job.reactor) {
    case 'allocator':
      return last(isSameTask);
    case 'scheduler':
      return last((earlier) => isSameTask(earlier) || mayEnablePlacement(earlier, after));
    case 'dispatcher':
      if (!isTerminal(after.status.state)) return last(isSameTask);
      // If the task was asked to stop, that request is the cause.
      return after.desiredState > TaskState.Running
        ? last((earlier) => isSameTask(earlier) && isStopRequest(earlier))
        : undefined;
    default:
      // The task's delayed start has ended.
      return before.desiredState === TaskState.Ready && after.desiredState === TaskState.Running
        ? last(isSameTask)
        : undefined;
  }
}

/** Whether a change may have made it possible to place a pending task on its node. */
function mayEnablePlacement({ event }: Change, { nodeId }: Task): boolean {
  if (nodeId === '' || event.action !== 'update') return false;
  if (event.kind === 'node') return event.id === nodeId;
  return event.kind === 'task' && event.after.nodeId === nodeId && isTerminal(event.after.status.state);
}

function isStopRequest({ event }: Change): boolean {
  if (event.kind !== 'task' || event.action !== 'update') return false;
  return event.before.desiredState <= TaskState.Running && event.after.desiredState > TaskState.Running;
}

/** The sequence number of the event that triggered a change. */
function triggerOf(record: RunRecord, change: Change): number {
  const { event, origin, seq } = change;
  if (origin === undefined) return record.eventOf(seq).cause || seq;
  if (origin.job.reactor !== 'dispatcher' || event.action === 'remove') return origin.requested;
  if (event.kind === 'node' && event.after.status.state === 'unknown') return origin.requested;
  const { id, after } = event;
  const trigger = record.lastEvent(origin.begun, ({ body }) => {
    if (event.kind === 'node' && event.after.status.state === 'down') {
      return body.kind === 'manager.reactor' && body.timer.kind === 'expire' && body.timer.nodeId === id;
    }
    if (body.kind !== 'call') return false;
    const { call } = body;
    if (event.kind === 'node') return call.method === 'dispatcher.session' && call.nodeId === id;
    return (
      call.method === 'dispatcher.report' &&
      'status' in after &&
      call.updates.some(({ taskId, status }) => taskId === id && status.state === after.status.state)
    );
  });
  return trigger?.seq ?? origin.requested;
}

/** Of the changes committed in one event, the one most closely related to `change`. */
function mostRelevant(change: Change, committed: readonly Change[]): Change | undefined {
  const relevance = (other: Change): number => {
    if (other.event.kind === change.event.kind && other.event.id === change.event.id) return 5;
    const task = taskOf(change);
    const otherTask = taskOf(other);
    if (task !== undefined) {
      if (otherTask !== undefined && isSameSlot(task, otherTask)) return 4;
      if (other.event.kind === 'node') return 3;
      if (other.event.kind === 'service' && other.event.id === task.serviceId) return 2;
      if (otherTask?.serviceId === task.serviceId) return 1;
    }
    if (change.event.kind === 'service' && otherTask?.serviceId === change.event.id) return 1;
    return 0;
  };
  let best: Change | undefined;
  for (const other of committed) {
    const score = relevance(other);
    if (score > 0 && (best === undefined || score > relevance(best))) best = other;
  }
  return best;
}

function taskOf({ event }: Change): Task | undefined {
  if (event.kind !== 'task') return undefined;
  return event.action === 'remove' ? event.before : event.after;
}
