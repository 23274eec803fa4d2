// The view model of a service: its spec, what really runs, and why tasks are missing.

import { shortImage } from '../../../simulation/docker/output/tasks.ts';
import { isDirty } from '../../../simulation/manager/orchestrator/dirty.ts';
import { rejectionsIn } from '../../../simulation/manager/scheduler/filter.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { countTasks } from '../../../simulation/model/service-counts.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import { isUnschedulable } from './shortage.ts';
import { shortDigest, shouldRun, taskView } from './task-view.ts';
import type { ServiceViewModel, Share, Shortage, TaskViewModel } from './view-model.ts';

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
  const pending = pendingOf(state, active);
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
  // Comparing specs is slow, so check only one task of each spec version.
  const samples = new Map(tasks.map((task) => [task.specVersion, task]));
  const versions = [...samples]
    .filter(([, task]) => !isDirty(state, service, task))
    .map(([version]) => version);
  return new Set(tasks.filter(({ specVersion }) => versions.includes(specVersion)).map(({ id }) => id));
}

function pendingOf(state: Reader, active: readonly Task[]): ServiceViewModel['pending'] {
  const pending = active.filter((task) => isUnschedulable(state, task));
  const [first] = pending;
  if (first === undefined) return undefined;
  const reason = first.status.err;
  const rejections = rejectionsIn(reason);
  const isConstrained = rejections.some(({ filter }) => filter === 'constraints');
  return {
    count: pending.length,
    reason,
    rejections,
    hasNode: first.nodeId !== '',
    ...(isConstrained && { constraints: first.spec.placement.constraints }),
  };
}
