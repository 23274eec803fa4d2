// The code shared by the orchestrators: a restart supervisor and a list of planned operations, which are
// written as jobs of the writer. The replicated and global orchestrators also have updaters. As in SwarmKit,
// each orchestrator has its own instances.

import { defaultRestartDelay } from '../../model/defaults.ts';
import type { Service, Task } from '../../model/objects.ts';
import { races } from '../../model/races.ts';
import { isTerminal, TaskState } from '../../model/state.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { Reader } from '../../store/reader.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { Reactor, ReactorContext } from '../reactor.ts';
import {
  cancelStart,
  delayStart,
  fireStartTimer,
  type StartContext,
  type StartJob,
  type StartTimer,
  watchStarts,
  writeStart,
} from './delay.ts';
import { countsRestarts, instanceOf, mayRestart, type RestartHistory, rebuildInstance } from './history.ts';
import { drainInto, type Operation, perform } from './operation.ts';
import { createRestartSupervisor, type RestartSupervisor, restart } from './restart.ts';
import { groupTasks, runnable, statusTime } from './slot.ts';
import { startedDesiredState } from './task.ts';
import {
  advanceUpdates,
  createUpdates,
  fireUpdateTimer,
  type LaneJob,
  resumeLane,
  type StatusJob,
  type Updates,
  type UpdateTimer,
  watchUpdates,
  writeStatusJob,
} from './update.ts';
import { laneJobWritten, writeLaneJob } from './update-worker.ts';

/** Plain data, lost with the leadership. */
export interface Planner {
  readonly supervisor: RestartSupervisor;
  /** Planned operations that are not written yet, in order. */
  readonly operations: Operation[];
  /** Whether the tick job is queued. */
  ticking: boolean;
}

/**
 * Why an orchestrator has stopped a task that had not ended. `new leader`: a new leader has taken over an update, and
 * kept only the new task of a slot, although that task was not running yet (R-O79).
 */
export type StopReason = 'node down' | 'drain' | 'update' | 'new leader';

/** A planner with updaters. */
export interface Orchestrator extends Planner {
  readonly updates: Updates;
  /** Why each task was stopped, by task ID. Only observers read it (cluster/waits.ts). */
  stops?: Map<string, StopReason>;
}

export type TickJob = { readonly kind: 'tick' };
export type OrchestratorTimer = StartTimer | UpdateTimer;
export type OrchestratorJob = TickJob | StartJob | LaneJob | StatusJob;
export type OrchestratorContext = ReactorContext<OrchestratorTimer, OrchestratorJob>;

export function createPlanner(instances: RestartHistory['instances']): Planner {
  return { supervisor: createRestartSupervisor(instances), operations: [], ticking: false };
}

export function createOrchestrator(instances: RestartHistory['instances']): Orchestrator {
  return { ...createPlanner(instances), updates: createUpdates() };
}

/**
 * Initializes an orchestrator from the tasks that a new leader finds (R-O107): tasks without a service are deleted,
 * tasks that wait to start get a new delayed start (which does not wait for an old task), and the restart history is
 * rebuilt.
 * @param owns whether a service belongs to this orchestrator
 * @param onTask called for each of its tasks in ascending ID order
 */
export function initFromStore(
  context: StartContext,
  { supervisor, operations }: Planner,
  owns: (service: Service) => boolean,
  onTask: (task: Task) => void,
): void {
  const own: Task[] = [];
  for (const task of context.store.list('task')) {
    if (task.serviceId === '') continue;
    const service = context.store.get('service', task.serviceId);
    if (service === undefined) operations.push({ kind: 'delete', taskId: task.id });
    if (service === undefined || !owns(service)) continue;
    if (countsRestarts(service)) own.push(task);
    onTask(task);
    if (task.desiredState !== TaskState.Ready || task.status.state > TaskState.Complete) continue;
    const delay = task.spec.restart?.delay ?? defaultRestartDelay;
    const elapsed = Math.max(0, context.now() - statusTime(task));
    if (elapsed < delay) delayStart(context, supervisor.starts, task, delay, undefined, elapsed);
    else operations.push({ kind: 'desire', taskId: task.id, desiredState: startedDesiredState(task) });
  }
  for (const tasks of groupTasks(own, (task) => task.serviceId).values()) {
    for (const instance of groupTasks(tasks, (task) => instanceOf(supervisor.history, task)).values()) {
      rebuildInstance(supervisor.history, instance);
    }
  }
}

/** Passes an event to the delayed starts and the updaters. */
export function watch(
  context: OrchestratorContext,
  { supervisor, updates, stops }: Orchestrator,
  event: StoreEvent,
): void {
  watchStarts(context, supervisor.starts, event);
  watchUpdates(context, updates, event);
  if (event.kind === 'task' && event.action === 'remove') {
    stops?.delete(event.id);
    cancelStart(context, supervisor.starts, event.id);
    resumeLane(context, updates, event.before.serviceId, event.id);
  }
}

/**
 * The race between a rollback and a restart, for a slot whose old task still runs. Neither order does harm there: the
 * order only decides which image the unused replacement gets.
 */
const besideOldTask = {
  ...races['short-rollback'],
  stream: 'rollback-beside-old',
  isHarmlessHere: true,
} as const;

/**
 * Restarts a task, unless a queued rollback of its update wins the race and is written first (R-O129). In that case the
 * restart is queued again after the rollback. The replacement then has the restored spec, so the rollback leaves it
 * alone, and it waits for the whole restart delay. If the restart comes first, the rollback replaces the waiting task
 * at once.
 */
