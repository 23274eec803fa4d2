// Builds the *stops* of the network view from the current world: the hosts, balancers and containers a request passes.

import { isOnMachine } from '../../../../simulation/agent/config.ts';
import type { Container } from '../../../../simulation/agent/container.ts';
import { withoutPrefix } from '../../../../simulation/agent/network/endpoints.ts';
import type { AgentState } from '../../../../simulation/agent/state.ts';
import type { SwarmWorld } from '../../../../simulation/cluster/types.ts';
import type { Network } from '../../../../simulation/model/objects.ts';
import { taskName } from '../../../../simulation/model/task-name.ts';
import type { BalancerStop, ContainerStop, HostStop, OverlayName } from './network-view.ts';

export function daemonOf(world: SwarmWorld, host: string): AgentState | undefined {
  const state = world.stateOf(host);
  return state?.role === 'node' ? state.daemon : undefined;
}

export function isOverlay({ spec }: Network): boolean {
  return spec.driver === 'overlay';
}

export function overlayName({ id, spec }: Network): OverlayName {
  return { id, name: spec.name };
}

export function hostStop(world: SwarmWorld, host: string): HostStop {
  const config = world.configOf(host);
  return { kind: 'host', host, address: 'addr' in config ? config.addr : '', isNode: config.role === 'node' };
}

/** Undefined if the node has no address on the network. */
export function balancerStop(host: string, { network }: AgentState, id: string): BalancerStop | undefined {
  const [known, address] = [network.known.get(id), network.addresses.get(id)];
  if (known === undefined || address === undefined) return undefined;
  return { kind: 'balancer', host, network: overlayName(known), address };
}

/** Returns a stop for each overlay network of a container, or one stop without a network if it has none. */
export function placesOf(
  host: string,
  daemon: AgentState,
  { key, config, networks }: Container,
): readonly ContainerStop[] {
  const task = daemon.tasks.get(key)?.task;
  const name = task === undefined ? config.name : taskName(task, host);
  const stop = { kind: 'container', host, id: key, name, serviceId: task?.serviceId ?? '' } as const;
  const stops = networks.flatMap((attached) => {
    const known = daemon.network.known.get(attached.networkId);
    const [address] = attached.addresses;
    if (known === undefined || address === undefined || isOnMachine(attached) || !isOverlay(known)) return [];
    return [{ ...stop, network: overlayName(known), address: withoutPrefix(address) }];
  });
  return stops.length > 0 ? stops : [stop];
}

/** A container's stop on a network, or else its last stop. Undefined if the host does not have the container. */
export function stopOn(
  world: SwarmWorld,
  host: string,
  key: string,
  networkId: string | undefined,
): ContainerStop | undefined {
  const daemon = daemonOf(world, host);
  const container = daemon?.containers.get(key);
  if (daemon === undefined || container === undefined) return undefined;
  const stops = placesOf(host, daemon, container);
  // Fall back to the last stop, because the first can be on `ingress`, from which a container never sends requests.
  return stops.find(({ network }) => network?.id === networkId) ?? stops.at(-1);
}
