// What an agent says of a task is true of its container (R-O6 to R-O8, R-O124), and it takes a task no further than it is told.

import type { AgentState, LocalTask } from '../agent/state.ts';
import type { Task } from '../model/objects.ts';
import { isTerminal, TaskState, taskStateName } from '../model/state.ts';
import type { Invariant } from './invariant.ts';
import { concerned, taskOf } from './reach.ts';

export const statusesTellTheTruth: Invariant = {
  name: 'the state that an agent gives a task is that of its container',
  watch(hold) {
    /** Each task as it was when it was last judged. */
    const judged = new WeakMap<LocalTask, Task>();
    return {
      node({ agent }, host, body) {
        if (agent === undefined || (body.kind === 'reply' && body.reply.method !== 'dispatcher.assignments'))
          return;
        const taskId = taskOf(body);
        for (const local of concerned(agent.tasks, taskId)) {
          const { task } = local;
          const before = judged.get(local);
          if (before === task && taskId === undefined) continue;
          judged.set(local, task);
          const wrong = wrongState(agent, task) ?? (before && wrongStep(agent, before, task));
          hold(
            wrong === undefined,
            () => `task ${task.id} is ${taskStateName(task.status.state)} on ${host}, and ${wrong}`,
          );
        }
      },
    };
  },
};

function wrongState({ containers }: AgentState, { id, status, desiredState }: Task): string | undefined {
  const container = containers.get(id);
  switch (status.state) {
    case TaskState.Starting:
      return desiredState < TaskState.Running ? 'is only to be ready' : undefined;
    case TaskState.Running:
      if (container?.phase === 'starting') return 'its container is being started';
      return container?.phase === 'running' && container.health.status === 'starting'
        ? 'has not been found healthy'
        : undefined;
    case TaskState.Shutdown:
      return container?.phase === 'running' && !container.leaving ? 'its container runs' : undefined;
    case TaskState.Failed:
      if (status.message === 'preparing') return 'was never started';
      return status.err.includes('exit (0)') ? 'has ended well' : undefined;
    default:
      return undefined;
  }
}

function wrongStep(
  { volumes, tasks }: AgentState,
  before: Task,
  { id, status, desiredState, volumes: needed = [] }: Task,
): string | undefined {
  if (desiredState < before.desiredState) return `was to be ${taskStateName(before.desiredState)} already`;
  if (isTerminal(status.state) || status.state === before.status.state) return undefined;
  if (before.status.state < TaskState.Ready && status.state >= TaskState.Ready) {
    const missing = needed.find(({ volumeId }) => volumes.get(volumeId)?.phase !== 'ready');
    if (missing !== undefined) return `volume ${missing.volumeId} is not ready`;
  }
  for (const { publishedPort } of status.ports ?? []) {
    // The scheduler sees to ports that a service names.
    if (before.endpoint?.ports.some((port) => port.publishedPort === publishedPort)) continue;
    const other = [...tasks.values()].find(
      ({ task }) => task.id !== id && task.status.ports?.some((port) => port.publishedPort === publishedPort),
    );
    if (other !== undefined && !isTerminal(other.task.status.state))
      return `task ${other.task.id} has its port ${publishedPort}`;
  }
  return undefined;
}
