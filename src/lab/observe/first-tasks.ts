// The first task that has run in each slot. The task history of the managers forgets it.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { isInOtherSwarm } from '../../simulation/cluster/swarm-under-test.ts';
import type { Task } from '../../simulation/model/objects.ts';
import { TaskState } from '../../simulation/model/state.ts';
import { taskName } from '../../simulation/model/task-name.ts';
import { watchCommits } from './events/change-feed.ts';

const firstTasks = new WeakMap<Swarm, Map<string, Task>>();

export function watchFirstTasks(swarm: Swarm): void {
  const tasks = new Map<string, Task>();
  firstTasks.set(swarm, tasks);
  watchCommits(swarm.world, ({ host, events }) => {
    if (isInOtherSwarm(swarm.world, host)) return;
    for (const event of events) {
      if (event.kind !== 'task' || event.action !== 'update') continue;
      const task = event.after;
      if (task.status.state === TaskState.Running && !tasks.has(taskName(task)))
        tasks.set(taskName(task), task);
    }
  });
}

/** Gives a copy of a swarm, which is watched already, the first tasks of its original. */
export function copyFirstTasks(original: Swarm, copy: Swarm): void {
  for (const [name, task] of firstTasks.get(original) ?? []) firstTasks.get(copy)?.set(name, task);
}

/** The first one with this task's name since `watchFirstTasks`, also of an earlier service of the same name. */
export function firstTaskLike(swarm: Swarm, task: Task): Task | undefined {
  return firstTasks.get(swarm)?.get(taskName(task));
}

/** Whether a task of the service has run since `watchFirstTasks`. */
export function hasFirstTask(swarm: Swarm, serviceId: string): boolean {
  return [...(firstTasks.get(swarm)?.values() ?? [])].some((task) => task.serviceId === serviceId);
}
