// The first task that has run in each slot, with its volumes. The task history of the managers forgets it.

import type { VolumeInfo } from '../../simulation/cluster/daemon/volumes.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { isInOtherSwarm } from '../../simulation/cluster/swarm-under-test.ts';
import type { Task } from '../../simulation/model/objects.ts';
import { TaskState } from '../../simulation/model/state.ts';
import { taskName } from '../../simulation/model/task-name.ts';
import { allowedMachinesOf } from './allowed-machines.ts';
import { watchCommits } from './events/change-feed.ts';
import { ContainerTracker, type RunningContainer } from './running.ts';

export interface FirstTask {
  readonly task: Task;
  /** Its named volumes as they were then. */
  readonly volumes: ReadonlyMap<string, VolumeInfo | undefined>;
}

const firstTasks = new WeakMap<Swarm, Map<string, FirstTask>>();

export function watchFirstTasks(swarm: Swarm): void {
  const tasks = new Map<string, FirstTask>();
  firstTasks.set(swarm, tasks);
  watchCommits(swarm.world, ({ host, events }) => {
    if (isInOtherSwarm(swarm.world, host)) return;
    for (const event of events) {
      if (event.kind !== 'task' || event.action !== 'update') continue;
      const task = event.after;
      if (task.status.state !== TaskState.Running || tasks.has(taskName(task))) continue;
      const volumes = task.spec.container.mounts.map(
        ({ source }) => [source, volumeOfNode(swarm, task.nodeId, source)] as const,
      );
      tasks.set(taskName(task), { task, volumes: new Map(volumes) });
    }
  });
}

/** Gives a copy of a swarm, which is watched already, the first tasks of its original. */
export function copyFirstTasks(original: Swarm, copy: Swarm): void {
  for (const [name, task] of firstTasks.get(original) ?? []) firstTasks.get(copy)?.set(name, task);
}

/** The first one with this task's name since `watchFirstTasks`, also of an earlier service of the same name. */
export function firstTaskLike(swarm: Swarm, task: Task): FirstTask | undefined {
  return firstTasks.get(swarm)?.get(taskName(task));
}

/** Whether a task of the service has run since `watchFirstTasks`. */
export function hasFirstTask(swarm: Swarm, serviceId: string): boolean {
  return [...(firstTasks.get(swarm)?.values() ?? [])].some(({ task }) => task.serviceId === serviceId);
}

/**
 * For a global service that has moved: the first tasks on machines that it has left, if all that run now came
 * after them.
 */
export function tasksBeforeMove(
  swarm: Swarm,
  service: string,
): readonly Pick<RunningContainer, 'task' | 'machine'>[] {
  const state = swarm.state();
  const running = ContainerTracker.of(swarm).list(service);
  if (state?.findByName('service', service)?.spec.mode.kind !== 'global' || running.length === 0) return [];
  const movedAt = Math.min(
    ...running.map(({ task }) => (firstTaskLike(swarm, task)?.task ?? task).meta.createdAt),
  );
  return [...(firstTasks.get(swarm)?.values() ?? [])].flatMap(({ task }) => {
    if (task.serviceAnnotations.name !== service || task.meta.updatedAt >= movedAt) return [];
    const machine = state.get('node', task.nodeId)?.description?.hostname;
    return machine === undefined || allowedMachinesOf(swarm, service).includes(machine)
      ? []
      : { task, machine };
  });
}

/** Undefined also while the node's daemon does not run. */
export function volumeOfNode(swarm: Swarm, nodeId: string, name: string): VolumeInfo | undefined {
  const machine = swarm.machines.find((each) => swarm.memoryOf(each.name)?.identity?.nodeId === nodeId);
  return machine && swarm.memoryOf(machine.name)?.volumeInfo.get(name);
}
