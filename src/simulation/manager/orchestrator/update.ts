// The updater performs rolling updates: it replaces the outdated tasks of one service, a few slots at a time,
// monitors the new tasks, and pauses or rolls back when too many of them fail (R-O73 to R-O106). A state
// machine over plain data, driven by store events, timers and its own jobs. update-worker.ts contains the
// steps on one slot.

import { defaultUpdateConfig, defaultUpdateMonitor } from '../../model/defaults.ts';
import { second } from '../../model/duration.ts';
import { equalData } from '../../model/equal.ts';
import type { Service } from '../../model/objects.ts';
import { races } from '../../model/races.ts';
import type { UpdateConfig } from '../../model/spec.ts';
import { isTerminal, TaskState } from '../../model/state.ts';
import { assert } from '../../sim/assert.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { Reader } from '../../store/reader.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { ReactorContext } from '../reactor.ts';
import type { StartJob, StartTimer } from './delay.ts';
import { isDirty } from './dirty.ts';
import type { Slot } from './slot.ts';
import { writeCompleted, writePaused, writeRollback, writeUpdating } from './status.ts';
import { type FailureLimit, type TaskVerdict, type UpdateVerdict, verdictOf } from './update-verdict.ts';

/** The state of an update worker that is updating one slot. Plain data. */
export interface Lane {
  phase:
    | 'queued' // waiting for the writer
    | 'awaiting start' // the new task is in its delayed start
    | 'starting' // the new task is starting
    | 'stopping old' // start-first: the new task runs; waiting for the writer again
    | 'done' // the slot is finished
    | 'delaying'; // waiting out the update delay
  /** The task that the lane starts: one it has created, or one it has found waiting in the slot. */
  taskId: string;
  /** The first state in which the task was seen running or ended. */
  firstState?: TaskState;
  delayTimer?: number;
}

/** A running updater. Plain data. */
export interface Update {
  /** A number that earlier updaters of the same service did not have. */
  readonly id: number;
  /** The service as it was when the updater started; its tasks are brought up to date with it. */
  readonly service: Service;
  readonly config: UpdateConfig;
  readonly rollingBack: boolean;
  /** Set if an earlier leader has begun the update. */
  readonly isTakenOver?: true;
  /** The outdated slots, as they were when the updater started (R-O76). */
  readonly slots: readonly Slot[];
  phase:
    | 'beginning' // waiting for the writer
    | 'assigning' // assigns slots to workers and evaluates failures
    | 'awaiting workers' // no more slots are assigned; failures are queued (R-O89)
    | 'monitoring' // the monitor period, for late failures
    | 'ending'; // waiting for the writer
  /** Index of the next slot to assign to a worker. */
  nextSlot: number;
  /** The number of workers without a slot. */
  idleWorkers: number;
  /** Slots in progress, by index in `slots`. */
  readonly lanes: Map<number, Lane>;
  /** The index of the lane that waits for a task's delayed start, by the ID of the task. */
  readonly awaitingStart: Map<string, number>;
  /**
   * Tasks that this updater has created, and when each was first seen running or ended. Only these can make
   * the update fail (R-O86).
   */
  readonly createdTasks: Map<string, { readonly lane: number; startedAt?: number }>;
  /** Tasks that have ended and have not been evaluated yet, in order. */
  endedTasks: string[];
  readonly failedTasks: Set<string>;
  /** If a task ends within this time after it was first seen, that counts as a failure. */
  monitoringPeriod: number;
  /** Whether the updater sees its next failure only after it has assigned one more slot. */
  isFailureLate?: boolean;
  /** Whether the updater's queued rollback is written before the restarts of its failed tasks. */
  overtakesRestarts?: boolean;
  /** The same for failed tasks whose slots still have their old tasks. */
  overtakesSpareRestarts?: boolean;
  /** Whether the failure action is queued. */
  isFailureActionQueued: boolean;
  /** Whether the failure action ends this update, so that no more slots are assigned. */
  stopped: boolean;
  monitorTimer?: number;
  /** For each created task that has ended, in order, whether it counted as a failure. */
  verdicts?: TaskVerdict[];
}

