// How long a check takes, before anything has been simulated.

import type { ClusterRequest } from '../../lab/setup/cluster.ts';
import { mappingAt } from '../../simulation/docker/compose/read.ts';
import type { Mapping } from '../../simulation/docker/compose/value.ts';
import type { OpenStack } from '../project/load/stack-file.ts';

export interface Estimate {
  readonly services: number;
  readonly machines: number;
  /** On one core, without the search for fixes. It can be off by a factor of three. */
  readonly seconds: number;
}

/** Each machine is drained and lost. The other trials take about as long as this many of those. */
const otherTrials = 12;
/** Seconds for each trial. A service with a port or with labels for a proxy gets requests. */
const cost = { perService: 0.007, withRequests: 0.05 };

/** @param stacks none for the services that already run in the swarm */
export function estimateOf(stacks: readonly OpenStack[], cluster: ClusterRequest): Estimate {
  const { managers, workers = 0, content } = cluster;
  const machines = managers + workers;
  const running = content?.services?.length ?? 0;
  const all = stacks.flatMap(({ config }) => [...config.services.values()]);
  const services = all.length + running;
  const reached = all.filter(mayGetRequests).length + running / 2;
  const trials = otherTrials + (machines === 1 ? 0 : 2 * machines);
  return { services, machines, seconds: trials * (services * cost.perService + reached * cost.withRequests) };
}

function mayGetRequests(service: Mapping): boolean {
  return service.has('ports') || mappingAt(service, 'deploy')?.has('labels') === true;
}