export function restartUnlessOvertaken(
  context: OrchestratorContext,
  state: Orchestrator,
  tx: Transaction,
  service: Service,
  task: Task,
): void {
  const { supervisor, updates } = state;
  const update = updates.active.get(service.id);
  const isRollbackQueued =
    update?.isFailureActionQueued && update.stopped && update.config.failureAction === 'rollback';
  const instance = instanceOf(supervisor.history, task);
  const sharesSlot = (other: Task): boolean =>
    other.id !== task.id && instanceOf(supervisor.history, other) === instance;
  const isOrderVisible =
    isRollbackQueued &&
    update.createdTasks.has(task.id) &&
    task.spec.restart?.delay !== 0 &&
    !supervisor.starts.parked.has(task.id) &&
    mayRestart(supervisor.history, task);
  // Tasks that fail together are restarted in one transaction, so the race is decided once for all of them.
  if (isOrderVisible && runnable(tx.tasksOfService(service.id)).some(sharesSlot)) {
    update.overtakesSpareRestarts ??= context.race(besideOldTask, service.spec.name);
    if (update.overtakesSpareRestarts) return;
  } else if (isOrderVisible) {
    update.overtakesRestarts ??= context.race(races['short-rollback'], service.spec.name);
    if (update.overtakesRestarts) return;
  }
  const node = isTerminal(task.status.state) ? undefined : tx.get('node', task.nodeId);
  if (node?.status.state === 'down') noteStop(state, task.id, 'node down');
  else if (node?.spec.availability === 'drain') noteStop(state, task.id, 'drain');
  restart(context, supervisor, tx, service, task);
}

function noteStop(state: Orchestrator, taskId: string, reason: StopReason): void {
  state.stops ??= new Map();
  state.stops.set(taskId, reason);
}

/** Queues the tick, unless it is queued already. */
export function requestTick(context: ReactorContext<never, TickJob>, planner: Planner): void {
  if (planner.ticking) return;
  planner.ticking = true;
  context.request({ kind: 'tick' });
}

/** Builds the reactor handlers that the replicated and global orchestrators share. */
export function orchestratorHandlers<S extends Orchestrator>({
  hasWork,
  next,
  queueRestart,
}: {
  readonly hasWork: (state: S) => boolean;
  /** Handles one queued item; false when there is none, or the others must wait for the next tick. */
  readonly next: (context: OrchestratorContext, state: S, tx: Transaction) => boolean;
  /** Queues the restart of a task if it must be restarted. */
  readonly queueRestart: (reader: Reader, state: S, task: Task) => void;
}): Pick<Reactor<S, OrchestratorTimer, OrchestratorJob>, 'commit' | 'timer' | 'write' | 'written'> {
  return {
    commit(context, state) {
      // Restarts are queued before the updaters evaluate the same failures (R-O129).
      if (hasWork(state)) requestTick(context, state);
      advanceUpdates(context, state.updates);
    },

    timer(context, { supervisor, updates }, timer) {
      if (timer.kind === 'rest' || timer.kind === 'watch') fireUpdateTimer(context, updates, timer);
      else fireStartTimer(context, supervisor.starts, timer);
      advanceUpdates(context, updates);
    },

    write(context, state, job, tx) {
      const { supervisor, updates } = state;
      if (job.kind === 'tick') return tick(context, state, tx, () => next(context, state, tx));
      if (job.kind === 'start') writeStart(supervisor.starts, job, tx);
      else if (isLaneJob(job))
        writeLaneJob(context, updates, supervisor.starts, job, tx, (taskId, reason) =>
          noteStop(state, taskId, reason),
        );
      else writeStatusJob(updates, job, tx);
      return 'done';
    },

    written(context, state, job) {
      const { supervisor, updates } = state;
      if (job.kind === 'start') {
        // If a task ended during its delayed start, that is noticed only now (R-O113). This changes nothing for a task
        // whose start the updater delayed although it could already run.
        const task = context.store.get('task', job.taskId);
        if (task !== undefined) queueRestart(context.store, state, task);
        if (hasWork(state)) requestTick(context, state);
        // A task whose start was delayed again in the meantime has not started.
        const started = !supervisor.starts.parked.has(job.taskId);
        if (started) resumeLane(context, updates, job.serviceId, job.taskId);
      } else if (job.kind === 'roll back') {
        // Queue the restarts that the rollback has overtaken.
        for (const task of context.store.tasksOfService(job.serviceId))
          queueRestart(context.store, state, task);
        if (hasWork(state)) requestTick(context, state);
      } else if (isLaneJob(job)) {
        laneJobWritten(context, updates, job);
      } else if (job.kind === 'tick' && hasWork(state)) {
        // The tick has yielded to an updater.
        requestTick(context, state);
      }
      advanceUpdates(context, updates);
    },
  };
}

/**
 * Writes the planned operations, then calls `next` to plan more, until nothing is left or the transaction is
 * full.
 * @param next handles one queued item; false when there is none
 */
export function tick(
  context: ReactorContext<never, never>,
  planner: Planner,
  tx: Transaction,
  next: () => boolean,
): 'done' | 'again' {
  do {
    drainInto(tx, planner.operations, (operation) => perform(tx, operation, () => context.newId()));
    if (tx.full) return 'again';
  } while (next());
  planner.ticking = false;
  return 'done';
}

/** Removing a service removes all its tasks, whatever their state (R-O34). */
export function removeTasksOf(reader: Reader, serviceId: string, operations: Operation[]): void {
  for (const { id } of reader.tasksOfService(serviceId)) {
    operations.push({ kind: 'desire', taskId: id, desiredState: TaskState.Remove });
  }
}

function isLaneJob(job: OrchestratorJob): job is LaneJob {
  return job.kind === 'update slot' || job.kind === 'stop old';
}