/** The updaters of one orchestrator. Plain data. */
export interface Updates {
  /** By service. */
  readonly active: Map<string, Update>;
  /** Services whose updater has pending work. */
  readonly pending: Set<string>;
  /** Services whose updater has written its last status, and that have not been reconciled since. */
  exiting?: Set<string>;
  /** By service, the verdict on its last finished update. A rollback in which no task ends keeps that verdict. */
  verdicts?: Map<string, UpdateVerdict>;
  nextId: number;
}

interface UpdateRef {
  readonly serviceId: string;
  readonly update: number;
}

/** `rest` ends the update delay, and `watch` the monitoring period. Traces contain these names. */
export type UpdateTimer =
  | (UpdateRef & { readonly kind: 'rest'; readonly lane: number })
  | (UpdateRef & { readonly kind: 'watch' });

export type LaneJob = UpdateRef & { readonly kind: 'update slot' | 'stop old'; readonly lane: number };
export type StatusJob = UpdateRef &
  (
    | { readonly kind: 'begin' | 'complete' }
    | { readonly kind: 'pause' | 'roll back'; readonly message: string }
  );

export type UpdateContext = ReactorContext<UpdateTimer | StartTimer, LaneJob | StatusJob | StartJob>;

export function createUpdates(): Updates {
  return { active: new Map(), pending: new Set(), nextId: 0 };
}

/**
 * Brings `slots` up to date with `service`. An updater that works towards the same spec continues; any other
 * is cancelled, and what it has begun stays as it is (R-O104, R-O105, R-O106).
 * @param slots the occupied slots, in the order in which to update them (R-O75)
 */
export function startUpdate(
  context: UpdateContext,
  updates: Updates,
  reader: Reader,
  service: Service,
  slots: readonly Slot[],
): void {
  const isExiting = updates.exiting?.delete(service.id) === true;
  const active = updates.active.get(service.id);
  if (active !== undefined) {
    if (equalData(active.service.spec, service.spec)) return;
    cancelUpdate(context, updates, active);
  }
  const state = service.updateStatus?.state;
  if (state === 'paused' || state === 'rollback_paused') return;
  // A slot with several tasks is outdated even if each task is up to date (R-O79).
  const dirty = slots.filter(
    (slot) => slot.length > 1 || slot.some((task) => isDirty(reader, service, task)),
  );
  if (dirty.length === 0 && state !== 'updating' && state !== 'rollback_started') return;
  // If the previous updater has not exited yet, it appears to handle these slots, so no new update starts (R-O96).
  const isCompleted = state === 'completed' || state === 'rollback_completed';
  if (isExiting && isCompleted && context.race(races['leftover-tasks'], service.spec.name)) return;

  const rollingBack = state === 'rollback_started';
  // The settings of the spec that is now in force, even if that is the one being restored (R-O73).
  const config = (rollingBack ? service.spec.rollback : service.spec.update) ?? defaultUpdateConfig;
  const update: Update = {
    id: updates.nextId++,
    service,
    config,
    rollingBack,
    ...(state === 'updating' && active === undefined && { isTakenOver: true }),
    slots: dirty,
    phase: 'beginning',
    nextSlot: 0,
    idleWorkers: config.parallelism === 0 ? dirty.length : config.parallelism,
    lanes: new Map(),
    awaitingStart: new Map(),
    createdTasks: new Map(),
    endedTasks: [],
    failedTasks: new Set(),
    monitoringPeriod: config.monitor ?? defaultUpdateMonitor,
    isFailureActionQueued: false,
    stopped: false,
  };
  updates.active.set(service.id, update);
  if (dirty.length === 0) {
    end(context, update);
  } else if (state === undefined) {
    context.request({ kind: 'begin', ...refOf(update) });
  } else {
    update.phase = 'assigning';
    updates.pending.add(service.id);
  }
}

