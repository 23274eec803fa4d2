// Converts the endpoint settings of a request to a container's connections, with the daemon's checks (moby:
// daemon/container_operations.go).

import type { ContainerNetwork } from '../../agent/config.ts';
import { addressingOf } from '../../agent/network/local-network.ts';
import { isMacAddress, parseIp, parseIpv4 } from '../../model/networking/ip.ts';
import { isInBlock } from '../../sim/firewall.ts';
import { endpointSettings } from '../api/container.ts';
import type * as api from '../api.ts';
import { invalid, notSimulatedOption } from '../failure.ts';
import { localNetworks, predefinedNetworks } from '../networks/local-networks.ts';
import { type Engine, volatileStateOf } from '../node.ts';
import { fromSettings, toSettings } from '../wire/settings.ts';
import { type CreateRequest, requestedNetworkMode } from './request.ts';

/** The networks that a create request asks for, starting with the one that its `NetworkMode` names. */
export function networksOfRequest(engine: Engine, request: CreateRequest): readonly ContainerNetwork[] {
  const endpoints = Object.entries(request.NetworkingConfig?.EndpointsConfig ?? {});
  const mode = requestedNetworkMode(request);
  const wanted = endpoints.length > 0 ? endpoints : [[mode, null] as const];
  const networks = [...wanted]
    .sort(([a], [b]) => Number(b === mode) - Number(a === mode))
    .map(([key, endpoint]) =>
      toContainerNetwork(engine, key, endpoint, `invalid config for network ${key}: `),
    );
  const error = networkConflict(networks);
  if (error !== undefined) throw invalid(error);
  return networks;
}

/** Why a container cannot be on all of these networks; undefined if it can. */
export function networkConflict(networks: readonly ContainerNetwork[]): string | undefined {
  if (networks.length < 2) return undefined;
  if (networks.some(({ name }) => name === 'host')) {
    return 'container sharing network namespace with another container or host cannot be connected to any other network';
  }
  return networks.some(({ name }) => name === 'none')
    ? 'container cannot be connected to multiple networks with one of the networks in private (none) mode'
    : undefined;
}

/**
 * Builds a connection to the network with this name or ID. A network that is not local to the machine is assumed to be
 * a swarm network, which the managers resolve later.
 */
export function toContainerNetwork(
  engine: Engine,
  key: string,
  endpoint: api.ContainerEndpoint | null,
  errorPrefix = '',
): ContainerNetwork {
  const all = localNetworks(engine);
  const local =
    all.find(({ Name }) => Name === key) ?? all.find(({ Id }) => key !== '' && Id.startsWith(key));
  const error = endpoint === null ? undefined : endpointError(engine, endpoint, local);
  if (error !== undefined) throw invalid(errorPrefix + error);
  const common = { addresses: [], aliases: [], ...(endpoint && settingsOf(endpoint)) };
  if (local === undefined) return { ...common, networkId: key, name: key, scope: 'swarm' };
  const network = { ...common, networkId: local.Id, name: local.Name, scope: 'local' } as const;
  if (predefinedNetworks.includes(local.Name)) return network;
  const { Subnet: subnet = '', Gateway: gateway = '' } = local.IPAM.Config?.[0] ?? {};
  return {
    ...network,
    subnet: addressingOf(volatileStateOf(engine).localNetworks.get(local.Name) ?? { subnet, gateway }),
  };
}

/** Extracts the endpoint fields that a client can set. The other fields describe a running container. */
function settingsOf(
  endpoint: api.ContainerEndpoint,
): Pick<ContainerNetwork, 'aliases' | 'fixedAddress' | 'request'> {
  const { IPAMConfig, Links, Aliases, MacAddress, DriverOpts, GwPriority } = endpoint;
  if (IPAMConfig?.IPv6Address) throw notSimulatedOption('--ip6 (IPAMConfig.IPv6Address)');
  if (Links?.length) throw notSimulatedOption('--link (Links)');
  const kept = { IPAMConfig, Links, Aliases, MacAddress, DriverOpts, GwPriority };
  return {
    aliases: Aliases ?? [],
    ...(IPAMConfig?.IPv4Address && { fixedAddress: IPAMConfig.IPv4Address }),
    request: toSettings(endpointSettings, { ...endpointSettings.zero(), ...kept }),
  };
}

/** The settings that a standalone container was connected with. */
export function requestedEndpoint({ request, aliases }: ContainerNetwork): api.ContainerEndpoint {
  const endpoint = fromSettings(endpointSettings, request);
  // In a world that was loaded from a file, a connection may have aliases but no stored request.
  return aliases.length === 0 ? endpoint : { ...endpoint, Aliases: aliases };
}

/** The requested MAC address in lower case with colons; empty if none was requested. */
export function requestedMac(network: ContainerNetwork): string {
  const digits = requestedEndpoint(network).MacAddress.replace(/[-:.]/g, '');
  return (digits.toLowerCase().match(/../g) ?? []).join(':');
}

function endpointError(
  engine: Engine,
  endpoint: api.ContainerEndpoint,
  local: api.Network | undefined,
): string | undefined {
  const { IPAMConfig, Aliases, MacAddress, DriverOpts } = endpoint;
  if (MacAddress !== '' && !isMacAddress(MacAddress)) return `invalid MAC address ${MacAddress}`;
  const { IPv4Address: address = '', LinkLocalIPs = [] } = IPAMConfig ?? {};
  const isPredefined = predefinedNetworks.includes(local?.Name ?? '');
  const sysctls = DriverOpts?.['com.docker.network.endpoint.sysctls']?.split(',') ?? [];
  const errors = [
    isPredefined && address !== '' && 'user specified IP address is supported on user defined networks only',
    isPredefined &&
      Boolean(Aliases?.length) &&
      'network-scoped alias is supported only for containers in user defined networks',
    address !== '' && !parseIpv4(address) && `invalid IPv4 address: ${address}`,
    ...LinkLocalIPs.map((ip) => parseIp(ip) === undefined && `invalid link-local IP address: ${ip}`),
    address !== '' && local !== undefined && !isPredefined && rangeError(engine, address, local),
    ...sysctls.map(
      (sysctl) =>
        !/^[^.]*\.(?:ipv4|ipv6|mpls)\.[^.]*\.(?:IFNAME|ifname)\./.test(sysctl) &&
        `unrecognised network interface sysctl '${sysctl}'; represent 'net.X.Y.ethN.Z=V' as 'net.X.Y.IFNAME.Z=V', 'X' must be 'ipv4', 'ipv6' or 'mpls'`,
    ),
  ].filter((error) => error !== false);
  if (errors.length === 0) return undefined;
  return `invalid endpoint settings:\n${errors.map((error) => (errors.length > 1 ? `* ${error}` : error)).join('\n')}`;
}

function rangeError(engine: Engine, address: string, { Name, IPAM }: api.Network): string | false {
  if (volatileStateOf(engine).localNetworks.get(Name)?.hasDefaultSubnet)
    return 'user specified IP address is supported only when connecting to networks with user configured subnets';
  return (
    !IPAM.Config?.some(({ Subnet = '' }) => isInBlock(address, Subnet)) &&
    `no configured subnet or ip-range contain the IP address ${address}`
  );
}
