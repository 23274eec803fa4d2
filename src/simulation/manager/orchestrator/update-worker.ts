// An update worker's steps on one slot, whose state is a `Lane`: it keeps a task that is up to date, or
// replaces the old tasks, stop-first or start-first (R-O79, R-O125). The steps run as jobs of the writer.

import type { Task } from '../../model/objects.ts';
import { TaskState } from '../../model/state.ts';
import type { Transaction } from '../../store/transaction.ts';
import { type DelayedStarts, delayStart } from './delay.ts';
import { isDirty } from './dirty.ts';
import { runnable, type Slot } from './slot.ts';
import { createTask, raiseDesired } from './task.ts';
import {
  finishLane,
  type Lane,
  type LaneJob,
  type Update,
  type UpdateContext,
  type Updates,
  updateOf,
} from './update.ts';

/** Shuts a task down. */
type Stop = (taskId: string, reason?: 'update' | 'new leader') => void;

/** Writes the next step of a lane. */
export function writeLaneJob(
  context: UpdateContext,
  updates: Updates,
  starts: DelayedStarts,
  job: LaneJob,
  tx: Transaction,
  onStop: (taskId: string, reason: 'update' | 'new leader') => void,
): void {
  const update = updateOf(updates, job);
  const lane = update?.lanes.get(job.lane);
  const slot = update?.slots[job.lane];
  if (update === undefined || lane === undefined || slot === undefined) return;
  const stop: Stop = (taskId, reason = 'update') => {
    raiseDesired(tx, taskId, TaskState.Shutdown);
    onStop(taskId, reason);
  };
  if (job.kind === 'stop old') {
    for (const task of stoppable(tx, slot)) stop(task.id);
    lane.phase = 'done';
    return;
  }
  const clean = slot.filter((task) => !isDirty(tx, update.service, task));
  const kept =
    clean.find((task) => task.desiredState === TaskState.Running) ??
    clean.findLast((task) => task.desiredState < TaskState.Running);
  const delayed =
    kept === undefined
      ? replace(context, update, starts, job.lane, slot, tx, stop)
      : keep(context, update, starts, kept, slot, tx, stop);
  if (delayed === undefined) {
    lane.phase = 'done';
  } else {
    lane.phase = 'awaiting start';
    lane.taskId = delayed.id;
    update.awaitingStart.set(delayed.id, job.lane);
  }
}

/** Continues a lane after its step has been committed. */
export function laneJobWritten(context: UpdateContext, updates: Updates, job: LaneJob): void {
  const update = updateOf(updates, job);
  const lane: Lane | undefined = update?.lanes.get(job.lane);
  if (update !== undefined && lane?.phase === 'done') finishLane(context, updates, update, job.lane, lane);
}

/**
 * Reduces the slot to the task that is up to date, and lets that one start if its start is delayed.
 * @returns the delayed task to wait for
 */
function keep(
  context: UpdateContext,
  update: Update,
  starts: DelayedStarts,
  kept: Task,
  slot: Slot,
  tx: Transaction,
  stop: Stop,
): Task | undefined {
  const others = slot.filter((task) => task !== kept);
  const old = stoppable(tx, others);
  if (old.length === 0 && runnable(others).length > 0) return undefined;
  const isEarly = update.isTakenOver === true && kept.status.state < TaskState.Running;
  for (const task of old) stop(task.id, isEarly ? 'new leader' : 'update');
  if (kept.desiredState === TaskState.Running) return undefined;
  delayStart(context, starts, kept, 0, old.at(-1));
  return kept;
}

/**
 * Creates a task from the new spec. Stop-first shuts the old tasks down in the same transaction. If something
 * else has shut them down already, it has also replaced them, and the slot is skipped (R-O116).
 * @returns the delayed task to wait for
 */
function replace(
  context: UpdateContext,
  update: Update,
  starts: DelayedStarts,
  lane: number,
  slot: Slot,
  tx: Transaction,
  stop: Stop,
): Task | undefined {
  const [first] = slot;
  const { service } = update;
  if (first === undefined || tx.get('service', service.id) === undefined) return undefined;
  const stopFirst = update.config.order === 'stop-first';
  const old = stopFirst ? stoppable(tx, slot) : [];
  if (stopFirst && old.length === 0 && runnable(slot).length > 0) return undefined;
  const nodeId = service.spec.mode.kind === 'global' ? first.nodeId : '';
  const place = { slot: first.slot, nodeId };
  const task = createTask(tx, context.newId(), service, place, TaskState.Ready);
  update.createdTasks.set(task.id, { lane });
  for (const { id } of old) stop(id);
  // Of several old tasks, the new one waits for the last (R-O83).
  delayStart(context, starts, task, 0, old.at(-1));
  return task;
}

/** The tasks that the slot had when the updater started and that nothing has shut down or deleted since. */
function stoppable(tx: Transaction, slot: Slot): Task[] {
  return runnable(slot).filter((task) => {
    const current = tx.get('task', task.id);
    return current !== undefined && current.desiredState <= TaskState.Running;
  });
}