/** Records events that concern an updater; `advanceUpdates` acts on them. */
export function watchUpdates(context: UpdateContext, updates: Updates, event: StoreEvent): void {
  if (event.kind === 'service' && event.action === 'remove') {
    // SwarmKit lets the updater continue, and all its steps fail because the service is gone (R-O34).
    const orphaned = updates.active.get(event.id);
    if (orphaned !== undefined) cancelUpdate(context, updates, orphaned);
    updates.exiting?.delete(event.id);
    updates.verdicts?.delete(event.id);
  }
  if (event.kind !== 'task' || event.action !== 'update') return;
  const { id, serviceId, status } = event.after;
  if (status.state < TaskState.Running) return;
  const update = updates.active.get(serviceId);
  const created = update?.createdTasks.get(id);
  if (update === undefined || created === undefined) return;
  updates.pending.add(serviceId);
  // A task that completes has ended too (R-O84, R-O87).
  if (isTerminal(status.state) && update.config.failureAction !== 'continue') update.endedTasks.push(id);
  else if (isTerminal(status.state)) keepVerdict(update, { kind: 'ignored', taskId: id });
  const lane = update.lanes.get(created.lane);
  if (lane === undefined || lane.firstState !== undefined) return;
  lane.firstState = status.state;
  if (lane.phase === 'starting')
    handleTaskStarted(context, updates, update, created.lane, lane, status.state);
}

/** Continues the lane that waited for a delayed start, which has happened or whose task is gone. */
export function resumeLane(
  context: UpdateContext,
  updates: Updates,
  serviceId: string,
  taskId: string,
): void {
  const update = updates.active.get(serviceId);
  const index = update?.awaitingStart.get(taskId);
  if (update === undefined || index === undefined) return;
  update.awaitingStart.delete(taskId);
  const lane = update.lanes.get(index);
  assert(lane?.phase === 'awaiting start', 'a lane waits for the start of its task');
  if (!update.createdTasks.has(taskId)) {
    finishLane(context, updates, update, index, lane);
  } else if (lane.firstState !== undefined) {
    // The task ended before its delayed start; SwarmKit notices that only now (O-E92).
    handleTaskStarted(context, updates, update, index, lane, lane.firstState);
  } else {
    lane.phase = 'starting';
  }
}

/**
 * Runs the next steps of every updater with pending work. Call it after all events have been recorded.
 */
export function advanceUpdates(context: UpdateContext, updates: Updates): void {
  for (const serviceId of updates.pending) {
    const update = updates.active.get(serviceId);
    if (update !== undefined) advanceUpdate(context, updates, update);
  }
  if (updates.pending.size > 0) updates.pending.clear();
}

export function fireUpdateTimer(context: UpdateContext, updates: Updates, timer: UpdateTimer): void {
  const update = updateOf(updates, timer);
  if (update === undefined) return;
  if (timer.kind === 'watch') {
    if (update.phase === 'monitoring') end(context, update);
  } else {
    freeLane(updates, update, timer.lane);
  }
}

export function writeStatusJob(updates: Updates, job: StatusJob, tx: Transaction): void {
  const update = updateOf(updates, job);
  if (update === undefined) return;
  switch (job.kind) {
    case 'begin':
      writeUpdating(tx, job.serviceId);
      updates.verdicts?.delete(job.serviceId);
      update.phase = 'assigning';
      updates.pending.add(job.serviceId);
      return;
    case 'pause':
      writePaused(tx, job.serviceId, job.message);
      afterFailureAction(updates, update);
      return;
    case 'roll back':
      writeRollback(tx, job.serviceId, job.message);
      afterFailureAction(updates, update);
      return;
    case 'complete':
      writeCompleted(tx, job.serviceId);
      removeUpdate(updates, update, update.createdTasks.size > 0 ? 'monitored' : 'unwatched');
      updates.exiting ??= new Set();
      updates.exiting.add(job.serviceId);
  }
}

/** The updater that a timer or job belongs to, if it still runs. */
export function updateOf(updates: Updates, { serviceId, update: id }: UpdateRef): Update | undefined {
  const update = updates.active.get(serviceId);
  return update?.id === id ? update : undefined;
}

/** Ends the work on a slot. The delay follows every slot, also the last one and failed ones (R-O78). */
export function finishLane(
  context: UpdateContext,
  updates: Updates,
  update: Update,
  index: number,
  lane: Lane,
): void {
  if (update.config.delay === 0) {
    freeLane(updates, update, index);
    return;
  }
  lane.phase = 'delaying';
  lane.delayTimer = context.later(update.config.delay, { kind: 'rest', ...refOf(update), lane: index });
}

