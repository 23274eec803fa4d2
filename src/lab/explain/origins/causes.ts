// Traces a committed change back to its root cause: a command, a fault or an image's behaviour. The world
// records which event scheduled each event. This adds what the world cannot know: which of the changes
// committed in that event is the relevant one.

import { memoryKills } from '../../../simulation/agent/memory.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState } from '../../../simulation/model/state.ts';
import { assert } from '../../../simulation/sim/assert.ts';
import { isSameSlot } from '../../observe/same-slot.ts';
import type { ChainLink } from '../draft.ts';
import type { Change, Event, RunRecord } from '../record.ts';
import { changeLink } from './links.ts';
import { originLinks } from './origins.ts';
import { isTrigger } from './root.ts';

/** The links from the root cause to the change itself, oldest first. Empty without a change. */
export function causesOf(record: RunRecord, change: Change | undefined): readonly ChainLink[] {
  if (change === undefined) return [];
  // A loop instead of recursion, because a task that has restarted many times has a long chain.
  const links: ChainLink[] = [];
  for (let at = change; ; ) {
    const link = changeLink(record, at);
    if (link !== undefined) links.push(link);
    const before = stepBefore(record, at);
    if ('root' in before) return [...originLinks(record, before.root), ...links.reverse()];
    assert(record.isBefore(before.change.seq, at.seq), 'a cause comes before its effect');
    at = before.change;
  }
}

/** An earlier change, or the event at which a chain starts. */
type Cause = { readonly change: Change } | { readonly root: Event };

/**
 * The cause of `change`. The leader batches its work, so the event graph may lead to another service that
 * happened to be in the same batch. The service's own history is used instead then.
 */
function stepBefore(record: RunRecord, change: Change): Cause {
  const traced = trace(record, change);
  const service = serviceOf(change);
  if (service === undefined) return traced;
  const isForeign =
    'change' in traced
      ? (serviceOf(traced.change) ?? service) !== service
      : isUnrelated(record, traced.root, service);
  const own = isForeign ? ownCause(record, change, service) : undefined;
  return own === undefined ? traced : { change: own };
}

/** The ID of the service that a changed task or service belongs to. */
function serviceOf(change: Change): string | undefined {
  return change.event.kind === 'service' ? change.event.id : taskOf(change)?.serviceId;
}

/** Whether an event cannot be the root cause of a change to the service. */
function isUnrelated(record: RunRecord, { body }: Event, serviceId: string): boolean {
  if (body.kind === 'agent.heartbeat') return true;
  if ('taskId' in body) return record.taskOf(body.taskId)?.serviceId !== serviceId;
  if (body.kind !== 'node.call') return false;
  const { call } = body;
  if (call.method === 'service.create') return call.spec.name !== record.nameOf('service', serviceId);
  if ('serviceId' in call) return call.serviceId !== serviceId;
  return call.method === 'list' || call.method === 'get';
}

/** The previous change of the same task, else the latest change of its slot or its service. */
function ownCause(record: RunRecord, change: Change, serviceId: string): Change | undefined {
  const task = taskOf(change);
  const last = (test: (earlier: Change) => boolean) =>
    record.lastChange(change, (earlier) => earlier.seq !== change.seq && test(earlier));
  return (
    last(({ event }) => event.id === change.event.id) ??
    last((earlier) => {
      const other = taskOf(earlier);
      return (
        earlier.event.id === serviceId ||
        (task !== undefined && other !== undefined && isSameSlot(task, other))
      );
    })
  );
}

/** The cause of `change` according to the committed changes and the event graph. */
function trace(record: RunRecord, change: Change): Cause {
  const earlier = earlierChange(record, change);
  if (earlier !== undefined) return { change: earlier };
  const exit = containerExit(record, change);
  if (exit !== undefined) return { root: exit };
  let event = record.eventOf(triggerOf(record, change));
  while (!isTrigger(event)) {
    const relevant = mostRelevant(change, record.changesIn(event.seq));
    if (relevant !== undefined && record.isBefore(relevant.seq, change.seq)) {
      return { change: ownNodeChange(record, change, relevant) ?? relevant };
    }
    assert(event.cause > 0, 'a chain of causes ends in a command or a fault at the latest');
    event = record.eventOf(event.cause);
  }
  return { root: event };
}

