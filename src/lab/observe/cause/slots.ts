// The slots of a service, and the containers of their tasks. A task "serves" when its container runs, is healthy, and
// its program has finished starting.

import type { Container } from '../../../simulation/agent/container.ts';
import type { SwarmState } from '../../../simulation/cluster/swarm-view.ts';
import { mistakeIn } from '../../../simulation/model/health-test.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState } from '../../../simulation/model/state.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import { groupsOf } from '../../base/groups.ts';
import { hostOf } from './outages.ts';

/** The tasks of one slot, or of one node of a global service, newest first. */
export type Slot = readonly [Task, ...Task[]];

/** A service, with the simulated swarm and the managers' store in which to examine it. */
export interface ServiceScope {
  readonly swarm: SwarmState;
  readonly state: Reader;
  readonly service: Service;
}

/** Groups tasks by slot. Sorts by creation time, because a machine that returns reports an old task late. */
export function slotsOf(scope: ServiceScope): readonly Slot[] {
  const tasks = scope.state.tasksOfService(scope.service.id).map((task) => withAgentStatus(scope, task));
  return groupsOf(
    tasks.sort((a, b) => b.meta.createdAt - a.meta.createdAt),
    ({ slot, nodeId }) => String(slot || nodeId),
  );
}

/** Uses the agent's status if the task has ended by itself, because the managers learn of that later. */
function withAgentStatus(scope: ServiceScope, task: Task): Task {
  const machine = isTerminal(task.status.state) ? '' : machineOf(scope, task);
  const local = machine === '' ? undefined : scope.swarm.memoryOf(machine)?.agent?.tasks.get(task.id)?.task;
  return local !== undefined && hasEndedByItself(local) ? { ...task, status: local.status } : task;
}

export function machineOf({ swarm, state }: ServiceScope, { nodeId }: Task): string {
  return hostOf(swarm, state.get('node', nodeId));
}

/** The container of a task, running or not, if its machine is up and still has it. */
export function containerOf(scope: ServiceScope, task: Task): Container | undefined {
  const machine = machineOf(scope, task);
  return machine === '' ? undefined : scope.swarm.memoryOf(machine)?.daemon.containers.get(task.id);
}

/** Whether the task's container runs. A container on a frozen machine does not count, nor one that refuses its settings. */
export function runs(scope: ServiceScope, task: Task): boolean {
  const { phase, refusal } = containerOf(scope, task) ?? {};
  return phase === 'running' && refusal === undefined && !scope.swarm.world.isPaused(machineOf(scope, task));
}

/** The command of a health check, which is empty if it comes from the image, and the mistake in its form. */
export function healthTestOf({ spec }: Task, { healthCheck }: Container) {
  const mistake = mistakeIn(healthCheck?.test);
  return { command: spec.container.healthCheck?.test.slice(1).join(' ') ?? '', ...(mistake && { mistake }) };
}

export function hasEndedByItself({ status: { state } }: Task): boolean {
  return state === TaskState.Complete || state === TaskState.Failed || state === TaskState.Rejected;
}

/** Whether a graceful engine shutdown has dropped the task, and is about to stop its running container. */
export function isStoppedWithEngine(scope: ServiceScope, task: Task): boolean {
  const memory = runs(scope, task) ? scope.swarm.memoryOf(machineOf(scope, task)) : undefined;
  return (
    memory?.shutdown !== undefined && memory.shutdown.signal !== 'KILL' && !memory.agent?.tasks.has(task.id)
  );
}