function freeLane(updates: Updates, update: Update, index: number): void {
  update.lanes.delete(index);
  update.idleWorkers += 1;
  updates.pending.add(update.service.id);
}

/**
 * Handles a lane's new task that runs, or has ended before that (R-O80). With start-first, a running one now
 * replaces the old tasks.
 */
function handleTaskStarted(
  context: UpdateContext,
  updates: Updates,
  update: Update,
  index: number,
  lane: Lane,
  state: TaskState,
): void {
  const created = update.createdTasks.get(lane.taskId);
  if (created !== undefined) created.startedAt = context.now();
  if (update.config.order === 'start-first' && state === TaskState.Running) {
    lane.phase = 'stopping old';
    context.request({ kind: 'stop old', ...refOf(update), lane: index });
  } else {
    finishLane(context, updates, update, index, lane);
  }
}

export function advanceUpdate(context: UpdateContext, updates: Updates, update: Update): void {
  if (update.phase === 'assigning') assignSlots(context, update);
  if (update.phase === 'awaiting workers' && update.lanes.size === 0 && !update.isFailureActionQueued) {
    if (update.stopped) {
      cancelUpdate(context, updates, update);
      return;
    }
    const { delay } = update.config;
    // Within the monitor period alone, a task that was created before such a long delay could never count as
    // failed (R-O85, R-O94).
    if (delay >= update.monitoringPeriod) update.monitoringPeriod = delay + second;
    update.phase = 'monitoring';
    update.monitorTimer = context.later(update.monitoringPeriod, { kind: 'watch', ...refOf(update) });
  }
  if (update.phase === 'monitoring' && evaluateFailures(context, update)) {
    if (update.stopped) update.phase = 'awaiting workers';
    else end(context, update);
  }
}

/** Hands slots to the free workers, until the updater sees a failure that triggers the failure action. */
function assignSlots(context: UpdateContext, update: Update): void {
  const hasFreeWorker = (): boolean => update.phase === 'assigning' && update.idleWorkers > 0;
  if (!isFailureDue(update, context.now())) {
    evaluateFailures(context, update);
    update.isFailureLate &&= false;
    while (hasFreeWorker()) assignSlot(context, update);
    return;
  }
  // A task that ends before it runs frees its worker and reports a failure. The updater may take either first
  // (R-O129).
  while (update.phase === 'assigning') {
    update.isFailureLate ||=
      (hasFreeWorker() || isWorkerNearlyFree(update)) &&
      context.race(races['extra-slot'], update.service.spec.name);
    if (!update.isFailureLate) {
      evaluateFailures(context, update);
      update.phase = 'awaiting workers';
    } else if (hasFreeWorker()) {
      update.isFailureLate = false;
      assignSlot(context, update);
    } else return;
  }
}

/**
 * Whether a worker may become free before the updater sees the first failure. That is possible if the new task was
 * rejected while its old task is still stopping: a simulated registry refuses an image at once, but a real one can take
 * as long as the stop. An old task with networks stops too slowly for that, because it has to drain them.
 */
function isWorkerNearlyFree({ config, endedTasks, awaitingStart, slots }: Update): boolean {
  const old = slots[awaitingStart.get(endedTasks[0] ?? '') ?? -1];
  return config.delay === 0 && old?.every(({ networks }) => networks.length === 0) === true;
}

function assignSlot(context: UpdateContext, update: Update): void {
  const index = update.nextSlot++;
  update.idleWorkers -= 1;
  update.lanes.set(index, { phase: 'queued', taskId: '' });
  context.request({ kind: 'update slot', ...refOf(update), lane: index });
  if (update.nextSlot === update.slots.length) update.phase = 'awaiting workers';
}

/**
 * Evaluates the tasks that have ended, in order, until one triggers the failure action (R-O85, R-O88, R-O89).
 * @returns true when the failure action was triggered
 */
