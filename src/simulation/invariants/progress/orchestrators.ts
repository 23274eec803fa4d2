// Finds the outstanding work of the orchestrators, the restart supervisor, the constraint enforcer and the task reaper,
// for the `leaderProgress` invariant (R-O29 to R-O68, R-O107 to R-O117).

import { millisecond, minute, second } from '../../model/duration.ts';
import type { Service, Task } from '../../model/objects.ts';
import type { TaskSpec } from '../../model/spec.ts';
import { isTerminal, TaskState } from '../../model/state.ts';
import type { Reader } from '../../store/reader.ts';
import type { LeadershipView, Write } from '../harness/watched-leadership.ts';
import { isMeantToRun, isNodeLost, stoppedTasks } from '../orchestration/slots.ts';
import { occupiesNode } from '../scheduling/assigned-tasks.ts';
import { isSchedulable, meetsConstraints } from '../scheduling/placement-blockers.ts';
import { immediately, type Rules, type Work, within } from './backlog.ts';
import { hasOldSpec } from './updater.ts';

const reaperInterval = 250 * millisecond;
const defaultRestartDelay = 5 * second;
/** How long a replacement waits for the old task to stop (R-O82). */
const oldTaskTimeout = minute;

export function orchestratorRules({ state, fullyObserved }: LeadershipView): Rules {
  /**
   * An upper bound on how long a replacement waits to start. The exact restart delay is that of the replaced task,
   * whose record may be gone, so this includes the longest delay of any task so far.
   */
  let longestWait = oldTaskTimeout;
  /**
   * The replacements that were already waiting when this leadership began. They wait only for their own delay (R-O107).
   */
  const inherited = new Set<string>();
  for (const task of state.list('task')) {
    longestWait = Math.max(longestWait, delayOf(task.spec));
    if (fullyObserved && task.desiredState === TaskState.Ready) inherited.add(task.id);
  }

  /** The tasks that may have kept their slot occupied until the reaper deleted them, by service (R-O24). */
  const reaped = new Map<string, Map<string, Task>>();

  /**
   * By global service and node, the up-to-date task that an updater has stopped as a duplicate. The task that the
   * updater kept may have been stopped already. The node then has no task until the node or the service changes
   * (R-O135).
   */
  const duplicates = new Map<string, Map<string, Task>>();

  function trackDuplicates({ reactor, job, actions }: Write): void {
    for (const { kind, id } of actions) {
      if (kind === 'service') duplicates.delete(id);
      else if (kind === 'node') for (const byNode of duplicates.values()) byNode.delete(id);
    }
    if (reactor !== 'global' || job.kind !== 'update slot') return;
    for (const task of stoppedTasks(actions)) {
      const service = state.get('service', task.serviceId);
      if (service === undefined || hasOldSpec(service, task)) continue;
      duplicates.set(service.id, (duplicates.get(service.id) ?? new Map()).set(task.nodeId, task));
    }
  }

  /** The reaped and duplicate tasks of a service. They explain an empty slot or node that the store cannot explain. */
  function formerTasks({ id }: Service): Task[] {
    return [...(reaped.get(id)?.values() ?? []), ...(duplicates.get(id)?.values() ?? [])];
  }

  function findStart(task: Task): Work | undefined {
    longestWait = Math.max(longestWait, delayOf(task.spec));
    const service = task.desiredState === TaskState.Ready ? state.get('service', task.serviceId) : undefined;
    if (service === undefined || (!fullyObserved && !isTerminal(task.status.state))) return undefined;
    const wait = inherited.has(task.id) && !wasUpdated(service) ? delayOf(task.spec) : longestWait;
    return within(wait, `task ${task.id} is not started`, service.meta.version);
  }

  return {
    task: [(task) => findRemoval(state, task) ?? findShutdown(state, task), findStart],
    service: [(service) => findWrongCount(state, service, formerTasks(service))],
    applied(write) {
      trackDuplicates(write);
      const { reactor, actions } = write;
      if (reactor !== 'reaper') return;
      for (const action of actions) {
        if (action.kind !== 'task' || action.action !== 'remove' || !mayOccupySlot(action.before)) continue;
        const { serviceId, slot, nodeId } = action.before;
        reaped.set(serviceId, (reaped.get(serviceId) ?? new Map()).set(`${slot || nodeId}`, action.before));
      }
    },
  };
}

function delayOf({ restart }: TaskSpec): number {
  return restart?.delay ?? defaultRestartDelay;
}

