// Decides whether services have converged to their desired state.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { isDirty } from '../../simulation/manager/orchestrator/dirty.ts';
import { isUnusable, meetsConstraints } from '../../simulation/manager/orchestrator/placement.ts';
import { mayEnd } from '../../simulation/model/images/jobs.ts';
import { serviceProfile } from '../../simulation/model/images/service-profile.ts';
import type { Node, Service, Task } from '../../simulation/model/objects.ts';
import { TaskState } from '../../simulation/model/state.ts';
import type { Reader } from '../../simulation/store/reader.ts';
import { groupsOf } from '../base/groups.ts';
import { servicePrograms } from './programs.ts';
import { runsOn } from './running.ts';

/**
 * Caches what last prevented convergence. Checking that first usually avoids a full scan after each event.
 */
export class ConvergenceCache {
  /** By service ID, the task that last prevented convergence. */
  readonly taskIds = new Map<string, string>();
  /** The task lists of unfinished jobs. The store returns the same array until one of the tasks changes. */
  readonly undone = new WeakMap<Service, readonly Task[]>();
}

/** The last search of a swarm for a service that has not converged. A wait and its diagnostics share it. */
interface Scan {
  readonly cache: ConvergenceCache;
  laggingId: string;
  /** The state in which the search last found all services converged. */
  converged?: { readonly state: Reader; readonly handled: number; readonly changes: number };
}

const scans = new WeakMap<Swarm, Scan>();

export function areAllConverged(swarm: Swarm, state: Reader): boolean {
  const { world, changes } = swarm;
  let scan = scans.get(swarm);
  if (scan === undefined) {
    scan = { cache: new ConvergenceCache(), laggingId: '' };
    scans.set(swarm, scan);
  }
  const { cache, converged } = scan;
  if (converged?.state === state && converged.handled === world.handled && converged.changes === changes)
    return true;
  const lags = (service: Service): boolean =>
    !isConverged(world, state, service, cache) && !isStatedOneOff(world, service);
  const last = state.get('service', scan.laggingId);
  if (last !== undefined && lags(last)) return false;
  const services = state.list('service');
  // The service that has changed last is the most likely one to lag.
  const newest = services.reduce((a, b) => (a && a.meta.version > b.meta.version ? a : b), services.at(0));
  scan.laggingId = (newest && lags(newest) ? newest : services.find(lags))?.id ?? '';
  if (scan.laggingId !== '') return false;
  scan.converged = { state, handled: world.handled, changes };
  return true;
}

/**
 * Whether a job has completed, or a service runs the desired number of containers on ready nodes with no
 * update in progress. A powered-off machine runs nothing, even if the managers have not detected it yet.
 */
export function isConverged(
  world: SwarmWorld,
  state: Reader,
  service: Service,
  cache: ConvergenceCache,
): boolean {
  if (service.jobStatus !== undefined) {
    const tasks = state.tasksOfService(service.id);
    if (cache.undone.get(service) !== tasks && jobProgress(service, tasks).isDone) return true;
    cache.undone.set(service, tasks);
    return false;
  }
  const update = service.updateStatus?.state;
  if (update === 'updating' || update === 'rollback_started') return false;
  const lastId = cache.taskIds.get(service.id);
  const last = lastId === undefined ? undefined : state.get('task', lastId);
  if (last !== undefined && shouldRun(last) && !isSettled(world, state, service, last)) return false;
  const wanted = state.tasksOfService(service.id).filter(shouldRun);
  const waiting = wanted.findLast((task) => !isSettled(world, state, service, task));
  if (waiting !== undefined) cache.taskIds.set(service.id, waiting.id);
  else if (lastId !== undefined) cache.taskIds.delete(service.id);
  if (waiting !== undefined) return false;
  return wanted.length === desiredTaskCount(state, service) || hasRunOnce(world, state, service);
}

/** Whether a task's desired state is running, or an earlier state. */
export function shouldRun({ desiredState }: Task): boolean {
  return desiredState <= TaskState.Running;
}

/** The counterpart of `shouldRun` for the task of a job. */
export function isYetToComplete({ desiredState, status }: Task): boolean {
  return desiredState <= TaskState.Complete && status.state <= TaskState.Running;
}

