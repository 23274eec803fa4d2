// The view model of a service: its spec, what really runs, and why tasks are missing.

import { shortImage } from '../../../simulation/docker/output/tasks.ts';
import { isDirty } from '../../../simulation/manager/orchestrator/dirty.ts';
import { meetsConstraints } from '../../../simulation/manager/orchestrator/placement.ts';
import { rejectionsIn } from '../../../simulation/manager/scheduler/filter.ts';
import { usableConstraints } from '../../../simulation/model/constraint.ts';
import type { Node, Service, Task } from '../../../simulation/model/objects.ts';
import { countTasks } from '../../../simulation/model/service-counts.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import { isUnschedulable } from './shortage.ts';
import { shortDigest, shouldRun, taskView } from './task-view.ts';
import type { Remedy, ServiceViewModel, Share, Shortage, TaskViewModel } from './view-model.ts';

/** The number of a service's unscheduled tasks that the view model lists. */
const maxUnscheduled = 50;

/** The part of a service's view model that depends only on the managers' store. */
export interface StoredService {
  readonly source: Service;
  readonly view: Omit<ServiceViewModel, 'running' | 'believed' | 'updated' | 'shortage'>;
  /** The running and desired tasks, as `docker service ls` counts them. */
  readonly believed: Share;
  /** The first `maxUnscheduled` tasks that have no node. */
  readonly unscheduled: readonly TaskViewModel[];
  /** The tasks with the new spec, while an update or rollback is in progress or paused. */
  readonly updatedTasks: ReadonlySet<string> | undefined;
}

/** The stack that a service or task belongs to, if its name starts with it. */
export function stackOf({ name, labels }: Task['serviceAnnotations']): string | undefined {
  const stack = labels.find(([key]) => key === 'com.docker.stack.namespace')?.[1];
  return stack !== undefined && name.startsWith(`${stack}_`) ? stack : undefined;
}

/** @param running the IDs of the service's tasks that really run */
export function serviceView(
  { view, believed, updatedTasks }: StoredService,
  running: readonly string[],
  findShortage: () => Shortage,
): ServiceViewModel {
  const differs = believed[0] !== running.length || believed[1] !== view.wanted;
  return {
    ...view,
    running: running.length,
    ...(differs && { believed }),
    ...(running.length < view.wanted && view.completed === undefined && { shortage: findShortage() }),
    ...(updatedTasks && { updated: running.filter((id) => updatedTasks.has(id)).length }),
  };
}

export function storedService(state: Reader, service: Service): StoredService {
  const { id, spec, previousSpec, updateStatus, endpoint } = service;
  const { mode } = spec;
  const tasks = state.tasksOfService(id);
  const active = tasks.filter(shouldRun);
  const { running, desired, completed } = countTasks(service, tasks);
  const image = shortImage(spec.task.container.image);
  const formerImage = previousSpec && shortImage(previousSpec.task.container.image);
  const isUpdating = updateStatus !== undefined && !updateStatus.state.endsWith('completed');
  const stack = stackOf(spec);
  const pending = pendingOf(state, service, active);
  const unscheduled = active.filter(({ nodeId }) => nodeId === '').sort((a, b) => a.slot - b.slot);
  const [, digest] = spec.task.container.image.split('@');
  const total = mode.kind === 'replicated-job' ? mode.totalCompletions : desired + completed;
  return {
    source: service,
    view: {
      id,
      name: spec.name,
      ...(stack !== undefined && { stack }),
      mode: mode.kind,
      // Count a global service's nodes here: Docker's count omits tasks that wait for their restart delay.
      wanted: mode.kind === 'global' ? new Set(active.map(({ nodeId }) => nodeId)).size : desired,
      ...(service.jobStatus && { completed: [completed, total] }),
      image,
      ...(digest !== undefined && { digest: shortDigest(digest) }),
      ...(isUpdating && formerImage !== undefined && formerImage !== image && { formerImage }),
      ports: (endpoint?.ports ?? []).map(({ publishedPort }) => publishedPort),
      ...(updateStatus && { update: updateStatus.state }),
      ...(spec.update && { updateConfig: spec.update }),
      ...(spec.rollback && { rollbackConfig: spec.rollback }),
      ...(unscheduled.length > maxUnscheduled && { unlisted: unscheduled.length - maxUnscheduled }),
      ...(pending && { pending }),
    },
    believed: [running, desired],
    unscheduled: unscheduled.slice(0, maxUnscheduled).map((task) => taskView(task)),
    updatedTasks: isUpdating ? upToDate(state, service, active) : undefined,
  };
}

