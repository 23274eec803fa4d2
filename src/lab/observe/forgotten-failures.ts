// Warns a test that looks for failed tasks after Swarm has dropped one from its task history, which keeps
// only the last few tasks of each slot.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { TaskState } from '../../simulation/model/state.ts';
import { watchCommits } from './events/change-feed.ts';
import { type ReadingRun, staleRecords } from './stale-records.ts';

/** The IDs of the services that have had a failed or rejected task. */
const failedServices = new WeakMap<Swarm, Set<string>>();

/** @param original if `swarm` is a copy, the swarm whose failures it inherits */
export function watchFailedTasks(swarm: Swarm, original?: Swarm): void {
  const services = new Set(original && failedServices.get(original));
  failedServices.set(swarm, services);
  watchCommits(swarm.world, ({ events }) => {
    for (const event of events) {
      if (event.kind !== 'task' || event.action !== 'update') continue;
      const { serviceId, status } = event.after;
      if (status.state === TaskState.Failed || status.state === TaskState.Rejected) services.add(serviceId);
    }
  });
}

/** Adds a caveat if the service once had a failed task. Call it after an assertion has found no failed task. */
export function noteForgottenFailure({ swarm, notSimulated }: ReadingRun, service: string): void {
  const id = swarm.state()?.findByName('service', service)?.id;
  if (id === undefined || !failedServices.get(swarm)?.has(id)) return;
  notSimulated.add({
    ...staleRecords,
    subject: service,
    locations: [service],
    what: `the test read the task history after a failed task of ${service} was dropped from it`,
    remedy: `state the property "never failed ${service}"`,
  });
}
