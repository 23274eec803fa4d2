// Why a service violates a property, if nothing keeps Swarm from replacing its tasks.

import { count, listOf } from '../../../lab/base/wording.ts';
import { allowedMachinesOf } from '../../../lab/observe/allowed-machines.ts';
import { blockingTaskError, convergenceBlocker } from '../../../lab/observe/blockers.ts';
import { startedContainers } from '../../../lab/observe/programs.ts';
import { ContainerTracker } from '../../../lab/observe/running.ts';
import { timeText } from '../../../lab/session/faults/schedule.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { defaultRestartDelay } from '../../../simulation/model/defaults.ts';
import { unmountedData } from '../../../simulation/model/images/known-images.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { type Diagnosis, remedies } from './diagnosis.ts';
import { machineOf, replicasText, unavailableMachines, wantedReplicas } from './obstacles.ts';
import { restartLoop, unreplacedTask } from './restarts.ts';
import { failedTasks, isUpdating } from './updates.ts';

export function lostData({ spec }: Service): Diagnosis {
  return { title: `${spec.name} loses its data.`, why: storageText(spec), fix: remedies['data lost'] };
}

function storageText({ task }: Service['spec']): string {
  const { image, command, args, env, mounts } = task.container;
  if (mounts.length === 0) return 'It has no volume, so its files end with each container.';
  const targets = mounts.map(({ target }) => target);
  const unmounted = unmountedData(image, [...command, ...args, ...env], targets);
  if (unmounted !== undefined)
    return `Its image writes to ${unmounted}, but it mounts only ${listOf(targets)}.`;
  return `It mounts ${listOf(targets)}. A local volume or folder stays on its machine, and other files end with the container.`;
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
  const abandoned = convergenceBlocker(swarm, name) ?? unreplacedTask(swarm, service);
  if (abandoned !== undefined) {
    const title = `${replicas}, because Swarm does not restart its task.`;
    return { title, key, why: `${abandoned}${policyText(service)}.`, fix: remedies['not restarted'] };
  }
  const loop = restartLoop(swarm, service);
  if (loop !== undefined) return loop;
  const error = blockingTaskError(swarm, name, () => false);
  const [last, ...earlier] = failedTasks(swarm, service);
  const isRepeated = earlier.some(
    ({ slot, status }) => slot === last?.slot && status.err === last.status.err,
  );
  // After a single failure, the outage is as long as the replacement takes.
  if (
    !isRepeated &&
    last !== undefined &&
    ContainerTracker.of(swarm).count(name).total >= wantedReplicas(swarm, service)
  )
    return undefined;
  const delayed = isRepeated ? undefined : delayedRestart(swarm, service);
  if (delayed !== undefined || error === undefined) return delayed;
  const fix = `If that error repeats, remove its cause. Otherwise: ${remedies['too slow']}`;
  if (isRepeated)
    return {
      title: `${replicas}, because its tasks keep failing.`,
      key,
      why: `${error}.`,
      fix: remedies['task error'],
    };
  return { title: `${replicas}, because a task has failed.`, key, why: `${error}.`, fix };
}

function policyText({
  spec: {
    task: { restart },
  },
}: Service): string {
  if (restart === undefined) return '';
  const attempts = restart.maxAttempts > 0 ? `, max_attempts: ${restart.maxAttempts}` : '';
  return ` (condition: ${restart.condition}${attempts})`;
}

/** Undefined unless a replacement waits for a restart delay that is longer than the default. */
function delayedRestart(swarm: Swarm, service: Service): Diagnosis | undefined {
  const delay = service.spec.task.restart?.delay ?? defaultRestartDelay;
  const tasks = swarm.state()?.tasksOfService(service.id) ?? [];
  const isWaiting = tasks.some(({ desiredState }) => desiredState === TaskState.Ready);
  if (delay <= defaultRestartDelay || !isWaiting || isUpdating(service)) return undefined;
  return {
    title: `${replicasText(swarm, service)}, because a new task waits for the restart delay.`,
    key: `restart delay of ${service.spec.name}`,
    why: `Its restart policy makes Swarm wait ${timeText(delay)} before it starts a replacement.`,
    fix: 'Shorten its restart delay.',
  };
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
  const [ready, wanted] = [
    startedContainers(swarm, name).filter(({ isHealthy }) => isHealthy).length,
    wantedReplicas(swarm, service),
  ];
  if (ready >= wanted) return undefined;
  const title = `${name} has ${ready} of ${count(wanted, 'replica')} ready.`;
  if (ContainerTracker.of(swarm).count(name).total >= wanted) return { title, ...slowStart(swarm, service) };
  const allowed = allowedMachinesOf(swarm, name);
  if (allowed.length === 1) {
    const why = `It may run only on ${listOf(allowed)}, so it is down whenever that machine is.`;
    return { title, key: `no machine for ${name}`, why, fix: remedies['no node'] };
  }
  const shared = sharedMachine(swarm, service);
  if (ready === 0 && shared !== undefined)
    return {
      title,
      key: `spread of ${name}`,
      why: `All its replicas ran on ${shared}. Swarm does not move running tasks to a machine that becomes available.`,
      fix: `When a machine joins or returns, spread them with docker service update --force ${name}, or limit the replicas per node.`,
    };
  const isCrowded = wanted - ready > 1;
  return {
    title,
    key: `replacement of ${name}`,
    why: `${isCrowded ? `It lacks ${wanted - ready} replicas at once. ` : ''}Noticing a lost task and starting another takes Swarm longer than the property allows.`,
    fix: remedies['too slow'],
  };
}

/** The one machine on which the managers last saw all of several replicas run. */
function sharedMachine(swarm: Swarm, service: Service): string | undefined {
  const machines = (swarm.state()?.tasksOfService(service.id) ?? [])
    .filter(({ status }) => status.state === TaskState.Running)
    .map((task) => machineOf(swarm, task));
  if (machines.length < Math.max(2, wantedReplicas(swarm, service))) return undefined;
  return new Set(machines).size === 1 ? machines[0] : undefined;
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
  if (startedContainers(swarm, spec.name).some(({ isHealthy }) => !isHealthy))
    return {
      why: 'Its containers have started, but one is not healthy within the time that the property allows.',
      fix: `Make it pass its health check sooner. Otherwise: ${remedies['too slow']}`,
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
