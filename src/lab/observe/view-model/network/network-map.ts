// The overlay networks of a swarm, with the addresses of its machines, services and containers.

import { withoutPrefix } from '../../../../simulation/agent/network/endpoints.ts';
import { swarmNetworksOnNode } from '../../../../simulation/agent/network/network.ts';
import type { AgentState } from '../../../../simulation/agent/state.ts';
import { overlayPortOf } from '../../../../simulation/cluster/ports.ts';
import type { Swarm } from '../../../../simulation/cluster/swarm.ts';
import type { SwarmWorld } from '../../../../simulation/cluster/types.ts';
import type { Endpoint, Network, Service, Task } from '../../../../simulation/model/objects.ts';
import { compareNames } from '../../../base/name-order.ts';
import type { ContainerStop, MachineAddress, NetworkMap, OverlayViewModel } from './network-view.ts';
import { balancerStop, daemonOf, hostStop, isOverlay, overlayName, placesOf } from './stops.ts';

/** A service, as the managers or one of its tasks describe it. */
interface Member {
  readonly name: string;
  readonly endpoint: Endpoint | undefined;
  readonly networkIds: readonly string[];
}

export function networkMap(swarm: Swarm): NetworkMap {
  const { world } = swarm;
  const hosts = world.hostNames().filter((host) => world.configOf(host).role === 'node');
  const daemons = hosts.flatMap((host) => {
    const daemon = daemonOf(world, host);
    return daemon === undefined ? [] : [{ host, daemon, networks: swarmNetworksOnNode(daemon) }];
  });
  // The data plane works without managers, so the nodes complete what the store has.
  const state = swarm.state();
  const networks = [...daemons.flatMap((each) => each.networks), ...(state?.list('network') ?? [])];
  const members = [
    ...daemons.flatMap(({ daemon }) => runningTasks(daemon).map(memberOfTask)),
    ...(state?.list('service') ?? []).map(memberOfService),
  ];
  const services = lastOfEach(members, ({ name }) => name).sort((a, b) => compareNames(a.name, b.name));
  const hostsWith = ({ id }: Network) =>
    daemons.filter((each) => each.networks.some((own) => own.id === id)).map(({ host }) => host);
  return {
    machines: hosts.map((host) => machineAddress(world, host)),
    overlays: lastOfEach(networks.filter(isOverlay), ({ id }) => id)
      .sort((a, b) => a.meta.createdAt - b.meta.createdAt)
      .map((network, index) => ({ ...overlayView(network, services), index, hosts: hostsWith(network) }))
      .filter((overlay) => !overlay.isIngress || overlay.services.length > 0)
      .sort((a, b) => Number(b.isIngress) - Number(a.isIngress) || compareNames(a.name, b.name)),
    containers: daemons.flatMap(({ host, daemon }) => containersOn(host, daemon)),
    balancers: daemons.flatMap(({ host, daemon, networks }) =>
      networks.flatMap(({ id }) => balancerStop(host, daemon, id) ?? []),
    ),
  };
}

function lastOfEach<T>(all: readonly T[], keyOf: (each: T) => string): T[] {
  return [...new Map(all.map((each) => [keyOf(each), each])).values()];
}

function runningTasks({ containers, tasks }: AgentState): readonly Task[] {
  return [...containers.values()].flatMap(({ phase, key }) =>
    phase === 'running' ? (tasks.get(key)?.task ?? []) : [],
  );
}

function memberOfTask({ serviceAnnotations: { name }, endpoint, networks }: Task): Member {
  return { name, endpoint, networkIds: networks.map(({ networkId }) => networkId) };
}

function memberOfService({ spec, endpoint }: Service): Member {
  return { name: spec.name, endpoint, networkIds: spec.task.networks.map(({ target }) => target) };
}

function machineAddress(world: SwarmWorld, host: string): MachineAddress {
  const port = overlayPortOf(world.stateOf(host));
  return { ...hostStop(world, host), ...(world.isClosed(host, port) && { closedPort: port }) };
}

function overlayView(
  network: Network,
  members: readonly Member[],
): Omit<OverlayViewModel, 'index' | 'hosts'> {
  const { id, spec, ipam } = network;
  const services = members.flatMap(({ name, endpoint, networkIds }) => {
    const address = endpoint?.virtualIps.find(({ networkId }) => networkId === id)?.addr;
    if (address === undefined && !networkIds.includes(id)) return [];
    const ports = (spec.ingress ? (endpoint?.ports ?? []) : []).flatMap(({ publishMode, publishedPort }) =>
      publishMode === 'ingress' ? [publishedPort] : [],
    );
    return [{ name, ports: [...new Set(ports)], ...(address && { virtualIp: withoutPrefix(address) }) }];
  });
  return { ...overlayName(network), isIngress: spec.ingress, ...(ipam && { subnet: ipam.subnet }), services };
}

function containersOn(host: string, daemon: AgentState): readonly ContainerStop[] {
  return [...daemon.containers.values()]
    .filter(({ phase }) => phase === 'running')
    .flatMap((container) => placesOf(host, daemon, container))
    .sort((a, b) => compareNames(a.name, b.name));
}