/** Whether an updater may have delayed the start of one of the service's tasks again. */
function wasUpdated({ previousSpec, updateStatus }: Service): boolean {
  return previousSpec !== undefined || updateStatus !== undefined;
}

function findRemoval(state: Reader, task: Task): Work | undefined {
  const { id, serviceId, desiredState, status } = task;
  const isUnwanted =
    desiredState === TaskState.Remove || (serviceId === '' && status.state === TaskState.Orphaned);
  if (isUnwanted) return occupiesNode(task) ? undefined : within(reaperInterval, `task ${id} is not deleted`);
  if (serviceId === '' || state.get('service', serviceId) !== undefined) return undefined;
  return immediately(`task ${id} is kept after the removal of its service`);
}

/** A task must leave when it has ended, when its node is lost, and when its node no longer fits. */
function findShutdown(state: Reader, task: Task): Work | undefined {
  const service = isMeantToRun(task) ? state.get('service', task.serviceId) : undefined;
  if (service === undefined) return undefined;
  const { id, nodeId, meta } = task;
  const node = state.get('node', nodeId);
  // The constraint enforcer inspects a node only when the node changes, so it overlooks a later task (R-O117).
  const wasInspected = node === undefined || meta.version < node.meta.version;
  if (
    node?.spec.availability === 'active' &&
    wasInspected &&
    service.meta.version < node.meta.version &&
    occupiesNode(task) &&
    !meetsConstraints(node, service.spec.task.placement.constraints)
  ) {
    return immediately(`task ${id} stays on node ${nodeId} in violation of its constraints`);
  }
  // A replacement is itself replaced only after its start (R-O113). Jobs ignore nodes (R-O60).
  if (task.desiredState !== TaskState.Running) return undefined;
  const mustMove = nodeId !== '' && isNodeLost(node) && (wasInspected || occupiesNode(task));
  if (!mustMove && !isTerminal(task.status.state)) return undefined;
  const what = `task ${id} ${mustMove ? `stays on the lost node ${nodeId}` : 'has ended and is not handled'}`;
  return wasUpdated(service) ? within(oldTaskTimeout, what, service.meta.version) : immediately(what);
}

/** Whether a task keeps its slot occupied: it is meant to run, or its policy may forbid a restart (R-O21). */
function mayOccupySlot(task: Task): boolean {
  const { condition = 'any', maxAttempts = 0 } = task.spec.restart ?? {};
  return isMeantToRun(task) || condition !== 'any' || maxAttempts > 0;
}

function findWrongCount(state: Reader, service: Service, former: readonly Task[]): Work | undefined {
  const { mode, name } = service.spec;
  if (mode.kind === 'replicated-job') return undefined;
  const tasks = [...state.tasksOfService(service.id), ...former];
  if (mode.kind !== 'replicated') return findWrongNode(state, service, tasks);
  // Former tasks can explain an empty slot, but must not count as surplus tasks after a scale-down.
  const live = new Set(
    state
      .tasksOfService(service.id)
      .filter(isMeantToRun)
      .map(({ slot }) => slot),
  );
  const occupied = new Set(tasks.filter(mayOccupySlot).map(({ slot }) => slot));
  if (live.size <= mode.replicas && mode.replicas <= occupied.size) return undefined;
  return immediately(`service ${name} has tasks in ${live.size} slots, not ${mode.replicas}`);
}

/**
 * Finds a node that should have a task of a global service or job and has none, or that runs a task of a global service
 * although it fails the constraints.
 */
function findWrongNode(state: Reader, service: Service, tasks: readonly Task[]): Work | undefined {
  const { spec, jobStatus, meta } = service;
  const served = new Set<string>();
  const running = new Set<string>();
  for (const task of tasks) {
    if (jobStatus === undefined ? mayOccupySlot(task) : task.jobIteration === jobStatus.iteration)
      served.add(task.nodeId);
    if (jobStatus === undefined && isMeantToRun(task) && occupiesNode(task)) running.add(task.nodeId);
  }
  for (const node of state.list('node')) {
    if (node.spec.availability !== 'active' || isNodeLost(node)) continue;
    if (!meetsConstraints(node, spec.task.placement.constraints)) {
      if (running.has(node.id)) return immediately(`service ${spec.name} stays on node ${node.id}`);
      continue;
    }
    // A job considers the nodes as they were when it was submitted (R-O60).
    const isOwed = jobStatus === undefined || (isSchedulable(node) && node.meta.version < meta.version);
    if (isOwed && !served.has(node.id))
      return immediately(`service ${spec.name} has no task on node ${node.id}`);
  }
  return undefined;
}
