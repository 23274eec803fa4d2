// A container's network endpoints as the API reports them (moby: daemon/container_operations.go,
// daemon/network.go).

import { bridgeOf } from '../../agent/bridge.ts';
import type { ContainerNetwork } from '../../agent/config.ts';
import { withoutPrefix } from '../../agent/network/endpoints.ts';
import { defaultBridgeGateway, defaultBridgeSubnet } from '../../agent/network/local-network.ts';
import { swarmNetworksOnNode } from '../../agent/network/network.ts';
import { hexOf } from '../../model/encoding/hex.ts';
import { parseSubnet } from '../../model/networking/ip.ts';
import { bridgeAddress, macOf, randomMac } from '../../model/networking/link-addresses.ts';
import { endpointSettings } from '../api/container.ts';
import type * as api from '../api.ts';
import { findLocalNetwork, gateway, predefinedNetworks } from '../networks/local-networks.ts';
import { type Engine, volatileStateOf } from '../node.ts';
import { toMap } from '../wire/common.ts';
import { requestedEndpoint, requestedMac } from './endpoint-settings.ts';
import { type LocalContainer, listLocalContainers } from './local-containers.ts';

/** The endpoints by network name. A container whose task has no network is on the local `bridge`. */
export function endpointsOf(
  engine: Engine,
  local: LocalContainer,
): Readonly<Record<string, api.ContainerEndpoint>> {
  const { task, container } = local;
  const { networks } = container;
  if (task === undefined) {
    return Object.fromEntries(
      networks.map((network) => [network.name, standaloneEndpoint(engine, local, network)]),
    );
  }
  if (networks.length === 0) return { bridge: localEndpoint(engine, local, 'bridge', null) };
  return Object.fromEntries(
    networks.map((network) => {
      const name = network.nodeLocal?.spec.name ?? networkName(engine, network.networkId);
      const endpoint = predefinedNetworks.includes(name)
        ? localEndpoint(engine, local, name, {})
        : taskEndpoint(local, network);
      return [name, endpoint];
    }),
  );
}

function standaloneEndpoint(
  engine: Engine,
  local: LocalContainer,
  network: ContainerNetwork,
): api.ContainerEndpoint {
  const { networkId, name = '', addresses, aliases, subnet, scope } = network;
  const { id, config, hostname, phase, startedAt } = local.container;
  const requested = requestedEndpoint(network);
  if (startedAt === 0) return requested;
  const { IPAMConfig, Aliases, DriverOpts, GwPriority } = requested;
  const mac = requestedMac(network);
  if (predefinedNetworks.includes(name)) {
    const endpoint = localEndpoint(engine, local, name, IPAMConfig);
    return {
      ...endpoint,
      Aliases,
      DriverOpts,
      GwPriority,
      MacAddress: endpoint.MacAddress && (mac || endpoint.MacAddress),
    };
  }
  const DNSNames = [...new Set([config.name, ...aliases, id.slice(0, 12), hostname])];
  const started = { ...requested, MacAddress: '', NetworkID: networkId, DNSNames };
  const [address] = addresses;
  if (phase !== 'running' || address === undefined) return started;
  return {
    ...started,
    ...(scope === 'swarm' && { IPAMConfig: { IPv4Address: withoutPrefix(address) } }),
    MacAddress: mac || (scope === 'swarm' ? macOf(address) : randomMac(`${id}/${networkId}`)),
    EndpointID: hexOf(`${id}/${networkId}`, 64),
    Gateway: subnet?.reserved[0] ?? '',
    IPAddress: withoutPrefix(address),
    IPPrefixLen: Number(address.split('/')[1] ?? 0),
  };
}

/** An endpoint before its container starts and after it exits. */
function unusedEndpoint(networkId: string, ipam: api.ContainerEndpoint['IPAMConfig']): api.ContainerEndpoint {
  return { ...endpointSettings.zero(), IPAMConfig: ipam, NetworkID: networkId };
}

/** An endpoint on an overlay has no gateway: the container's gateway is on `docker_gwbridge`. */
function taskEndpoint(
  { task, container }: LocalContainer,
  { networkId, addresses: [address = ''], subnet }: ContainerNetwork,
): api.ContainerEndpoint {
  const ip = withoutPrefix(address);
  const attachment = task?.spec.networks.find(({ target }) => target === networkId);
  const unused = {
    ...unusedEndpoint(networkId, subnet === undefined ? { IPv4Address: ip } : {}),
    DriverOpts: attachment?.driverOptions === undefined ? null : toMap(attachment.driverOptions),
  };
  if (container.startedAt === 0) return unused;
  // DNS names remain after the container exits. They do not include the service's aliases.
  const names = new Set([container.config.name, container.id.slice(0, 12), container.hostname]);
  const started = { ...unused, DNSNames: [...names] };
  if (container.phase !== 'running') return started;
  return {
    ...started,
    MacAddress: subnet === undefined ? macOf(address) : randomMac(`${container.id}/${networkId}`),
    Gateway: subnet?.reserved[0] ?? '',
    EndpointID: hexOf(`${container.id}/${networkId}`, 64),
    IPAddress: ip,
    IPPrefixLen: Number(address.split('/')[1] ?? 0),
  };
}