/**
 * One job of the orchestrator handles all nodes that have changed since it was requested, and `trigger` may be the
 * change of any of them. This is the change of the task's own node, or of the node of the task that it replaces.
 */
function ownNodeChange(record: RunRecord, change: Change, trigger: Change): Change | undefined {
  const task = taskOf(change);
  if (task === undefined || trigger.event.kind !== 'node') return undefined;
  const placed = [change, ...record.changesIn(change.seq)]
    .map(taskOf)
    .find((other) => other !== undefined && other.nodeId !== '' && isSameSlot(task, other));
  if (placed === undefined || placed.nodeId === trigger.event.id) return undefined;
  const own = record.lastChange(change, ({ event, seq }) => event.id === placed.nodeId && seq !== change.seq);
  return own === undefined || record.isBefore(own.seq, trigger.seq) ? undefined : own;
}

/**
 * The event that ended the container of a task that this change reports as ended. Agents report in batches, so
 * the report itself may descend from something else.
 */
function containerExit(record: RunRecord, change: Change): Event | undefined {
  const { event, seq } = change;
  if (event.kind !== 'task' || event.action !== 'update') return undefined;
  const { state, err } = event.after.status;
  if (!isTerminal(state) || isTerminal(event.before.status.state)) return undefined;
  const endsCommand = (timer: number): boolean =>
    record.notes.some((each) => each.seq === timer && each.note.kind === 'container.command-ended');
  const created = record.lastChange(
    change,
    (earlier) => earlier.event.action === 'create' && earlier.event.id === event.id,
  );
  const exit = record.eventsBetween(created?.seq ?? 0, seq).findLast(({ body, seq: timer }) => {
    if (!('taskId' in body) || body.taskId !== event.id) return false;
    if (body.kind !== 'agent.container') return body.kind === 'node.kill' || body.kind === 'node.stop';
    if (endsCommand(timer) || memoryKills.some((kill) => kill === body.what)) return true;
    if (err.includes('unhealthy')) return body.what === 'probe' || body.what === 'probe-timeout';
    const exitsWithout = record.containers.get(timer)?.behaviour.needs?.without === 'exits';
    return body.what === 'ended' || (body.what === 'lacks' && exitsWithout);
  });
  return exit ?? machineLoss(record, change, event.after);
}

/** The crash or stop of a task's own machine since the task's previous report. Others may have restarted with it. */
function machineLoss(record: RunRecord, change: Change, { id, nodeId }: Task): Event | undefined {
  const host = record.nodeName(nodeId);
  const reported = record.lastChange(
    change,
    ({ event }) =>
      event.kind === 'task' &&
      event.id === id &&
      event.action === 'update' &&
      event.before.status.state !== event.after.status.state,
  );
  if (reported === undefined || change.origin?.job.reactor !== 'dispatcher') return undefined;
  return record
    .eventsBetween(reported.seq, record.previous(change.seq))
    .find(({ body }) => (body.kind === 'crash' || body.kind === 'stop') && body.host === host);
}

/**
 * The earlier change that caused `change`, in cases where the changes show this better than the events do.
 */
function earlierChange(record: RunRecord, change: Change): Change | undefined {
  const { event, origin } = change;
  if (
    event.kind === 'node' &&
    event.action === 'update' &&
    event.before.status.state === 'unknown' &&
    event.after.status.state !== 'down'
  ) {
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
function mayEnablePlacement({ event }: Change, { nodeId, serviceId }: Task): boolean {
  if (nodeId === '' || event.action !== 'update') return false;
  if (event.kind === 'node') return event.id === nodeId;
  if (event.kind !== 'task' || event.after.serviceId !== serviceId) return false;
  return event.after.nodeId === nodeId && isTerminal(event.after.status.state);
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
      if (other.event.kind === 'node') return other.event.id === task.nodeId ? 3.5 : 3;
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
