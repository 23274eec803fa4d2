// An agent never loses track of a task or a container. After each event, a task has taken every step that it
// can (R-O124) or has a retry timer, and a container has a timer for whatever its program does next.

import type { Container } from '../../agent/container.ts';
import type { AgentState, LocalTask } from '../../agent/state.ts';
import { isTerminal, TaskState, taskStateName } from '../../model/state.ts';
import { affectedItems, taskOf } from '../harness/event-scope.ts';
import type { Invariant } from '../harness/invariant.ts';

export const taskProgress: Invariant = {
  id: 'agent/task-progress',
  name: 'after each event, a task has taken every step that it can, and a container has a timer for what it does next',
  watch: (assert) => ({
    node({ agent }, host, body) {
      if (agent === undefined || (body.kind === 'reply' && body.reply.method !== 'dispatcher.assignments'))
        return;
      const key = taskOf(body);
      for (const local of affectedItems(agent.tasks, key)) {
        if (local.retry !== undefined || mayWait(agent, local)) continue;
        const { id, status, desiredState } = local.task;
        assert(
          false,
          () =>
            `task ${id} stays ${taskStateName(status.state)} on ${host} with nothing to wait for; its desired state is ${taskStateName(desiredState)}`,
        );
      }
      for (const container of affectedItems(agent.containers, key)) {
        const violation = findViolation(agent, container);
        assert(violation === undefined, () => `container ${container.config.name} on ${host} ${violation}`);
      }
    },
  }),
};

/** Whether a task is finished, or waits for something that will wake it up. */
function mayWait({ containers, pulls, volumes }: AgentState, { task, pull }: LocalTask): boolean {
  const { id, status, desiredState, spec } = task;
  if (isTerminal(status.state)) return true;
  const container = containers.get(id);
  const isUp = container?.phase === 'starting' || container?.phase === 'running';
  if (desiredState >= TaskState.Shutdown) return isUp && container.stopping !== undefined;
  switch (status.state) {
    case TaskState.Preparing:
      return (
        (typeof pull === 'number' && pulls.has(pull)) ||
        (task.volumes ?? []).some(({ volumeId }) => volumes.get(volumeId)?.phase !== 'ready')
      );
    case TaskState.Ready:
      return desiredState === TaskState.Ready;
    case TaskState.Starting:
      return (
        isUp &&
        (container.phase === 'starting' ||
          container.health.status === 'starting' ||
          container.stopping !== undefined)
      );
    case TaskState.Running:
      if (spec.attachment !== undefined)
        return (
          containers.get(spec.attachment)?.networks.some(({ attachmentId }) => attachmentId === id) === true
        );
      return isUp && (container.health.status !== 'unhealthy' || container.stopping !== undefined);
    default:
      return false;
  }
}

function findViolation({ tasks }: AgentState, container: Container): string | undefined {
  const { taskId, phase, timers, stopping, leaving } = container;
  if (phase === 'created' || phase === 'exited') {
    if (leaving || (taskId !== '' && !tasks.has(taskId))) return 'is kept without its task';
    if (phase === 'exited' && container.exits !== container.starts) return 'has exited unnoticed';
    const isIdle = container.pid === 0 && timers.size === Number(timers.has('restart'));
    return isIdle ? undefined : `is ${phase}, but still has a process or a timer`;
  }
  if (taskId !== '' && !tasks.has(taskId) && !(leaving && stopping !== undefined))
    return 'runs without its task';
  if (stopping !== undefined && !timers.has('signal') && !timers.has('stopped')) return 'never stops';
  if (phase === 'starting') return timers.has('started') || timers.has('attach') ? undefined : 'never starts';
  if (container.pid === 0) return 'runs without a process';
  if (container.paused !== undefined) return undefined;
  const { behaviour, healthCheck, health, quitCode, killAt } = container;
  if ((behaviour.run?.kind ?? 'forever') !== 'forever' && !timers.has('ended')) return 'never exits';
  const hasLines = behaviour.logs?.some((line) => line.kind === 'every' || line.after > container.wroteAt);
  if (hasLines === true && !timers.has('output')) return 'never writes its next line';
  if ((quitCode !== undefined && !timers.has('quit')) || (killAt !== undefined && !timers.has('killed')))
    return 'ignores a signal';
  const isProbed =
    !['CMD', 'CMD-SHELL'].includes(healthCheck?.test[0] ?? '') ||
    health.status === 'unhealthy' ||
    timers.has('probe') ||
    timers.has('probe-timeout');
  return isProbed ? undefined : 'gets no further health check';
}