/** An endpoint on a local network. It has no DNS names, and on `host` and `none` no address. */
function localEndpoint(
  engine: Engine,
  { container }: LocalContainer,
  name: string,
  ipam: api.ContainerEndpoint['IPAMConfig'],
): api.ContainerEndpoint {
  const networkId = findLocalNetwork(engine, name)?.Id ?? '';
  // The default network of a container that names none is not resolved until the container starts.
  const unused = unusedEndpoint(ipam === null && container.startedAt === 0 ? '' : networkId, ipam);
  if (container.phase !== 'running') return unused;
  const used = { ...unused, EndpointID: hexOf(`${container.id}/${networkId}`, 64) };
  const { bridgeNumber } = container;
  if (bridgeNumber === undefined) return used;
  return {
    ...used,
    MacAddress: randomMac(container.id),
    Gateway: defaultBridgeGateway,
    IPAddress: bridgeAddress(defaultBridgeSubnet, bridgeNumber),
    IPPrefixLen: 16,
  };
}

/** The `Containers` field of a local network. */
export function containersOnLocal(
  engine: Engine,
  { Name: name, IPAM }: api.Network,
): Record<string, api.EndpointResource> {
  if (name === gateway.name) return containersOnGateway(engine, IPAM?.Config?.[0]?.Subnet ?? '');
  const found = listLocalContainers(engine).flatMap((local) => {
    const endpoint = endpointsOf(engine, local)[name];
    if (endpoint === undefined || local.container.phase !== 'running') return [];
    const { EndpointID, MacAddress, IPAddress, IPPrefixLen } = endpoint;
    const resource: api.EndpointResource = {
      Name: local.container.config.name,
      EndpointID,
      MacAddress,
      IPv4Address: IPAddress === '' ? '' : `${IPAddress}/${IPPrefixLen}`,
      IPv6Address: '',
    };
    return [[local.container.id, resource] as const];
  });
  return Object.fromEntries(found);
}

/**
 * The endpoints on `docker_gwbridge`: containers on overlay networks, and the routing mesh (moby:
 * libnetwork/default_gateway.go). Internal networks need no gateway.
 */
function containersOnGateway(engine: Engine, subnet: string): Record<string, api.EndpointResource> {
  const { agent } = volatileStateOf(engine);
  const internal = new Set(
    (agent === undefined ? [] : swarmNetworksOnNode(agent)).flatMap(({ id, spec }) =>
      spec.internal ? [id] : [],
    ),
  );
  const resource = (name: string, key: string, number: number): api.EndpointResource => ({
    Name: `gateway_${name}`,
    EndpointID: hexOf(`${engine.host}/${key}/gateway`, 64),
    MacAddress: randomMac(`${engine.host}/${key}/gateway`),
    IPv4Address: `${bridgeAddress(subnet, number)}/${parseSubnet(subnet)?.prefix}`,
    IPv6Address: '',
  });
  const mesh = 'ingress-sbox';
  const found = listLocalContainers(engine).flatMap(({ container }) => {
    const { id, phase, bridgeNumber, networks } = container;
    const needsGateway =
      bridgeOf(container) === gateway.name &&
      networks.some(
        ({ networkId, name = '' }) => !internal.has(networkId) && !predefinedNetworks.includes(name),
      );
    if (phase !== 'running' || bridgeNumber === undefined || !needsGateway) return [];
    return [[id, resource(sandboxOf(id).slice(0, 12), id, bridgeNumber)] as const];
  });
  return { ...Object.fromEntries(found), [mesh]: resource(mesh, mesh, 2) };
}

/** The ID of a container's network sandbox. */
export function sandboxOf(containerId: string): string {
  return hexOf(`${containerId}/sandbox`, 64);
}

/** Resolves a network ID, which is all a task has, to a name: from the agent's cache, else from the store. */
export function networkName(engine: Engine, networkId: string): string {
  const cached = volatileStateOf(engine).agent?.network.known.get(networkId);
  return (cached ?? engine.swarm.stateAt(engine.host)?.get('network', networkId))?.spec.name ?? networkId;
}