/** Whether a task is running on a ready node with the service's current spec. */
function isSettled(world: SwarmWorld, state: Reader, service: Service, task: Task): boolean {
  if (task.status.state !== TaskState.Running) return false;
  const node = state.get('node', task.nodeId);
  const host = node?.description?.hostname;
  if (node?.status.state !== 'ready' || node.spec.availability === 'drain' || host === undefined)
    return false;
  // A paused update leaves old tasks in place. Otherwise every task must match the current spec.
  const update = service.updateStatus?.state;
  const paused = update === 'paused' || update === 'rollback_paused';
  return (
    (paused || !isDirty(state, service, task)) &&
    runsOn(world, host, task.id) &&
    !isEnding(world, host, task.id)
  );
}

/**
 * Whether a task's container is about to end, although the managers count it as running: its engine is shutting down,
 * it is in its stop grace period, or its program refuses its settings.
 */
function isEnding(world: SwarmWorld, host: string, taskId: string): boolean {
  const state = world.stateOf(host);
  if (state?.role !== 'node') return false;
  const container = state.agent?.containers.get(taskId);
  return (
    state.shutdown !== undefined || container?.stopping !== undefined || container?.refusal !== undefined
  );
}

/** The desired number of tasks of a replicated or global service. */
export function desiredTaskCount(state: Reader, service: Service): number {
  const { mode } = service.spec;
  if (mode.kind === 'replicated') return mode.replicas;
  // A paused node keeps its task, but gets no new one (R-O49).
  const hasTask = ({ id }: Node): boolean =>
    state.tasksOfNode(id).some((task) => task.serviceId === service.id && shouldRun(task));
  return eligibleNodesOf(state, service).filter((node) => node.spec.availability !== 'pause' || hasTask(node))
    .length;
}

/** The nodes on which a global service should have a task. */
export function eligibleNodesOf(state: Reader, { spec }: Service): readonly Node[] {
  const { constraints } = spec.task.placement;
  return state.list('node').filter((node) => !isUnusable(node) && meetsConstraints(constraints, node));
}

export interface JobProgress {
  readonly complete: number;
  readonly total: number;
  readonly isDone: boolean;
}

/**
 * The progress of the current iteration of a job (R-O59). A global job needs one completion on each node that
 * got a task, except where the orchestrator has given it up because the node was lost or drained (R-O65).
 */
export function jobProgress({ spec: { mode }, jobStatus }: Service, all: readonly Task[]): JobProgress {
  const tasks = all.filter(({ jobIteration }) => jobIteration === jobStatus?.iteration);
  const completed = tasks.filter(({ status }) => status.state === TaskState.Complete);
  if (mode.kind === 'replicated-job') {
    const total = mode.totalCompletions;
    return { complete: completed.length, total, isDone: completed.length >= total };
  }
  const oldestFirst = tasks.toSorted((a, b) => a.meta.createdAt - b.meta.createdAt);
  const newest = new Map(oldestFirst.map((task) => [task.nodeId, task]));
  const doneNodes = new Set(completed.map(({ nodeId }) => nodeId));
  const open = [...newest.values()].filter(
    ({ nodeId, desiredState, status: { state } }) =>
      !doneNodes.has(nodeId) &&
      (desiredState <= TaskState.Complete || state === TaskState.Failed || state === TaskState.Rejected),
  );
  const complete = doneNodes.size;
  return { complete, total: complete + open.length, isDone: complete > 0 && open.length === 0 };
}

/** Whether `lab program` or a project declares that a service without a job mode exits. Waits skip such a service. */
function isStatedOneOff(world: SwarmWorld, { jobStatus, spec }: Service): boolean {
  return jobStatus === undefined && servicePrograms(world).get(spec.name)?.endsAfter !== undefined;
}

/** Whether a one-off service without a job mode has completed in all its slots. Swarm then leaves it at 0/1. */
export function hasRunOnce(world: SwarmWorld, state: Reader, service: Service): boolean {
  const { id, spec } = service;
  if (!mayEnd(false, spec.task)) return false;
  const ends = servicePrograms(world).has(spec.name)
    ? isStatedOneOff(world, service)
    : serviceProfile(spec).ends;
  if (!ends) return false;
  const newestOfSlots = groupsOf(state.tasksOfService(id), ({ slot, nodeId }) => slot || nodeId).map(
    (tasks) => tasks.reduce((a, b) => (a.meta.createdAt > b.meta.createdAt ? a : b)),
  );
  return newestOfSlots.length > 0 && newestOfSlots.every(({ status }) => status.state === TaskState.Complete);
}
