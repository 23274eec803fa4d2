// Explains the history of one slot (or node, for a global service): how its tasks ended, and why no
// replacement follows.

import type { Task } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState } from '../../../simulation/model/state.ts';
import { formatTime } from '../../base/time.ts';
import { isSameSlot } from '../../observe/same-slot.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type ChainLink, type Draft, docsRule, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { restoreRemedy } from '../future/repairs.ts';
import { serviceRemedy } from '../future/service-remedies.ts';
import { currentOutage, isContainerRunning, runningContainers } from '../origins/availability.ts';
import { causesOf } from '../origins/causes.ts';
import { linkAt } from '../origins/links.ts';
import { duration, fitLine, quantity, quote, repeats } from '../phrases.ts';
import type { Change, RunRecord } from '../record.ts';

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
export function exitsText(ends: readonly Change<'task'>[]): Message {
  const last = ends.at(-1)?.event;
  const err = last?.action === 'update' ? last.after.status.err : '';
  return err === ''
    ? msg('endedOnItsOwn', repeats(ends.length))
    : msg('endedWithError', repeats(ends.length), quote(err));
}

/** Explains a running task in a crash loop: its predecessors ended repeatedly, the last one recently. */
export function explainCrashLoop(record: RunRecord, task: Task): Draft | undefined {
  const since = startOf(record, task.id, record.world.now)?.at ?? record.world.now;
  const ends = previousExits(record, task);
  const last = ends.at(-1);
  // A task that has run more than twice as long as its predecessor is out of the loop.
  const before = last && startOf(record, last.event.id, last.at);
  const previousRunTime = last && before ? last.at - before.at : 0;
  if (last === undefined || ends.length < 2 || record.world.now - since > 2 * previousRunTime)
    return undefined;
  // Restarts of its engine or machine are no crash loop.
  if (
    causesOf(record, last).some(
      ({ root, event }) => root && ['stop', 'crash'].includes(record.eventOf(event).body.kind),
    )
  )
    return undefined;
  const name = record.taskName(task);
  const advice = serviceRemedy(record, task.serviceId);
  const uptime = duration(record.world.now - since);
  return {
    subject: name,
    line: fitLine(
      msg('crashLoop', name, uptime, exitsText(ends)),
      msg('crashLoop', name, uptime, msg('endedRepeatedly', repeats(ends.length))),
    ),
    chain: chainOf([...causesOf(record, last), ...windowLinks(task, ends)]),
    rule: sourceRule('R-O115', msg('ruleRestartPolicy')),
    ...(advice !== undefined && { youCan: advice }),
  };
}

/** Explains that the restart policy's window has let a slot restart more often than `maxAttempts`. */
export function windowLinks(
  { spec: { restart } }: Task,
  ends: readonly Change<'task'>[],
): readonly ChainLink[] {
  const last = ends.at(-1);
  if (
    last === undefined ||
    !restart?.window ||
    restart.maxAttempts === 0 ||
    ends.length <= restart.maxAttempts
  )
    return [];
  return [
    linkAt(
      last,
      'restart supervisor',
      msg('attemptsInWindow', duration(restart.window, 0), restart.maxAttempts),
    ),
  ];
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
export function explainUnreported(record: RunRecord, task: Task): Draft | undefined {
  if (isContainerRunning(record, task)) return undefined;
  const name = record.taskName(task);
  const host = record.nodeName(task.nodeId);
  const ran = startOf(record, task.id, record.world.now);
  return {
    subject: name,
    line: msg('exitUnreported', name, host),
    chain: chainOf(causesOf(record, ran)),
  };
}

/** Explains a task that the managers list as running while its machine is unavailable. */
export function explainOnUnavailableNode(record: RunRecord, task: Task): Draft | undefined {
  const host = record.nodeName(task.nodeId);
  const outage = record.world.hostNames().includes(host) ? currentOutage(record, host) : undefined;
  if (outage === undefined) return undefined;
  const name = record.taskName(task);
  const { textWithDuration, cause } = outage;
  const isMarkedDown = record.state()?.get('node', task.nodeId)?.status.state === 'down';
  const runs = isContainerRunning(record, task) ? msg('stillRuns') : msg('doesNotRun');
  const youCan = restoreRemedy(record, host, task.serviceId);
  const placed = record.historyOf('task', task.id).findLast(({ event }) => event.action !== 'remove');
  return {
    subject: name,
    line: isMarkedDown
      ? msg('onUnavailableNode', name, runs, host, textWithDuration)
      : msg('onUnnoticedNode', name, runs, host, textWithDuration),
    chain: chainOf(cause ? [cause.link] : causesOf(record, placed)),
    ...(cause && { since: { at: cause.event.at, what: cause.what } }),
    rule: sourceRule('R-R168', msg('ruleGrace')),
    ...(youCan && { youCan }),
  };
}

/** Explains a task whose slot a command removed, by scaling down or removing the service. */
export function explainRemovedSlot(record: RunRecord, task: Task): Draft | undefined {
  const changes = record.historyOf('task', task.id);
  const stopped = changes.find(
    ({ event }) =>
      event.action === 'remove' ||
      (event.action === 'update' &&
        event.before.desiredState <= TaskState.Running &&
        event.after.desiredState > TaskState.Running),
  );
  if (stopped === undefined) return undefined;
  const decided = record
    .historyOf('service', task.serviceId)
    .findLast(({ event, index }) => index < stopped.index && isSpecChangeOrRemoval(event));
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
  const hasEnded = changes.at(-1)?.event.action === 'remove' || isTerminal(task.status.state);
  // The subject names the slot, in which an earlier task may still be stopping.
  const gone = hasEnded && !runningContainers(record.world).some((each) => isSameSlot(each.task, task));
  return {
    subject: name,
    line: msg('slotRemoved', name, gone, text, formatTime(decided.at)),
    chain: chainOf([...causesOf(record, decided), ...causesOf(record, stopped)]),
    rule: docsRule('R-O37', msg('ruleReconcile')),
  };
}

/** Whether the change updates the service's spec or removes the service. */
function isSpecChangeOrRemoval(event: Change<'service'>['event']): boolean {
  return event.action === 'remove' || (event.action === 'update' && event.before.spec !== event.after.spec);
}

/** Describes how a service change removed tasks; undefined if it did not. */
function removalReason({ event }: Change<'service'>): Message | undefined {
  if (event.action === 'remove') return msg('removalOfService', event.before.spec.name);
  if (event.action === 'create') return undefined;
  const before = event.before.spec.mode;
  const after = event.after.spec.mode;
  if (before.kind !== 'replicated' || after.kind !== 'replicated' || after.replicas >= before.replicas) {
    return undefined;
  }
  return msg('removalByScaling', event.after.spec.name, before.replicas, quantity(after.replicas, 'task'));
}
