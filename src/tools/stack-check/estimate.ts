// Estimates how long `swarmlab check` will take, from the numbers of services and machines. The check runs trials, each
// of which simulates one failure or operation.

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

/** Each machine has two trials: a drain and a loss. All other trials together cost about this many such trials. */
const otherTrials = 12;
/** Seconds per service and trial. `withRequests` is added for a service with a port or with labels for a proxy. */
const cost = { perService: 0.007, withRequests: 0.05 };

/** @param stacks empty if the check is about the services that already run in the swarm */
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
