// Computes the memory that the tasks of each machine need. Slides show it only for a run in which memory gets scarce.

import { watchCommits } from '../../../lab/observe/events/change-feed.ts';
import { cardName } from '../../../lab/observe/view-model/task-view.ts';
import { statedBytes } from '../../../simulation/agent/memory.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { type MachineMemory, maxMachinesWithReasons, type StepEvent } from './step.ts';

/** @returns a function that tells whether the tasks of a machine have ever needed more than half of its memory */
export function watchMemory(swarm: Swarm): () => boolean {
  let wasScarce = false;
  watchCommits(swarm.world, ({ events }) => {
    wasScarce ||=
      events.some(
        (event) =>
          event.kind === 'task' &&
          event.action === 'update' &&
          event.after.status.state === TaskState.Running,
      ) && memoryIn(swarm, []).some(({ neededBytes, totalBytes }) => 2 * neededBytes > totalBytes);
  });
  return () => wasScarce;
}

/**
 * Lists the memory use of each running machine. Empty for a large swarm, whose machine cards have no room for it.
 * @param events a task that the kernel has killed in these events still counts, because its need explains the kill
 */
export function memoryIn(swarm: Swarm, events: readonly StepEvent[]): readonly MachineMemory[] {
  if (swarm.machines.length > maxMachinesWithReasons) return [];
  const failed = events.flatMap((event) => (event.what === 'failed' ? event.taskId : []));
  return swarm.machines.flatMap(({ name: machine }) => {
    const [config, agent] = [swarm.world.configOf(machine), swarm.memoryOf(machine)?.agent];
    if (config.role !== 'node' || agent === undefined) return [];
    const tasks = [...agent.containers.values()].flatMap((container) => {
      const [task, bytes] = [agent.tasks.get(container.taskId)?.task, statedBytes(container)];
      const counts =
        container.phase === 'running' || (container.outOfMemory && failed.includes(container.taskId));
      return task !== undefined && counts && bytes > 0 ? { name: cardName(task), bytes } : [];
    });
    const neededBytes = tasks.reduce((sum, { bytes }) => sum + bytes, 0);
    return { machine, tasks, neededBytes, totalBytes: config.description.resources.memoryBytes };
  });
}
