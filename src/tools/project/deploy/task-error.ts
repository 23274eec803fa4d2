// Why a task does not run.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { exhaustedSubnets } from '../../../simulation/manager/allocator/networks.ts';
import { needsIngress } from '../../../simulation/manager/allocator/services.ts';
import type { Task } from '../../../simulation/model/objects.ts';

const noAddress = 'no IP address is free';

/** The error of the task, or an empty string. The allocator sets none, so that one is derived from its state. */
export function taskError(swarm: Swarm, { id, serviceId, spec, status }: Task): string {
  const allocator = swarm.leadership()?.reactors?.allocator;
  const state = swarm.state();
  const service = state?.get('service', serviceId);
  if (status.err !== '' || allocator?.parkedTasks.has(id) !== true || service === undefined)
    return status.err;
  const networks = [
    ...(needsIngress(service) ? [allocator.ingressId] : []),
    ...spec.networks.map(({ target }) => target),
  ];
  const full = networks.flatMap((networkId) => {
    const network = state?.get('network', networkId);
    const subnets = network && exhaustedSubnets(allocator, network);
    return network === undefined || subnets === undefined ? [] : [`${network.spec.name} (${subnets})`];
  });
  if (full.length > 0) return `${noAddress} in the network ${full.join(' or ')}`;
  return allocator.parkedServices.get(serviceId) ?? 'one of its networks has no subnet';
}

export function isOutOfAddresses(error: string): boolean {
  return error.startsWith(noAddress) || error.includes('ip addresses may be exhausted');
}

export function isIngressFull(error: string): boolean {
  return error.startsWith(`${noAddress} in the network ingress (`);
}
