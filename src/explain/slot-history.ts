// Explains the history of one slot (or node, for a global service): how its tasks ended, and why no
// replacement follows.

import { formatTime } from '../base/time.ts';
import type { Task } from '../model/objects.ts';
import { isTerminal, TaskState } from '../model/state.ts';
import { restoreAdvice } from './advice.ts';
import { currentOutage, isContainerRunning } from './availability.ts';
import { causesOf } from './causes.ts';
import { chainOf, count, type Explanation, fitLine, seconds, times } from './explanation.ts';
import { quoted } from './links.ts';
import type { Change, RunRecord } from './record.ts';
import { isSameSlot } from './slot.ts';

/**
 * The changes in which earlier tasks with the same slot and spec ended without being asked to, oldest first.
 */
export function previousExits(record: RunRecord, task: Task): readonly Change<'task'>[] {
  return record
    .changesOf('task')
    .filter(
      ({ event }) =>
        event.action === 'update' &&
        event.id !== task.id &&
        event.before.desiredState <= TaskState.Running &&
        !isTerminal(event.before.status.state) &&
        isTerminal(event.after.status.state) &&
        event.after.specVersion === task.specVersion &&
        isSameSlot(event.after, task),
    );
}

/** Formats a clause like `has ended 3 times: "task: non-zero exit (3)"`. */
export function exitsText(ends: readonly Change<'task'>[]): string {
  const last = ends.at(-1)?.event;
  const err = last?.action === 'update' ? last.after.status.err : '';
  return `has ended ${times(ends.length)}${err === '' ? ' by itself' : `: ${quoted(err)}`}`;
}

/** Explains a running task in a crash loop: its predecessors ended repeatedly, the last one recently. */
export function explainCrashLoop(record: RunRecord, task: Task): Explanation | undefined {
  const since = startOf(record, task.id, record.world.now)?.at ?? record.world.now;
  const ends = previousExits(record, task);
  const last = ends.at(-1);
  // A task that has run more than twice as long as its predecessor is out of the loop.
  const before = last && startOf(record, last.event.id, last.at);
  const previousRunTime = last && before ? last.at - before.at : 0;
  if (last === undefined || ends.length < 2 || record.world.now - since > 2 * previousRunTime)
    return undefined;
  const name = record.taskName(task);
  const runs = `${name} runs for ${seconds(record.world.now - since)}`;
  return {
    subject: name,
    line: fitLine(
      `${runs}, after it ${exitsText(ends)}.`,
      `${runs}, after it has ended ${times(ends.length)}.`,
    ),
    chain: chainOf(causesOf(record, last)),
    rule: {
      text: 'The restart policy of the ended task decides whether another takes its place.',
      tag: 'src',
      reference: 'R-O115',
    },
    next: `The one before ran for ${seconds(previousRunTime)}. If this one ends too, the restart supervisor replaces it.`,
  };
}

/** The change that reported the task as running, no later than `until`. */
function startOf(record: RunRecord, id: string, until: number): Change<'task'> | undefined {
  return record
    .changesOf('task')
    .findLast(
      ({ event, at }) =>
        at <= until &&
        event.id === id &&
        event.action === 'update' &&
        event.before.status.state !== TaskState.Running &&
        event.after.status.state === TaskState.Running,
    );
}

/** Explains a task whose container has exited while the status report is still in flight. */
export function explainUnreported(record: RunRecord, task: Task): Explanation | undefined {
  if (isContainerRunning(record, task)) return undefined;
  const name = record.taskName(task);
  const host = record.nodeName(task.nodeId);
  const ran = startOf(record, task.id, record.world.now);
  return {
    subject: name,
    line: `${name} has ended on ${host}, and the managers have not heard of it yet.`,
    chain: chainOf(ran === undefined ? [] : causesOf(record, ran)),
    next: `The agent of ${host} reports it, and the orchestrator decides whether another takes its place.`,
  };
}