function upToDate(state: Reader, service: Service, tasks: readonly Task[]): ReadonlySet<string> {
  // Comparing specs is slow, so one task stands for all of its version.
  const samples = new Map(tasks.map((task) => [task.specVersion, task]));
  const versions = [...samples]
    .filter(([, task]) => !isDirty(state, service, task))
    .map(([version]) => version);
  return new Set(tasks.filter(({ specVersion }) => versions.includes(specVersion)).map(({ id }) => id));
}

function pendingOf(state: Reader, service: Service, active: readonly Task[]): ServiceViewModel['pending'] {
  const pending = active.filter((task) => isUnschedulable(state, task));
  const [first] = pending;
  if (first === undefined) return undefined;
  const remedy = remedyFor(state, service, first, active.length - pending.length);
  const reason = first.status.err;
  const rejections = rejectionsIn(reason);
  const isConstrained = rejections.some(({ filter }) => filter === 'constraints');
  return {
    count: pending.length,
    reason,
    rejections,
    hasNode: first.nodeId !== '',
    ...(isConstrained && { constraints: first.spec.placement.constraints }),
    ...(remedy && { remedy }),
  };
}

/** Suggests a change that would give a pending task a node. `placed` counts the tasks that are not stuck. */
function remedyFor(state: Reader, { spec }: Service, task: Task, placed: number): Remedy | undefined {
  const { constraints } = task.spec.placement;
  const nodes = state.list('node');
  const isAvailable = ({ status, spec }: Node) => status.state === 'ready' && spec.availability === 'active';
  const fitting = nodes.filter((node) => meetsConstraints(constraints, node));
  if (fitting.length === 0) return constraintRemedy(constraints, nodes.filter(isAvailable));
  const unavailable = fitting.find((each) => !isAvailable(each))?.description?.hostname;
  const areAllUnavailable = !fitting.some(isAvailable);
  // Suggest restoring a node if no fitting node is available, or if other tasks have found room. Another node
  // cannot help a task that is already bound to a node, as in a global service.
  if (unavailable !== undefined && task.nodeId === '' && (areAllUnavailable || placed > 0))
    return { kind: 'node', node: unavailable };
  if (placed > 0 && spec.mode.kind === 'replicated') return { kind: 'scale', replicas: placed };
  return task.status.err.includes('insufficient resources') ? { kind: 'reservations' } : undefined;
}

/**
 * Suggests adding labels to a node that meets all other constraints, a worker if possible. If there is no
 * such node, suggests removing the constraints that no node meets.
 */
function constraintRemedy(constraints: readonly string[], nodes: readonly Node[]): Remedy | undefined {
  for (const role of ['worker', 'manager']) {
    const byName = (a: Node, b: Node) =>
      (a.description?.hostname ?? '') < (b.description?.hostname ?? '') ? -1 : 1;
    for (const node of nodes.filter((each) => each.role === role).sort(byName)) {
      const unmet = usableConstraints(constraints.filter((each) => !meetsConstraints([each], node)));
      if (
        node.description === undefined ||
        !unmet.every(({ field, operator }) => field === 'node label' && operator === '==')
      )
        continue;
      const labels = unmet.map(({ label, value }) => `${label}=${value}`);
      return { kind: 'labels', node: node.description.hostname, labels };
    }
  }
  const remove = constraints.filter((each) => !nodes.some((node) => meetsConstraints([each], node)));
  return remove.length === 0 ? undefined : { kind: 'constraints', remove };
}
