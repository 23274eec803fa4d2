// Explains tasks that the managers no longer list: the task reaper has deleted them, or they were lost when
// the swarm's state was replaced.

import { replacedBy } from '../../../simulation/cluster/daemon/daemon-json.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { isSameSlot } from '../../observe/same-slot.ts';
import { msg } from '../catalogue/message.ts';
import { type Draft, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { runningContainers } from '../origins/availability.ts';
import { causesOf } from '../origins/causes.ts';
import { linkAt, rootLink } from '../origins/links.ts';
import { quantity } from '../phrases.ts';
import type { RunRecord } from '../record.ts';

/** How many tasks of a slot such as `web.1` are listed. Undefined if the slot never had one. */
export function explainHistory(record: RunRecord, slot: string): Draft | undefined {
  const changes = record
    .changesOf('task')
    .filter(
      ({ event }) =>
        event.action !== 'update' &&
        record.taskName(event.action === 'create' ? event.after : event.before) === slot,
    );
  const created = changes.filter(({ event }) => event.action === 'create');
  const deleted = changes.findLast(({ event }) => event.action === 'remove');
  const newest = created.at(-1);
  if (newest === undefined) return undefined;
  const listed = 2 * created.length - changes.length;
  const left = listed - created.filter(({ index }) => index > (deleted?.index ?? 0)).length;
  return {
    subject: slot,
    line: msg('historyLength', slot, quantity(created.length, 'task'), listed),
    chain: chainOf([
      ...causesOf(record, newest),
      ...(deleted?.origin?.job.reactor === 'reaper'
        ? [linkAt(deleted, 'task reaper', msg('historyTrimmed', slot, left))]
        : []),
    ]),
    rule: sourceRule('R-O22', msg('ruleHistory')),
  };
}

/**
 * Explains a task that was never deleted, but is missing since a backup was restored or a new cluster was
 * created. Undefined for any other task.
 * @param seq the event of the task's last change
 */
export function explainLostTask(record: RunRecord, task: Task, seq: number): Draft | undefined {
  const state = record.state();
  if (state === undefined || state.get('task', task.id) !== undefined) return undefined;
  const since = record.events.filter((event) => record.isBefore(seq, event.seq));
  const resets = since.filter(({ body }) => replacedBy(body) === 'swarm folder' || body.kind === 'node.init');
  const reset = resets.at(-1);
  if (reset === undefined) return undefined;
  const [name, host] = [record.taskName(task), record.nodeName(task.nodeId)];
  const stop = since.find(
    ({ body, seq: timer }) =>
      body.kind === 'agent.container' &&
      body.taskId === task.id &&
      (body.what === 'signal' || body.what === 'stopped') &&
      record.isBefore(reset.seq, timer),
  );
  const cause = stop && record.eventOf(stop.cause);
  // The subject names the slot, and an earlier task of it may run on a machine that was cut off.
  const isRunning = runningContainers(record.world).some((each) => isSameSlot(each.task, task));
  return {
    subject: name,
    line: msg('taskLost', name, isRunning),
    chain: chainOf([
      ...resets.slice(-2).map((event) => rootLink(record, event)),
      ...(cause?.kind === 'message' ? [linkAt(cause, 'agent', msg('stopsUnlistedTask', host, name))] : []),
    ]),
    rule: sourceRule('R-R178', msg('ruleCompleteList')),
  };
}