/** Explains a task that the managers list as running while its machine is unavailable. */
export function explainOnUnavailableNode(record: RunRecord, task: Task): Explanation | undefined {
  const host = record.nodeName(task.nodeId);
  const outage = record.world.hostNames().includes(host) ? currentOutage(record, host) : undefined;
  if (outage === undefined) return undefined;
  const name = record.taskName(task);
  const { state, textWithDuration, cause } = outage;
  const isMarkedDown = record.state()?.get('node', task.nodeId)?.status.state === 'down';
  const runs = isContainerRunning(record, task) ? 'runs on' : 'does not run';
  const placed = record
    .changesOf('task')
    .findLast(({ event }) => event.id === task.id && event.action !== 'remove');
  return {
    subject: name,
    line: isMarkedDown
      ? `${name} ${runs}: ${host} ${textWithDuration}.`
      : `${name} ${runs}: ${host} ${textWithDuration}, and the swarm has not noticed.`,
    chain: chainOf([...(placed ? causesOf(record, placed) : []), ...(cause ? [cause.link] : [])]),
    ...(cause && { since: { at: cause.event.at, what: cause.what } }),
    rule: { text: 'A node has three heartbeat periods of grace.', tag: 'src', reference: 'R-R168' },
    next: isMarkedDown
      ? 'The orchestrator replaces it, if the service still wants it.'
      : state === 'cut off'
        ? `The orchestrator replaces it when ${host} is marked down. The container here goes on.`
        : `The orchestrator replaces it when ${host} is marked down.`,
    ...youCan(record, host),
  };
}

function youCan(record: RunRecord, host: string): Pick<Explanation, 'youCan'> {
  const advice = restoreAdvice(record, [host]);
  return advice === undefined ? {} : { youCan: advice };
}

/** Explains a task whose slot a command removed, by scaling down or removing the service. */
export function explainRemovedSlot(record: RunRecord, task: Task): Explanation | undefined {
  const changes = record.changesOf('task').filter(({ event }) => event.id === task.id);
  const stopped = changes.find(
    ({ event }) =>
      event.action === 'remove' ||
      (event.action === 'update' &&
        event.before.desiredState <= TaskState.Running &&
        event.after.desiredState > TaskState.Running),
  );
  if (stopped === undefined) return undefined;
  const decided = record
    .changesOf('service')
    .findLast(
      ({ event, index }) =>
        event.id === task.serviceId &&
        index < stopped.index &&
        event.action !== 'create' &&
        isSpecChangeOrRemoval(event),
    );
  const text = decided && removalReason(decided);
  if (decided === undefined || text === undefined) return undefined;
  const isReplaced = record
    .changesOf('task')
    .some(
      ({ event, index }) =>
        event.action === 'create' &&
        index > decided.index &&
        index <= stopped.index &&
        isSameSlot(event.after, task),
    );
  if (isReplaced) return undefined;
  const name = record.taskName(task);
  const gone = changes.at(-1)?.event.action === 'remove' || isTerminal(task.status.state);
  return {
    subject: name,
    line: `${name} ${gone ? 'is gone' : 'is to go'}: ${text} at ${formatTime(decided.at)}.`,
    chain: chainOf([...causesOf(record, decided), ...causesOf(record, stopped)]),
    rule: {
      text: 'The orchestrator compares what is wanted with what is there, at every change.',
      tag: 'docs',
      reference: 'R-O37',
    },
    next: 'Nothing: nobody wants it any more.',
  };
}

/** Whether the change updates the service's spec or removes the service. */
function isSpecChangeOrRemoval(event: Change<'service'>['event']): boolean {
  return event.action === 'remove' || (event.action === 'update' && event.before.spec !== event.after.spec);
}

/** Describes how a service change removed tasks; undefined if it did not. */
function removalReason({ event }: Change<'service'>): string | undefined {
  if (event.action === 'remove') return `${event.before.spec.name} was removed`;
  if (event.action === 'create') return undefined;
  const before = event.before.spec.mode;
  const after = event.after.spec.mode;
  if (before.kind !== 'replicated' || after.kind !== 'replicated' || after.replicas >= before.replicas) {
    return undefined;
  }
  return `${event.after.spec.name} was scaled from ${before.replicas} to ${count(after.replicas, 'task')}`;
}
