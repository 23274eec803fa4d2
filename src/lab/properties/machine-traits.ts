// Traits of a machine that affect a task but that the scheduler cannot see: image behaviour, firewall and bind sources.

import { hasPath } from '../../simulation/cluster/daemon/volumes.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { behaviourOf } from '../../simulation/model/images/image-behaviour.ts';
import type { ServiceSpec } from '../../simulation/model/spec.ts';
import { compareStrings } from '../base/wording.ts';

/** Returns a value that is equal for two machines if a task of the service behaves the same on both. */
export function hiddenTraits(swarm: Swarm, machine: string, { task, endpoint }: ServiceSpec): unknown {
  const { config, closed, firewall } = swarm.world.hostOf(machine);
  const { image, mounts } = task.container;
  const memory = swarm.memoryOf(machine);
  const usesNetwork = task.networks.length > 0 || (endpoint?.ports.length ?? 0) > 0;
  return [
    config.role === 'node' && behaviourOf(config.images, machine, image),
    usesNetwork && [[...closed].sort(compareStrings), firewall?.enabled === true && firewall],
    mounts.map(({ type, source }) => type === 'bind' && memory !== undefined && hasPath(memory, source)),
  ];
}
