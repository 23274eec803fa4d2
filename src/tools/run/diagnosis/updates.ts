// Why an update has not brought a service to its new version.

import { count } from '../../../lab/base/wording.ts';
import { timeText } from '../../../lab/session/faults/schedule.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { isTerminal } from '../../../simulation/model/state.ts';
import type { Diagnosis } from './diagnosis.ts';

export function isUpdating({ updateStatus }: Service): boolean {
  return updateStatus?.state === 'updating' || updateStatus?.state === 'rollback_started';
}

/** The tasks in the history of a service that have ended with an error, newest first. */
export function failedTasks(swarm: Swarm, { id }: Service): readonly Task[] {
  return (swarm.state()?.tasksOfService(id) ?? [])
    .filter(({ status }) => isTerminal(status.state) && status.err !== '')
    .sort((a, b) => b.status.timestamp - a.status.timestamp);
}

/** Undefined unless the last update is paused or was rolled back. */
export function failedUpdate(swarm: Swarm, service: Service): Diagnosis | undefined {
  const { state, startedAt = 0 } = service.updateStatus ?? {};
  if (state === undefined || state === 'updating' || state === 'completed') return undefined;
  const isPaused = state === 'paused' || state === 'rollback_paused';
  const title = `The update of ${service.spec.name} ${isPaused ? 'is paused' : 'was rolled back'}.`;
  const failed = failedTasks(swarm, service).find(({ status }) => status.timestamp >= startedAt);
  if (failed === undefined) return { title };
  const [image] = failed.spec.container.image.split('@');
  return {
    title,
    why: `A task with the image ${image} failed: ${failed.status.err}.`,
    fix: 'Remove the cause of that error, and update again: Swarm does not resume an update.',
  };
}

/** Undefined unless an update with a delay is in progress. */
export function slowUpdate(service: Service): Diagnosis | undefined {
  const { name, update } = service.spec;
  if (service.updateStatus?.state !== 'updating' || !update?.delay || !update.parallelism) return undefined;
  return {
    title: `The update of ${name} is still in progress.`,
    why: `It replaces ${count(update.parallelism, 'task')} at a time, and then waits ${timeText(update.delay)}.`,
    fix: 'Shorten its update delay, or raise its update parallelism.',
  };
}
