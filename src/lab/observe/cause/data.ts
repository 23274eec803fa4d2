// Determines why a service has not kept its data. Unlike the other causes, this one needs the history of the run.

import { shouldRun } from '../converged.ts';
import { unmountedPath } from '../data/mounts.ts';
import { DataObserver } from '../data/observer.ts';
import { lastWriter } from '../data/servers.ts';
import type { DataCause } from './cause.ts';
import type { ServiceScope } from './slots.ts';

/** Prefers a task that lacks its data to an earlier conflict, as the condition `keeps its data` does. */
export function dataCause({ swarm, state, service }: ServiceScope): DataCause {
  const observer = DataObserver.of(swarm.world);
  const servers = observer.conflictsOf(service.spec.name).at(-1);
  const lacksData = state
    .tasksOfService(service.id)
    .some((task) => shouldRun(task) && observer.homes.lacksOf(task).length > 0);
  if (servers === undefined || lacksData) {
    const unmounted = unmountedPath(service.spec);
    return { kind: 'data lost', ...(unmounted !== undefined && { unmounted }) };
  }
  const last = lastWriter(servers);
  const rival = servers.some(({ task }) => task.serviceId !== last.task.serviceId)
    ? 'other service'
    : servers.some(({ slot }) => slot !== last.slot)
      ? 'replica'
      : 'update';
  return { kind: 'two writers', source: last.source, rival };
}
