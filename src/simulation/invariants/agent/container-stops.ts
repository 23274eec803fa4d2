// An agent stops a container only because of an assignment, a failed health check, or because its node leaves
// the swarm, forces a new cluster or shuts down. Losing contact with the managers stops nothing (I-46; R-R145).

import type { Container } from '../../agent/container.ts';
import type { SwarmTypes } from '../../cluster/types.ts';
import { TaskState } from '../../model/state.ts';
import { affectedItems, taskOf } from '../harness/event-scope.ts';
import type { Invariant } from '../harness/invariant.ts';

export const containerStops: Invariant = {
  id: 'agent/container-stops',
  name: 'an agent stops a container only when it is asked to, or when the container is unhealthy',
  watch(assert) {
    const seen = new WeakSet<Container>();
    return {
      // Skip containers that were already stopping when watching began.
      existingNode({ agent }) {
        for (const container of agent?.containers.values() ?? []) {
          if (container.stopping !== undefined) seen.add(container);
        }
      },
      node({ agent }, host, body) {
        if (agent === undefined) return;
        for (const container of affectedItems(agent.containers, taskOf(body))) {
          if (container.stopping === undefined || seen.has(container)) continue;
          seen.add(container);
          const { taskId, leaving, health } = container;
          const { kind } = body;
          // An agent drops a task on a manager's assignment, or when its node leaves or initializes a swarm
          // or shuts down.
          const isRequested = leaving
            ? isDropped(body, taskId) ||
              kind === 'node.leave' ||
              kind === 'node.init' ||
              kind === 'node.stop-daemon'
            : (agent.tasks.get(taskId)?.task.desiredState ?? 0) >= TaskState.Shutdown;
          assert(
            isRequested || health.status === 'unhealthy',
            () => `${host} stops the container of task ${taskId} on ${kind} without being asked to`,
          );
        }
      },
    };
  },
};

/** Whether a manager's message unassigns the task from the node (R-R175). */
function isDropped(body: SwarmTypes['body'], taskId: string): boolean {
  if (body.kind !== 'reply' || body.reply.method !== 'dispatcher.assignments') return false;
  const { type, tasks, removedTasks } = body.reply.assignments;
  return type === 'complete' ? tasks.every(({ id }) => id !== taskId) : removedTasks.includes(taskId);
}
