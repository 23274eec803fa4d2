// Why a service violates a property, if nothing keeps Swarm from replacing its tasks.

import { count, listOf } from '../../../lab/base/wording.ts';
import { allowedMachinesOf } from '../../../lab/observe/allowed-machines.ts';
import { blockingTaskError, convergenceBlocker } from '../../../lab/observe/blockers.ts';
import { startedContainers } from '../../../lab/observe/programs.ts';
import { ContainerTracker } from '../../../lab/observe/running.ts';
import { timeText } from '../../../lab/session/faults/schedule.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import { type Diagnosis, remedies } from './diagnosis.ts';
import { replicasText, unavailableMachines, wantedReplicas } from './obstacles.ts';

export function lostData({ spec }: Service): Diagnosis {
  const why =
    spec.task.container.mounts.length === 0
      ? 'It has no volume, so its files end with each container.'
      : 'A new task finds only the files that are in a volume, and a local volume stays on its machine.';
  return { title: `${spec.name} loses its data.`, why, fix: remedies['data lost'] };
}

/** Undefined unless more containers run than the service has replicas. */
export function surplusContainers(swarm: Swarm, service: Service): Diagnosis | undefined {
  const { name, update } = service.spec;
  const machines = ContainerTracker.of(swarm)
    .list(name)
    .map(({ machine }) => machine);
  if (machines.length <= wantedReplicas(swarm, service)) return undefined;
  const title = `${name} runs ${machines.length} containers at once, on ${listOf([...new Set(machines)])}.`;
  const key = `surplus of ${name}`;
  if (isUpdating(service) && update?.order === 'start-first') {
    const why = 'A start-first update starts the new task before it stops the old one.';
    return { title, key, why, fix: 'Set its update order to stop-first.' };
  }
  const lost = unavailableMachines(swarm).find(({ machine }) => machines.includes(machine));
  const what = lost === undefined ? 'a task' : `the task on ${lost.machine}`;
  return {
    title,
    key,
    why: `The managers gave up ${what}, but its container has not stopped yet. On a machine that is cut off, it runs until they reach that again.`,
    fix: 'Pin the service to one machine with a constraint, or make the program take a lock.',
  };
}

/** Undefined unless a task has ended for good, or fails with an error. */
export function failingTask(swarm: Swarm, service: Service): Diagnosis | undefined {
  const { name } = service.spec;
  const replicas = replicasText(swarm, service);
  const key = `tasks of ${name}`;
  const abandoned = convergenceBlocker(swarm, name);
  if (abandoned !== undefined) {
    const title = `${replicas}, because Swarm does not restart its task.`;
    return { title, key, why: `${abandoned}.`, fix: remedies['not restarted'] };
  }
  const error = blockingTaskError(swarm, name, () => false);
  if (error === undefined) return undefined;
  const fix = `If that error repeats, remove its cause. Otherwise: ${remedies['too slow']}`;
  return { title: `${replicas}, because a task has failed.`, key, why: `${error}.`, fix };
}

/** Undefined unless an update is in progress. */
export function disruptiveUpdate(service: Service): Diagnosis | undefined {
  if (!isUpdating(service)) return undefined;
  const { name, update, task } = service.spec;
  const title = `${name} is interrupted during its update.`;
  if (update?.order !== 'start-first')
    return {
      title,
      why: 'A stop-first update stops each task before its replacement is ready.',
      fix: 'Update one replica at a time, with a health check. If two tasks may run at once, use the order start-first.',
    };
  if (task.container.healthCheck !== undefined) return undefined;
  return {
    title,
    why: 'Without a health check, Swarm stops the old task as soon as the new container has started.',
    fix: 'Add a health check that passes only when the program is ready.',
  };
}

/** Undefined if all replicas are ready. */
export function missingReplicas(swarm: Swarm, service: Service): Diagnosis | undefined {
  const { name } = service.spec;
  const [ready, wanted] = [startedContainers(swarm, name).length, wantedReplicas(swarm, service)];
  if (ready >= wanted) return undefined;
  const title = `${name} has ${ready} of ${count(wanted, 'replica')} ready.`;
  if (ContainerTracker.of(swarm).count(name).total >= wanted) return { title, ...slowStart(swarm, service) };
  const allowed = allowedMachinesOf(swarm, name);
  if (allowed.length === 1) {
    const why = `It may run only on ${listOf(allowed)}, so it is down whenever that machine is.`;
    return { title, key: `no machine for ${name}`, why, fix: remedies['no node'] };
  }
  const isCrowded = wanted - ready > 1;
  return {
    title,
    key: `replacement of ${name}`,
    why: `${isCrowded ? `It lacks ${wanted - ready} replicas at once. ` : ''}Noticing a lost task and starting another takes Swarm longer than the property allows.`,
    fix: remedies['too slow'],
  };
}

function slowStart(swarm: Swarm, { spec, updateStatus }: Service): Omit<Diagnosis, 'title'> {
  const containers = ContainerTracker.of(swarm)
    .list(spec.name)
    .map(({ container }) => container);
  if (containers.some(({ lacks }) => lacks !== undefined))
    return {
      why: 'Its containers have started, and the program waits for a service that it needs.',
      fix: 'Keep that service running, and on a network that both share.',
    };
  const time = timeText(Math.max(0, ...containers.map(({ behaviour }) => behaviour.serves?.after ?? 0)));
  const why = `Its containers have started, and the program takes ${time} to get ready in this simulation.`;
  if (updateStatus === undefined || spec.task.container.healthCheck !== undefined)
    return { why, fix: remedies['too slow'] };
  return {
    why: `${why} Without a health check, an update does not wait for that.`,
    fix: 'Add a health check. Run a second replica, or use the update order start-first if two may run at once.',
  };
}

function isUpdating({ updateStatus }: Service): boolean {
  return updateStatus?.state === 'updating' || updateStatus?.state === 'rollback_started';
}
