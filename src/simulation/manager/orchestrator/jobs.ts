// The job orchestrator: it creates tasks that run to completion, a given total or one on each node (R-O58 to
// R-O72). It reconciles a job when the job is created or updated and when one of its tasks ends, never
// because of a node (R-O60). Jobs have no updater (R-O70): each update starts a new iteration, and only tasks
// of the current one count (R-O59).
//
// SwarmKit does not stop this orchestrator when a leadership ends. A manager that leads again therefore has
// several, and each creates the tasks that it finds missing (R-O133).

import { isJob } from '../../model/job.ts';
import type { Service, Task } from '../../model/objects.ts';
import { isTerminal, TaskState } from '../../model/state.ts';
import { assert } from '../../sim/assert.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { Reactor } from '../reactor.ts';
import {
  cancelStart,
  fireStartTimer,
  type StartContext,
  type StartJob,
  type StartTimer,
  writeStart,
} from './delay.ts';
import type { Operation } from './operation.ts';
import {
  createPlanner,
  initFromStore,
  type Planner,
  requestTick,
  type TickJob,
  tick,
} from './orchestrator.ts';
import { isUnusable, meetsConstraints } from './placement.ts';
import { createQueues, handleNext, type Queues, queueService } from './queues.ts';
import { restart } from './restart.ts';
import type { Place } from './task.ts';

export interface JobsState extends Planner, Queues {
  /** The jobs that were queued by an event. The orchestrators of earlier leaderships reconcile only these jobs. */
  readonly touched: Set<string>;
}

export const jobsReactor: Reactor<JobsState, StartTimer, TickJob | StartJob> = {
  start(context) {
    const { store } = context;
    const state = { ...createPlanner('slots'), ...createQueues(), touched: new Set<string>() };
    initFromStore(context, state, isJobService, (task) => {
      const mode = store.get('service', task.serviceId)?.spec.mode;
      if (mode?.kind !== 'global-job' || task.desiredState > TaskState.Complete) return;
      if (isUnusable(store.get('node', task.nodeId))) state.operations.push(desire(task, TaskState.Shutdown));
    });
    for (const service of store.list('service')) {
      if (isJobService(service)) state.reconciles.add(service.id);
    }
    requestTick(context, state);
    return state;
  },

  change(context, state, event) {
    if (event.kind === 'task') {
      // Only tasks that have ended are restarted, so no delayed start waits for an old task; but the parked
      // task itself can be removed.
      if (event.action === 'remove') cancelStart(context, state.supervisor.starts, event.id);
      if (event.action !== 'update' || !hasEnded(event.after)) return;
      const service = context.store.get('service', event.after.serviceId);
      if (service === undefined || !isJobService(service)) return;
      state.reconciles.add(service.id);
      state.touched.add(service.id);
    } else if (event.kind === 'service') {
      if (!isJobService(event.action === 'remove' ? event.before : event.after)) return;
      queueService(state, event);
      if (event.action === 'remove') state.touched.delete(event.id);
      else state.touched.add(event.id);
    }
  },

  commit(context, state) {
    if (state.deleted.size + state.reconciles.size > 0) requestTick(context, state);
  },

  timer(context, { supervisor }, timer) {
    fireStartTimer(context, supervisor.starts, timer);
  },

  write(context, state, job, tx) {
    if (job.kind === 'tick') return tick(context, state, tx, () => next(context, state, tx));
    writeStart(state.supervisor.starts, job, tx);
    return 'done';
  },

  written() {},
};

function isJobService({ spec }: Service): boolean {
  return isJob(spec.mode);
}

/** Whether a task has ended, successfully or not, and has not been handled yet. */
function hasEnded({ desiredState, status }: Task): boolean {
  return isTerminal(status.state) && desiredState <= TaskState.Complete;
}

/**
 * Whether a task has failed and must be restarted if its policy allows. A complete task is never restarted,
 * even with condition `any` (R-O68).
 */
function hasFailed({ desiredState, status }: Task): boolean {
  return status.state > TaskState.Complete && desiredState <= TaskState.Complete;
}

function next(context: StartContext, state: JobsState, tx: Transaction): boolean {
  return handleNext(
    state,
    tx,
    (service, task) => {
      if (hasFailed(task)) restart(context, state.supervisor, tx, service, task);
    },
    (service) => reconcile(context, state, tx, service),
  );
}

