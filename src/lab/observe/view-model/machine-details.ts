// What a machine's card shows besides its tasks: listening ports, networks, image versions and plain containers.

import { swarmNetworksOnNode } from '../../../simulation/agent/network/network.ts';
import type { Balancer } from '../../../simulation/agent/network/state.ts';
import type { NodeMemory, SwarmWorld } from '../../../simulation/cluster/types.ts';
import { repositoryOf } from '../../../simulation/model/images/image-behaviour.ts';
import { containerView, plainContainersOn } from '../plain-containers.ts';
import { isShownNetwork } from './object-view.ts';
import { shortDigest } from './task-view.ts';
import type { MachineDetails, RegistryViewModel } from './view-model.ts';

/** @param side the machines of its swarm on its side of a partition */
export function machineDetails(
  world: SwarmWorld,
  name: string,
  side: readonly string[],
  registry: RegistryViewModel | undefined,
): MachineDetails {
  const memory = world.stateOf(name);
  if (memory?.role !== 'node') return {};
  const ports = portsOf(memory, meshOf(world, name, memory, side));
  const networks = swarmNetworksOnNode(memory.daemon)
    .filter(isShownNetwork)
    .map(({ spec }) => spec.name);
  const images = imagesOf(memory, new Set(registry?.images.map((image) => repositoryOf(image.name))));
  const containers = plainContainersOn(world, name).map(containerView);
  const cutFrom = side.filter((other) => other !== name && world.isCut(name, other));
  return {
    ...(ports.length > 0 && { ports }),
    ...(networks.length > 0 && { networks }),
    ...(images.length > 0 && { images }),
    ...(containers.length > 0 && { containers }),
    ...(cutFrom.length > 0 && { cutFrom }),
  };
}

/** A simulated node joins the gossip only at its first request, and then learns the balancers of its peers. */
function meshOf(
  world: SwarmWorld,
  name: string,
  { agent }: NodeMemory,
  side: readonly string[],
): readonly Balancer[] {
  if (agent === undefined) return [];
  return (agent.network.members.has(name) ? [name] : side).flatMap((host) => {
    const state = world.stateOf(host);
    return state?.role === 'node' ? [...state.daemon.network.balancers.values()] : [];
  });
}

function portsOf(
  { daemon: { containers } }: NodeMemory,
  mesh: readonly Balancer[],
): NonNullable<MachineDetails['ports']> {
  const modes = new Map<number, 'ingress' | 'host'>();
  for (const { programmed, ports } of mesh) {
    if (programmed) for (const { publishedPort } of ports) modes.set(publishedPort, 'ingress');
  }
  // A container's own port takes precedence over the routing mesh.
  for (const { phase, ports } of containers.values()) {
    if (phase === 'running') for (const { publishedPort } of ports) modes.set(publishedPort, 'host');
  }
  return [...modes].sort(([a], [b]) => a - b).map(([port, mode]) => ({ port, mode }));
}

function imagesOf(
  { images }: NodeMemory,
  repositories: ReadonlySet<string>,
): NonNullable<MachineDetails['images']> {
  if (repositories.size === 0) return [];
  const isShown = (reference: string) => repositories.has(repositoryOf(reference));
  return [...images.values()].flatMap(({ name, references, digest }) => {
    const tag = references.find((reference) => !reference.includes('@') && isShown(reference));
    const known = [...references, name].find(isShown);
    return known === undefined ? [] : [{ name: tag ?? repositoryOf(known), digest: shortDigest(digest) }];
  });
}
