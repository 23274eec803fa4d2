// The status that an agent reports for a task matches its container (R-O6 to R-O8, R-O124), and the agent
// does not advance a task past its desired state.

import { findImage, type LocalImages } from '../../agent/local-images.ts';
import type { AgentState, LocalTask } from '../../agent/state.ts';
import type { Task } from '../../model/objects.ts';
import { isTerminal, TaskState, taskStateName } from '../../model/state.ts';
import { affectedItems, taskOf } from '../harness/event-scope.ts';
import type { Invariant } from '../harness/invariant.ts';

export const statusMatchesContainer: Invariant = {
  id: 'agent/status-matches-container',
  name: 'the task state that an agent reports matches the container',
  watch(assert) {
    /** Each task as it was when last checked. */
    const checked = new WeakMap<LocalTask, Task>();
    /** The tasks that ended before their container was started. Only a user can start such a container. */
    const neverRan = new WeakSet<LocalTask>();
    return {
      node({ agent, images }, host, body) {
        if (agent === undefined || (body.kind === 'reply' && body.reply.method !== 'dispatcher.assignments'))
          return;
        const taskId = taskOf(body);
        for (const local of affectedItems(agent.tasks, taskId)) {
          const { task } = local;
          const before = checked.get(local);
          if (before === task && taskId === undefined) continue;
          checked.set(local, task);
          if (isTerminal(task.status.state) && agent.containers.get(task.id)?.phase === 'created')
            neverRan.add(local);
          const violation =
            (neverRan.has(local) && before === task ? undefined : stateViolation(agent, task)) ??
            (before &&
              (transitionViolation(agent, before, task) ?? outcomeViolation(agent, images, before, task)));
          assert(
            violation === undefined,
            () => `task ${task.id} is ${taskStateName(task.status.state)} on ${host}, but ${violation}`,
          );
        }
      },
    };
  },
};

function stateViolation({ containers }: AgentState, { id, status, desiredState }: Task): string | undefined {
  const found = containers.get(id);
  // A task follows only the first run of its container. Any later run was started by a user.
  const container = found !== undefined && found.starts > 1 ? undefined : found;
  switch (status.state) {
    case TaskState.Starting:
      return desiredState < TaskState.Running ? 'its desired state is ready' : undefined;
    case TaskState.Running:
      if (container?.phase === 'starting') return 'its container is being started';
      return container?.phase === 'running' && container.health.status === 'starting'
        ? 'its health check has not passed yet'
        : undefined;
    case TaskState.Shutdown:
      return container?.phase === 'running' && !container.leaving ? 'its container is running' : undefined;
    case TaskState.Failed:
      if (status.message === 'preparing') return 'it was never started';
      return status.err.includes('exit (0)') ? 'it exited with code 0' : undefined;
    default:
      return undefined;
  }
}

function transitionViolation(
  { volumes, tasks }: AgentState,
  before: Task,
  { id, status, desiredState, volumes: needed = [] }: Task,
): string | undefined {
  if (desiredState < before.desiredState)
    return `its desired state went back from ${taskStateName(before.desiredState)}`;
  if (isTerminal(status.state) || status.state === before.status.state) return undefined;
  if (before.status.state < TaskState.Ready && status.state >= TaskState.Ready) {
    const missing = needed.find(({ volumeId }) => volumes.get(volumeId)?.phase !== 'ready');
    if (missing !== undefined) return `volume ${missing.volumeId} is not ready`;
  }
  for (const { publishedPort } of status.ports ?? []) {
    // Ports that the service specifies are the scheduler's responsibility.
    if (before.endpoint?.ports.some((port) => port.publishedPort === publishedPort)) continue;
    const other = [...tasks.values()].find(
      ({ task }) => task.id !== id && task.status.ports?.some((port) => port.publishedPort === publishedPort),
    );
    if (other !== undefined && !isTerminal(other.task.status.state))
      return `task ${other.task.id} already has its port ${publishedPort}`;
  }
  return undefined;
}

/** Describes how a task's new state contradicts the node's images or the container; undefined if it does not. */
function outcomeViolation(
  { containers }: AgentState,
  images: LocalImages,
  before: Task,
  { id, status, spec }: Task,
): string | undefined {
  if (status.state === before.status.state || spec.attachment !== undefined) return undefined;
  const container = containers.get(id);
  if (before.status.state < TaskState.Ready && status.state !== TaskState.Shutdown) {
    const hasImage = findImage(images, spec.container.image) !== undefined;
    if (container !== undefined && !hasImage) return 'the node does not have its image';
    if (status.err.startsWith('No such image') && hasImage) return 'the node has its image';
  }
  if (container === undefined || status.state < TaskState.Starting) return undefined;
  const { exitCode, phase } = container;
  if (status.container?.id !== container.id) return 'its status does not name its container';
  if (status.state === TaskState.Complete && (phase !== 'exited' || exitCode !== 0))
    return `its container is ${phase} with code ${exitCode}`;
  if (status.state === TaskState.Failed && (phase === 'starting' || phase === 'running'))
    return `its container is ${phase}`;
  return undefined;
}