function reconcile(context: StartContext, state: JobsState, tx: Transaction, service: Service): void {
  const { mode } = service.spec;
  const planned = state.operations.length;
  if (mode.kind === 'replicated-job') reconcileReplicated(state, tx, service, mode);
  else if (mode.kind === 'global-job') reconcileGlobal(state, tx, service);
  if (!state.touched.delete(service.id)) return;
  // The orchestrators of earlier leaderships read the store before the first one has committed, so they plan the same
  // operations. Only creations are repeated, because the other operations check the store again.
  const creations = state.operations.slice(planned).filter(({ kind }) => kind === 'create');
  for (let leaked = 0; leaked < context.endedLeaderships; leaked++) {
    for (const creation of creations) state.operations.push(creation);
  }
}

/**
 * Fills the lowest free slots (R-O130). A task that was shut down does not occupy its slot, so one that has
 * failed permanently is created again whenever another one ends (R-O63).
 */
function reconcileReplicated(
  state: JobsState,
  tx: Transaction,
  service: Service,
  { maxConcurrent, totalCompletions }: { readonly maxConcurrent: number; readonly totalCompletions: number },
): void {
  const { current, older } = iterations(tx, service);
  const complete = current.filter(({ status }) => status.state === TaskState.Complete);
  const active = current.filter(
    ({ status, desiredState }) => status.state !== TaskState.Complete && desiredState <= TaskState.Complete,
  );
  const wanted = Math.min(
    unsigned(maxConcurrent - active.length),
    unsigned(totalCompletions - complete.length - active.length),
  );
  // SwarmKit detects an underflow here and does nothing at all (R-O61).
  if (wanted > totalCompletions) return;
  const taken = new Set([...complete, ...active].map(({ slot }) => slot));
  for (let slot = 0, added = 0; added < wanted; slot++) {
    if (taken.has(slot)) continue;
    // A job with too many tasks has no free slot, and repeats slot 0 (R-O134).
    state.operations.push(create(service, { slot: slot < totalCompletions ? slot : 0, nodeId: '' }));
    added += 1;
  }
  for (const task of active.filter(hasFailed)) state.restarts.add(task.id);
  // Tasks that have ended stay as history (R-O28).
  for (const task of older) {
    if (!isTerminal(task.status.state)) state.operations.push(desire(task, TaskState.Remove));
  }
}

/** Puts a task on every ready node that has none (R-O131). */
function reconcileGlobal(state: JobsState, tx: Transaction, service: Service): void {
  const { current, older } = iterations(tx, service);
  const counting = current.filter(({ desiredState }) => desiredState <= TaskState.Complete);
  const served = new Set(counting.map(({ nodeId }) => nodeId));
  const lost = new Set<string>();
  for (const node of tx.list('node')) {
    if (!meetsConstraints(service.spec.task.placement.constraints, node)) continue;
    if (isUnusable(node)) lost.add(node.id);
    else if (node.spec.availability === 'active' && node.status.state === 'ready' && !served.has(node.id)) {
      state.operations.push(create(service, { slot: 0, nodeId: node.id }));
    }
  }
  for (const task of counting.filter(hasFailed)) state.restarts.add(task.id);
  for (const task of older) state.operations.push(desire(task, TaskState.Remove));
  for (const task of counting) {
    if (lost.has(task.nodeId) && !isTerminal(task.status.state)) {
      state.operations.push(desire(task, TaskState.Shutdown));
    }
  }
}

/** The tasks of the current iteration, and those of all earlier ones. */
function iterations(tx: Transaction, { id, jobStatus }: Service): { current: Task[]; older: Task[] } {
  const current: Task[] = [];
  const older: Task[] = [];
  for (const task of tx.tasksOfService(id)) {
    (task.jobIteration === iterationOf(jobStatus) ? current : older).push(task);
  }
  return { current, older };
}

/** A difference of unsigned numbers, as in SwarmKit: below zero it becomes larger than any count. */
function unsigned(difference: number): number {
  return difference < 0 ? Infinity : difference;
}

function create(service: Service, place: Place): Operation {
  return { kind: 'create', serviceId: service.id, place, jobIteration: iterationOf(service.jobStatus) };
}

function iterationOf(jobStatus: Service['jobStatus']): number {
  assert(jobStatus !== undefined, 'a job has a status from the start');
  return jobStatus.iteration;
}

function desire(task: Task, desiredState: TaskState): Operation {
  return { kind: 'desire', taskId: task.id, desiredState };
}
