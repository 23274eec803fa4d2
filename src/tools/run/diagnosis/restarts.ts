// Why restarts do not restore a service: each new task ends in the same way, or Swarm starts none.

import { groupsOf } from '../../../lab/base/groups.ts';
import { shouldRun } from '../../../lab/observe/converged.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { TaskState, taskStateName } from '../../../simulation/model/state.ts';
import { taskName } from '../../../simulation/model/task-name.ts';
import type { Diagnosis } from './diagnosis.ts';
import { machineOf, replicasText } from './obstacles.ts';
import { isUpdating } from './updates.ts';

/** By a part of Docker's error, which is all that a task records. */
const errorRemedies: Readonly<Record<string, string>> = {
  'No such image':
    'Check the name of the image, and push it to a registry: a built image is only on the machine that built it. A private one needs --with-registry-auth.',
  'bind source path does not exist':
    'Put that path, with its files, on every machine that may run the service. If the files change, use shared storage, or pin the service to the machine that has them.',
};

/** The tasks of each slot, newest first. By creation, because a machine that returns reports an old task late. */
function slotHistories(swarm: Swarm, { id }: Service): readonly (readonly Task[])[] {
  const tasks = [...(swarm.state()?.tasksOfService(id) ?? [])];
  tasks.sort((a, b) => b.meta.createdAt - a.meta.createdAt);
  return groupsOf(tasks, ({ slot, nodeId }) => String(slot || nodeId));
}

/** Undefined unless the last two tasks of a slot have ended alike, in a way that has a known remedy. */
export function restartLoop(swarm: Swarm, service: Service): Diagnosis | undefined {
  for (const tasks of slotHistories(swarm, service)) {
    const current = tasks.find(shouldRun);
    if (current === undefined || current.status.state === TaskState.Running) continue;
    const [last, previous] = tasks.filter((task) => !shouldRun(task));
    if (last === undefined || previous === undefined || last.specVersion !== current.specVersion) continue;
    if (last.status.state !== previous.status.state || last.status.err !== previous.status.err) continue;
    const found = repeatedEnd(swarm, service, last);
    if (found !== undefined) return found;
  }
  return undefined;
}

function repeatedEnd(swarm: Swarm, service: Service, task: Task): Diagnosis | undefined {
  const { state, err } = task.status;
  const { name } = service.spec;
  const key = `tasks of ${name}`;
  const machine = machineOf(swarm, task);
  const container = machine === '' ? undefined : swarm.memoryOf(machine)?.daemon.containers.get(task.id);
  // An unhealthy container that stops cleanly leaves a complete task without an error.
  if (container?.health.status === 'unhealthy')
    return {
      title: `${name} keeps restarting, because it fails its health check.`,
      key,
      why: 'Swarm stops each unhealthy container, and the next one starts from the beginning.',
      fix: 'If the program needs longer to start, give the health check a longer start period. Otherwise correct the check or the program.',
    };
  if (state === TaskState.Complete && container !== undefined)
    return {
      title: `${name} keeps restarting, because its command ends.`,
      key,
      why: 'The command exits with code 0. That ends the container, with any background process.',
      fix: 'Keep the program in the foreground. If it is meant to end, run it as a job.',
    };
  const fix = Object.entries(errorRemedies).find(([part]) => err.includes(part))?.[1];
  if (fix === undefined) return undefined;
  const why = `${taskName(task, machine)} is ${taskStateName(state)}: ${err}.`;
  return { title: `${replicasText(swarm, service)}, because its tasks keep failing.`, key, why, fix };
}

/** Names a task that the managers gave up without a successor. On a lost machine, it is never seen to end. */
export function unreplacedTask(swarm: Swarm, service: Service): string | undefined {
  const { restart } = service.spec.task;
  const isLimited = restart !== undefined && (restart.condition === 'none' || restart.maxAttempts > 0);
  if (!isLimited || service.spec.mode.kind !== 'replicated' || isUpdating(service)) return undefined;
  const slots = slotHistories(swarm, service);
  const vacant = slots.filter((tasks) => !tasks.some(shouldRun));
  if (slots.length - vacant.length >= service.spec.mode.replicas) return undefined;
  const task = vacant.map(([last]) => last).find((last) => last?.desiredState === TaskState.Shutdown);
  if (task === undefined) return undefined;
  const machine = machineOf(swarm, task);
  return `${taskName(task, machine)} was lost on ${machine}, and its restart policy allows no other`;
}
