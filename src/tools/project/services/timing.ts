// How long the containers of a service take to start and to stop, in microseconds.

import { parseDuration, second } from '../../../simulation/model/duration.ts';
import { immediateStartup } from '../../../simulation/model/images/image-profile.ts';
import type { HealthCheck } from '../../../simulation/model/spec.ts';
import { hasHealthCheck, type StackService } from './services.ts';

export function startupTime({ profile }: StackService): number {
  return parseDuration(profile.respondsAfter);
}

/** Whether a container can take requests as soon as swarm counts it as running. */
export function isReadyWhenRunning(service: StackService): boolean {
  return hasHealthCheck(service) || startupTime(service) <= parseDuration(immediateStartup);
}

/** The earliest time at which a health check kills a container that has never passed it. */
export function healthTimeout({
  startPeriod,
  interval,
  retries,
}: Pick<HealthCheck, 'startPeriod' | 'interval' | 'retries'>): number {
  // The first check that counts can come right after the start period.
  return startPeriod + (interval || 30 * second) * ((retries || 3) - (startPeriod > 0 ? 1 : 0));
}

/** The time until a new container counts as running. */
function readyTime(service: StackService): number {
  const check = service.spec.task.container.healthCheck ?? service.profile.healthCheck;
  return startupTime(service) + (check === undefined ? 0 : check.interval || 30 * second);
}

function stopTime({ spec, profile }: StackService): number {
  if (profile.stopsIn !== 'ignores') return parseDuration(profile.stopsIn);
  return spec.task.container.stopGracePeriod ?? 10 * second;
}

/** The time to stop a container and get its replacement running, without swarm's own delays. */
export function restartTime(service: StackService): number {
  return stopTime(service) + readyTime(service);
}

/** After the last delay, swarm monitors the new tasks for at least as long as that delay. */
function monitorTime({ spec: { update } }: StackService): number {
  return Math.max(update?.monitor ?? 0, (update?.delay ?? 0) + second);
}

/** About how long an update of all replicas takes. */
export function updateTime(service: StackService): number {
  const { parallelism = 1, delay = 0 } = service.spec.update ?? {};
  const batches = parallelism === 0 ? 1 : Math.ceil(service.replicas / parallelism);
  return batches * (restartTime(service) + delay) + monitorTime(service);
}
