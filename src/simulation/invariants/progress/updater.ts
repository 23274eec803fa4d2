// Finds the updater's outstanding work, for the `leaderProgress` invariant: an update must start when a task is
// outdated, and must continue or complete when its tasks are up (R-O73 to R-O106).

import { second } from '../../model/duration.ts';
import { equalData } from '../../model/equal.ts';
import type { Service, Task } from '../../model/objects.ts';
import { TaskState } from '../../model/state.ts';
import type { Reader } from '../../store/reader.ts';
import type { LeadershipView } from '../harness/watched-leadership.ts';
import { isMeantToRun } from '../orchestration/slots.ts';
import { meetsConstraints } from '../scheduling/placement-blockers.ts';
import { immediately, type Rules, type Work, within } from './backlog.ts';

const defaultMonitor = 5 * second;

export function updaterRules(leader: LeadershipView): Rules {
  const { state, fullyObserved } = leader;
  if (!fullyObserved) return {};
  /** The services that have lost a task before it ran. Their updater may wait for it forever (R-O80). */
  const abandoned = new Set<string>();
  /**
   * The global services whose rollback found no task to update. Their nodes get tasks later without an updater, so the
   * status stays `rollback_started` (R-O56).
   */
  const neverStarted = new Set<string>();
  /** When each service last changed, in virtual time. */
  const changedAt = new Map<string, number>();

  function findWork(service: Service): Work | undefined {
    const { id, spec, previousSpec, updateStatus, jobStatus } = service;
    if (jobStatus !== undefined || (previousSpec === undefined && updateStatus === undefined))
      return undefined;
    // If the same spec is submitted again, the updater continues, but no longer writes a status (R-O93, R-O105).
    if (equalData(spec, previousSpec)) return undefined;
    const updateState = updateStatus?.state;
    if (updateState === 'paused' || updateState === 'rollback_paused') return undefined;
    const tasks = state.tasksOfService(id);
    if (updateState !== 'updating' && updateState !== 'rollback_started') {
      const outdated = tasks.find((task) => isOutdated(service, task));
      if (outdated === undefined) return undefined;
      if (leader.wasHarmed('leftover-tasks', spec.name, changedAt.get(id) ?? Number.POSITIVE_INFINITY))
        return undefined;
      // An updater that follows a completed one leaves the status as it is (R-O96).
      if (updateState === undefined)
        return immediately(`no update of service ${spec.name} replaces task ${outdated.id}`);
    }
    // An updater that has no spec to roll back to stops without writing a status (O-E113).
    const mayHaveStopped =
      previousSpec === undefined &&
      updateState !== 'rollback_started' &&
      spec.update?.failureAction === 'rollback';
    const isStuck = abandoned.has(id) || (neverStarted.has(id) && updateState === 'rollback_started');
    return mayHaveStopped || isStuck ? undefined : findNextStep(service, tasks);
  }

  return {
    applied({ actions }) {
      for (const action of actions) {
        if (
          action.kind === 'task' &&
          action.action === 'remove' &&
          action.before.status.state < TaskState.Running
        )
          abandoned.add(action.before.serviceId);
        if (action.kind !== 'service' || action.action !== 'update') continue;
        changedAt.set(action.id, leader.now);
        if (action.after.spec.mode.kind === 'global' && !hasTaskToUpdate(state, action.after))
          neverStarted.add(action.id);
        else neverStarted.delete(action.id);
      }
    },
    service: [findWork],
  };
}

function hasTaskToUpdate(state: Reader, { id, spec }: Service): boolean {
  return state.tasksOfService(id).some((task) => {
    const node = state.get('node', task.nodeId);
    return (
      isMeantToRun(task) &&
      node?.spec.availability === 'active' &&
      meetsConstraints(node, spec.task.placement.constraints)
    );
  });
}

/** Whether an update must replace the task. False for global services, whose tasks on paused nodes are not updated. */
function isOutdated(service: Service, task: Task): boolean {
  return service.spec.mode.kind === 'replicated' && isMeantToRun(task) && hasOldSpec(service, task);
}

/** Whether the task's spec differs from the service's in a way that always requires a new task (R-O12). */
export function hasOldSpec({ spec, specVersion }: Service, task: Task): boolean {
  if (task.specVersion === specVersion) return false;
  const { placement, container } = task.spec;
  const { registryAuth } = container;
  return !equalData(
    { ...spec.task, placement, container: { ...spec.task.container, registryAuth } },
    task.spec,
  );
}

/**
 * The deadline for an update's next step, which waits only for the update delays and the monitor period. Returns
 * undefined while a task is not up yet.
 */
function findNextStep({ spec, meta }: Service, tasks: readonly Task[]): Work | undefined {
  let lastChange = meta.version;
  let running = 0;
  for (const task of tasks) {
    if (task.status.state < TaskState.Running || task.desiredState === TaskState.Ready) return undefined;
    if (isMeantToRun(task)) running += 1;
    lastChange = Math.max(lastChange, task.meta.version);
  }
  // A global service without tasks has no updater (R-O56).
  if (running === 0) return undefined;
  const configs = [spec.update, spec.rollback];
  const delay = Math.max(...configs.map((config) => config?.delay ?? 0));
  const monitor = Math.max(...configs.map((config) => config?.monitor ?? defaultMonitor));
  // The delay also follows each slot that the updater skips.
  const wait = tasks.length * delay + Math.max(monitor, delay + second);
  return within(wait, `the update of service ${spec.name} does not continue`, lastChange);
}
