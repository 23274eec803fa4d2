// When a service has come to rest as it was asked for.

import type { SwarmWorld } from '../cluster/types.ts';
import { isDirty } from '../manager/orchestrator/dirty.ts';
import { isUnusable, meetsConstraints } from '../manager/orchestrator/placement.ts';
import type { Node, Service, Task } from '../model/objects.ts';
import { TaskState } from '../model/state.ts';
import type { Reader } from '../store/reader.ts';
import { runsOn } from './running.ts';

/** What stood in the way the last time. It is looked at first, which mostly spares a look at everything else after an event. */
export class Blocking {
  serviceId = '';
  /** By service. */
  readonly taskIds = new Map<string, string>();
  /** The tasks of jobs that were not done. The store hands out the same list until one of them changes. */
  readonly undone = new WeakMap<Service, readonly Task[]>();
}

export function areAllConverged(world: SwarmWorld, state: Reader, blocking: Blocking): boolean {
  const lags = (service: Service): boolean => !isConverged(world, state, service, blocking);
  const last = state.get('service', blocking.serviceId);
  if (last !== undefined && lags(last)) return false;
  blocking.serviceId = state.list('service').find(lags)?.id ?? '';
  return blocking.serviceId === '';
}

/**
 * True when a job has completed all its tasks, or the containers of all tasks of a service run, on nodes that are ready, as many as it asks
 * for, and no update is under way. A machine that is off runs nothing, whether the managers have noticed or not.
 */
export function isConverged(world: SwarmWorld, state: Reader, service: Service, blocking: Blocking): boolean {
  if (service.jobStatus !== undefined) {
    const tasks = state.tasksOfService(service.id);
    if (blocking.undone.get(service) !== tasks && isDone(service, tasks)) return true;
    blocking.undone.set(service, tasks);
    return false;
  }
  const update = service.updateStatus?.state;
  if (update === 'updating' || update === 'rollback_started') return false;
  const last = state.get('task', blocking.taskIds.get(service.id) ?? '');
  if (last !== undefined && isWanted(last) && !isSettled(world, state, service, last)) return false;
  const wanted = state.tasksOfService(service.id).filter(isWanted);
  const waiting = wanted.findLast((task) => !isSettled(world, state, service, task));
  if (waiting === undefined) return wanted.length === wantedCount(state, service);
  blocking.taskIds.set(service.id, waiting.id);
  return false;
}

/** Whether a task is meant to run. */
export function isWanted({ desiredState }: Task): boolean {
  return desiredState <= TaskState.Running;
}

/** Whether a task runs as its service asks for it. */
function isSettled(world: SwarmWorld, state: Reader, service: Service, task: Task): boolean {
  if (task.status.state !== TaskState.Running) return false;
  const node = state.get('node', task.nodeId);
  const host = node?.description?.hostname;
  if (node?.status.state !== 'ready' || node.spec.availability === 'drain' || host === undefined)
    return false;
  // A paused update leaves old tasks where they are; short of that every task must be what the service asks for.
  const update = service.updateStatus?.state;
  const paused = update === 'paused' || update === 'rollback_paused';
  return (paused || !isDirty(state, service, task)) && runsOn(world, host, task.id);
}

/** As many tasks as a service that is no job asks for, as things are. */
export function wantedCount(state: Reader, service: Service): number {
  const { mode } = service.spec;
  return mode.kind === 'replicated' ? mode.replicas : seatsOf(state, service).length;
}

/** The nodes on which a global service is to have a task. */
export function seatsOf(state: Reader, { spec }: Service): readonly Node[] {
  const { constraints } = spec.task.placement;
  return state.list('node').filter((node) => !isUnusable(node) && meetsConstraints(constraints, node));
}

/** A job is done when as many tasks as it wants have completed in its iteration. */
function isDone({ spec: { mode }, jobStatus }: Service, all: readonly Task[]): boolean {
  const tasks = all.filter(({ jobIteration }) => jobIteration === jobStatus?.iteration);
  const complete = tasks.filter(({ status }) => status.state === TaskState.Complete).length;
  if (mode.kind === 'replicated-job') return complete >= mode.totalCompletions;
  return tasks.length > 0 && tasks.every((task) => task.status.state === TaskState.Complete);
}
