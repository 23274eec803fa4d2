// Delayed starts. A replacement task is created "parked", with desired state ready. It starts when its
// restart delay is over and the task it replaces has stopped (R-O112). A state machine over plain data,
// driven by store events and timers.

import { second } from '../../model/duration.ts';
import type { Task } from '../../model/objects.ts';
import { isTerminal } from '../../model/state.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { ReactorContext } from '../reactor.ts';
import { raiseDesired, startedDesiredState } from './task.ts';

/** How long a parked task waits for the old one to stop (R-O82). */
const oldTaskTimeout = 60 * second;

interface DelayedStart {
  /** A number that earlier delayed starts of the same task did not have. */
  readonly id: number;
  readonly serviceId: string;
  /** The restart delay that applies, in microseconds. After a change of leader, only a part of it is left. */
  readonly delay?: number;
  /** Set until the delay is over. */
  delayTimer?: number | undefined;
  /** Set until the old task has stopped, its node is lost, or the wait has timed out. */
  old?: { readonly taskId: string; readonly nodeId: string; readonly timer: number } | undefined;
}

/** Plain data. */
export interface DelayedStarts {
  /** By the parked task. */
  readonly parked: Map<string, DelayedStart>;
  /**
   * By old task, the task that is parked until it stops. A task is shut down only once, so only one task can
   * wait for it.
   */
  readonly behind: Map<string, string>;
  nextId: number;
}

export interface StartTimer {
  readonly kind: 'restart delay' | 'old task timeout';
  readonly taskId: string;
  readonly start: number;
}

export interface StartJob {
  readonly kind: 'start';
  readonly taskId: string;
  readonly serviceId: string;
  readonly start: number;
}

export type StartContext = ReactorContext<StartTimer, StartJob>;

export function createDelayedStarts(): DelayedStarts {
  return { parked: new Map(), behind: new Map(), nextId: 0 };
}

/**
 * Starts `task` after `delay` and, if `old` is given and was running when last seen, after `old` has stopped.
 * Replaces an earlier delayed start of the same task.
 * @param elapsed how much of the delay has passed already
 */
export function delayStart(
  context: StartContext,
  starts: DelayedStarts,
  task: Task,
  delay: number,
  old: Task | undefined,
  elapsed = 0,
): void {
  cancelStart(context, starts, task.id);
  const id = starts.nextId++;
  const start: DelayedStart = { id, serviceId: task.serviceId, delay };
  starts.parked.set(task.id, start);
  const timer = { taskId: task.id, start: id };
  if (delay > 0) start.delayTimer = context.later(delay - elapsed, { kind: 'restart delay', ...timer });
  if (old !== undefined && !isTerminal(old.status.state)) {
    // Both waits run at the same time (R-O112).
    const timeout = context.later(oldTaskTimeout, { kind: 'old task timeout', ...timer });
    start.old = { taskId: old.id, nodeId: old.nodeId, timer: timeout };
    starts.behind.set(old.id, task.id);
  }
  startIfDue(context, starts, task.id);
}

/** Cancels a delayed start, if there is one, because its task is gone or must wait for something else. */
export function cancelStart(context: StartContext, starts: DelayedStarts, taskId: string): void {
  const start = starts.parked.get(taskId);
  if (start === undefined) return;
  if (start.delayTimer !== undefined) context.cancel(start.delayTimer);
  stopWaitingForOld(context, starts, start);
  starts.parked.delete(taskId);
}

/**
 * Ends the wait for old tasks that have stopped or lost their node. A deleted old task is not noticed
 * (R-O112).
 */
export function watchStarts(context: StartContext, starts: DelayedStarts, event: StoreEvent): void {
  if (event.kind === 'task' && event.action === 'update' && isTerminal(event.after.status.state)) {
    const taskId = starts.behind.get(event.id);
    if (taskId !== undefined) handleOldTaskGone(context, starts, taskId);
  }
  if (event.kind !== 'node' || event.action === 'create') return;
  if (event.action === 'update' && event.after.status.state !== 'down') return;
  for (const [taskId, start] of [...starts.parked]) {
    if (start.old?.nodeId === event.id) handleOldTaskGone(context, starts, taskId);
  }
}

export function fireStartTimer(context: StartContext, starts: DelayedStarts, timer: StartTimer): void {
  const start = starts.parked.get(timer.taskId);
  if (start?.id !== timer.start) return;
  if (timer.kind === 'old task timeout') {
    handleOldTaskGone(context, starts, timer.taskId);
  } else {
    start.delayTimer = undefined;
    startIfDue(context, starts, timer.taskId);
  }
}

/**
 * Lets the task run (R-O68), if it still exists and its desired state has not been raised in the meantime.
 */
export function writeStart(starts: DelayedStarts, job: StartJob, tx: Transaction): void {
  if (starts.parked.get(job.taskId)?.id !== job.start) return;
  starts.parked.delete(job.taskId);
  const task = tx.get('task', job.taskId);
  if (task !== undefined) raiseDesired(tx, task.id, startedDesiredState(task));
}

function handleOldTaskGone(context: StartContext, starts: DelayedStarts, taskId: string): void {
  const start = starts.parked.get(taskId);
  if (start?.old === undefined) return;
  stopWaitingForOld(context, starts, start);
  startIfDue(context, starts, taskId);
}

function stopWaitingForOld(context: StartContext, starts: DelayedStarts, start: DelayedStart): void {
  if (start.old === undefined) return;
  context.cancel(start.old.timer);
  starts.behind.delete(start.old.taskId);
  start.old = undefined;
}

function startIfDue(context: StartContext, starts: DelayedStarts, taskId: string): void {
  const start = starts.parked.get(taskId);
  if (start === undefined || start.delayTimer !== undefined || start.old !== undefined) return;
  context.request({ kind: 'start', taskId, serviceId: start.serviceId, start: start.id });
}