function evaluateFailures(context: UpdateContext, update: Update): boolean {
  while (update.endedTasks.length > 0 && !update.stopped) {
    const taskId = update.endedTasks.shift();
    if (taskId === undefined || update.failedTasks.has(taskId)) continue;
    if (!countsAsFailure(update, taskId, context.now())) {
      keepVerdict(update, { kind: 'late', taskId });
      continue;
    }
    const failedTasks = update.failedTasks.add(taskId).size;
    const { isExceeded, limit } = judgeFailures(update, failedTasks);
    const kind = isExceeded ? 'exceeded' : 'tolerated';
    keepVerdict(update, { kind, taskId, failedTasks, slots: update.slots.length, limit });
    if (isExceeded) {
      triggerFailureAction(context, update, taskId);
      return true;
    }
  }
  return false;
}

function keepVerdict(update: Update, verdict: TaskVerdict): void {
  update.verdicts ??= [];
  update.verdicts.push(verdict);
}

/** Whether `evaluateFailures` would trigger the failure action. */
function isFailureDue(update: Update, now: number): boolean {
  const { size } = new Set(update.endedTasks.filter((taskId) => countsAsFailure(update, taskId, now)));
  return size > 0 && judgeFailures(update, update.failedTasks.size + size).isExceeded;
}

/** Whether this many failures are too many, and the setting that decides it. SwarmKit compares 32-bit floats (R-O88). */
function judgeFailures(
  { slots, config, rollingBack }: Update,
  failures: number,
): { readonly isExceeded: boolean; readonly limit: FailureLimit } {
  const flag = `--${rollingBack ? 'rollback' : 'update'}-max-failure-ratio` as const;
  return {
    isExceeded: Math.fround(failures / slots.length) > Math.fround(config.maxFailureRatio),
    limit: { flag, value: String(Number(config.maxFailureRatio.toPrecision(6))) },
  };
}

function countsAsFailure(update: Update, taskId: string, now: number): boolean {
  if (update.failedTasks.has(taskId)) return false;
  const startedAt = update.createdTasks.get(taskId)?.startedAt;
  return startedAt === undefined || now - startedAt <= update.monitoringPeriod;
}

/** Triggers the failure action of an update or of a rollback (R-O90). */
function triggerFailureAction(context: UpdateContext, update: Update, taskId: string): void {
  update.isFailureActionQueued = true;
  const reason = `due to failure or early termination of task ${taskId}`;
  if (update.config.failureAction === 'pause') {
    update.stopped = true;
    context.request({ kind: 'pause', ...refOf(update), message: `update paused ${reason}` });
  } else if (update.rollingBack) {
    // There are never two rollbacks in a row. SwarmKit forgets to stop here and completes what it has paused
    // (R-O91).
    context.request({ kind: 'pause', ...refOf(update), message: `rollback paused ${reason}` });
  } else {
    update.stopped = true;
    context.request({ kind: 'roll back', ...refOf(update), message: `update rolled back ${reason}` });
  }
}

/** Continues after the failure action has been written: a stopped updater ends once its lanes are empty. */
function afterFailureAction(updates: Updates, update: Update): void {
  update.isFailureActionQueued = false;
  updates.pending.add(update.service.id);
}

/** Ends the updater and queues the write of its final status. */
function end(context: UpdateContext, update: Update): void {
  if (update.monitorTimer !== undefined) context.cancel(update.monitorTimer);
  update.phase = 'ending';
  context.request({ kind: 'complete', ...refOf(update) });
}

function cancelUpdate(context: UpdateContext, updates: Updates, update: Update): void {
  if (update.monitorTimer !== undefined) context.cancel(update.monitorTimer);
  for (const { delayTimer } of update.lanes.values()) {
    if (delayTimer !== undefined) context.cancel(delayTimer);
  }
  removeUpdate(updates, update, 'unwatched');
}

/** @param otherwise the verdict if none of its tasks has ended */
function removeUpdate(updates: Updates, update: Update, otherwise: 'monitored' | 'unwatched'): void {
  updates.active.delete(update.service.id);
  const verdict = verdictOf(update, update.rollingBack ? undefined : otherwise);
  if (verdict === undefined) return;
  updates.verdicts ??= new Map();
  updates.verdicts.set(update.service.id, verdict);
}

function refOf(update: Update): UpdateRef {
  return { serviceId: update.service.id, update: update.id };
}
