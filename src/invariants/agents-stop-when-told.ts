// An agent stops a container only because an assignment, its own leaving or a forced new cluster tells it to, or because the health check failed. Losing the
// managers stops nothing (I-46; R-R145).

import type { Container } from '../agent/container.ts';
import type { SwarmTypes } from '../cluster/types.ts';
import { TaskState } from '../model/state.ts';
import type { Invariant } from './invariant.ts';
import { concerned, taskOf } from './reach.ts';

export const agentsStopWhenTold: Invariant = {
  name: 'an agent stops only what it was told to stop, or what is unhealthy',
  watch(hold) {
    const seen = new WeakSet<Container>();
    return {
      // A container that was already stopping when the watch began is not judged.
      found({ agent }) {
        for (const container of agent?.containers.values() ?? []) {
          if (container.stopping !== undefined) seen.add(container);
        }
      },
      node({ agent }, host, body) {
        if (agent === undefined) return;
        for (const container of concerned(agent.containers, taskOf(body))) {
          if (container.stopping === undefined || seen.has(container)) continue;
          seen.add(container);
          const { taskId, leaving, health } = container;
          const { kind } = body;
          // An agent drops a task because of what a manager sends, or because its node leaves or begins anew.
          const told = leaving
            ? isDropped(body, taskId) || kind === 'node.leave' || kind === 'node.init'
            : (agent.tasks.get(taskId)?.task.desiredState ?? 0) >= TaskState.Shutdown;
          hold(
            told || health.status === 'unhealthy',
            () => `${host} stops the container of task ${taskId} at ${kind}, and nobody said so`,
          );
        }
      },
    };
  },
};

/** Whether a manager says that the task is no longer the node's (R-R175). */
function isDropped(body: SwarmTypes['body'], taskId: string): boolean {
  if (body.kind !== 'reply' || body.reply.method !== 'dispatcher.assignments') return false;
  const { type, tasks, removedTasks } = body.reply.assignments;
  return type === 'complete' ? tasks.every(({ id }) => id !== taskId) : removedTasks.includes(taskId);
}
