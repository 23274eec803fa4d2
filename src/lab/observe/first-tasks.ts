// Records the first task that ran in each slot, because the managers' task history soon drops it.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { isInOtherSwarm } from '../../simulation/cluster/swarm-under-test.ts';
import type { Service, Task } from '../../simulation/model/objects.ts';
import { TaskState } from '../../simulation/model/state.ts';
import { taskName } from '../../simulation/model/task-name.ts';
import { reader } from '../../simulation/store/tables.ts';
import { watchCommits } from './events/change-feed.ts';

const firstTasks = new WeakMap<Swarm, Map<string, Task>>();
/** The virtual time at which watching began. */
const watchedSince = new WeakMap<Swarm, number>();

/** @param original if `swarm` is a copy, the swarm whose first tasks it inherits */
export function watchFirstTasks(swarm: Swarm, original?: Swarm): void {
  const tasks = new Map(original && firstTasks.get(original));
  firstTasks.set(swarm, tasks);
  watchedSince.set(swarm, (original && watchedSince.get(original)) ?? swarm.world.now);
  watchCommits(swarm.world, ({ manager, host, events }) => {
    if (isInOtherSwarm(swarm.world, host)) return;
    for (const event of events) {
      if (event.kind !== 'task' || event.action !== 'update') continue;
      const task = event.after;
      if (task.status.state !== TaskState.Running || tasks.has(taskName(task))) continue;
      const machine = reader(manager.store).get('node', task.nodeId)?.description?.hostname ?? '';
      if (!refusesToStart(swarm, machine, task)) tasks.set(taskName(task), task);
    }
  });
}

/**
 * Whether a task's program refuses to start. The managers briefly list such a task as running. False for a server that
 * waits for a lock, because it may still start.
 */
function refusesToStart({ world }: Swarm, machine: string, { id }: Task): boolean {
  const memory = world.hasHost(machine) ? world.stateOf(machine) : undefined;
  const refusal = memory?.role === 'node' ? memory.daemon.containers.get(id)?.refusal : undefined;
  return refusal !== undefined && refusal.reason !== 'locked';
}

/** The first task with the same name since `watchFirstTasks`. It may belong to an earlier service of that name. */
export function firstTaskLike(swarm: Swarm, task: Task): Task | undefined {
  return firstTasks.get(swarm)?.get(taskName(task));
}

/** Whether a task of the service has run since `watchFirstTasks`. */
export function hasFirstTask(swarm: Swarm, serviceId: string): boolean {
  return [...(firstTasks.get(swarm)?.values() ?? [])].some((task) => task.serviceId === serviceId);
}

/** False for a service that is older than `watchFirstTasks`, as in a loaded session: its past is not known. */
export function hasNeverRun(swarm: Swarm, { id, meta }: Service): boolean {
  return meta.createdAt >= (watchedSince.get(swarm) ?? Number.POSITIVE_INFINITY) && !hasFirstTask(swarm, id);
}
