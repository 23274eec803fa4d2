// The first task that has run in each slot, with its volumes. The task history of the managers forgets it.

import type { VolumeInfo } from '../../simulation/cluster/daemon/volumes.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { Task } from '../../simulation/model/objects.ts';
import { TaskState } from '../../simulation/model/state.ts';
import { taskName } from '../../simulation/model/task-name.ts';

export interface FirstTask {
  readonly task: Task;
  /** When each of its named volumes was created, by name. */
  readonly volumes: ReadonlyMap<string, number | undefined>;
}

const firstTasks = new WeakMap<Swarm, Map<string, FirstTask>>();

export function watchFirstTasks(swarm: Swarm): void {
  const tasks = new Map<string, FirstTask>();
  firstTasks.set(swarm, tasks);
  swarm.watch({
    noteKinds: ['store.changed'],
    note: (_, note) => {
      if (note.kind !== 'store.changed') return;
      for (const event of note.events) {
        if (event.kind !== 'task' || event.action !== 'update') continue;
        const task = event.after;
        if (task.status.state !== TaskState.Running || tasks.has(taskName(task))) continue;
        const volumes = task.spec.container.mounts.map(
          ({ source }) => [source, volumeOfNode(swarm, task.nodeId, source)?.createdAt] as const,
        );
        tasks.set(taskName(task), { task, volumes: new Map(volumes) });
      }
    },
  });
}

/** The first one with this task's name since `watchFirstTasks`, also of an earlier service of the same name. */
export function firstTaskLike(swarm: Swarm, task: Task): FirstTask | undefined {
  return firstTasks.get(swarm)?.get(taskName(task));
}

/** Whether a task of the service has run since `watchFirstTasks`. */
export function hasFirstTask(swarm: Swarm, serviceId: string): boolean {
  return [...(firstTasks.get(swarm)?.values() ?? [])].some(({ task }) => task.serviceId === serviceId);
}

/** Undefined also while the node's daemon does not run. */
export function volumeOfNode(swarm: Swarm, nodeId: string, name: string): VolumeInfo | undefined {
  const machine = swarm.machines.find((each) => swarm.memoryOf(each.name)?.identity?.nodeId === nodeId);
  return machine && swarm.memoryOf(machine.name)?.volumeInfo.get(name);
}
