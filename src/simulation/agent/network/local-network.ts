// Networks whose addresses one machine gives out, and how it chooses their subnets (moby: libnetwork/network.go).

import { formatIpv4, formatSubnet, parseIpv4, parseSubnet, type Subnet } from '../../model/networking/ip.ts';
import {
  findSubnet,
  firstUsable,
  lastAddress,
  overlap,
  poolOverlapError,
} from '../../model/networking/subnets.ts';
import type { Labels } from '../../model/spec.ts';

export interface AddressPool {
  /** Empty on a network without addresses. */
  readonly subnet: string;
  /** The part of the subnet from which addresses are allocated. */
  readonly range?: string;
  /** Reserved addresses (`--aux-address`), by name. */
  readonly auxiliary?: Labels;
  /**
   * Empty if the engine chose the gateway of a user-specified subnet: docker shows it only after an engine
   * restart.
   */
  readonly gateway: string;
}

/** Its own pool is its first IPv4 subnet, from which containers get their addresses. */
export interface LocalNetwork extends AddressPool {
  readonly name: string;
  /** By the machine's clock, microseconds. */
  readonly createdAt: number;
  readonly driver: string;
  readonly options: Labels;
  readonly labels: Labels;
  readonly internal: boolean;
  readonly attachable: boolean;
  /** The daemon chose the subnet, so containers cannot ask for an address in it. */
  readonly hasDefaultSubnet?: true;
  /** Further IPv4 subnets, then those of IPv6. */
  readonly otherPools?: readonly AddressPool[];
  readonly ipv6?: true;
  readonly ipamOptions?: Labels;
  /** It only holds settings for other networks, and takes no subnet. */
  readonly configOnly?: true;
  /** The name of the configuration network that its settings came from. */
  readonly configFrom?: string;
}

/** Why a network cannot be created. */
export interface NetworkError {
  /** The status code of the Engine API. */
  readonly status: number;
  readonly error: string;
}

export const defaultBridgeSubnet = '172.17.0.0/16';
export const defaultBridgeGateway = '172.17.0.1';
export const gatewayBridgeName = 'docker_gwbridge';

/** The daemon's default address pools, and the size of their subnets (moby: libnetwork/ipamutils/utils.go). */
const defaultPools = [
  {
    size: 16,
    pools: '172.17.0.0/16 172.18.0.0/16 172.19.0.0/16 172.20.0.0/14 172.24.0.0/14 172.28.0.0/14'.split(' '),
  },
  { size: 20, pools: ['192.168.0.0/16'] },
];
/** The subnet of the machines' own addresses. */
const machineAddresses = { base: parseIpv4('192.168.96.0') ?? 0, prefix: 21 };

export function poolsOf(network: LocalNetwork): readonly AddressPool[] {
  return [network, ...(network.otherPools ?? [])].filter(({ subnet }) => subnet !== '');
}

/** The IPv4 subnets that these networks take. */
export function subnetsTakenBy(networks: readonly LocalNetwork[]): readonly Subnet[] {
  return networks.flatMap((network) =>
    network.configOnly ? [] : poolsOf(network).flatMap(({ subnet }) => parseSubnet(subnet) ?? []),
  );
}

/** The subnet of `docker_gwbridge`. A user may have created it, or taken its usual subnet, before the node joined. */
export function gatewayBridgeSubnet(userNetworks: readonly LocalNetwork[]): string {
  const own = userNetworks.find(({ name }) => name === gatewayBridgeName);
  if (own !== undefined) return own.subnet;
  const free = findSubnet(
    ['172.18.0.0/15', '172.20.0.0/14', '172.24.0.0/13'],
    16,
    subnetsTakenBy(userNetworks),
  );
  return free === undefined ? '172.18.0.0/16' : formatSubnet(free);
}

/** The gateway of a pool, given or chosen by the machine; empty without an IPv4 subnet. */
export function gatewayOf({ subnet, range, gateway }: AddressPool): string {
  const parsed = parseSubnet(subnet);
  const part = parseSubnet(range ?? '');
  if (gateway !== '' || parsed === undefined) return gateway;
  return formatIpv4(firstUsable({ subnet: parsed, ...(part !== undefined && { range: part }) }));
}

/** The network with the settings of the configuration network that it names, if it names one. */
export function withConfiguration(
  network: LocalNetwork,
  userNetworks: readonly LocalNetwork[],
): LocalNetwork | NetworkError {
  const { name, createdAt, driver, internal, attachable, configFrom } = network;
  if (configFrom === undefined) return network;
  const found = userNetworks.find((each) => each.configOnly && each.name === configFrom);
  if (found === undefined)
    return { status: 404, error: `configuration network ${JSON.stringify(configFrom)} does not exist` };
  const { configOnly: _, ...settings } = found;
  return { ...settings, name, createdAt, driver, internal, attachable, configFrom };
}

/** The network with the subnets that it asks for, or else with the first free one. */
export function withSubnets(network: LocalNetwork, taken: readonly Subnet[]): LocalNetwork | NetworkError {
  if (network.subnet === '') {
    const [free] = defaultPools.flatMap(
      ({ size, pools }) => findSubnet(pools, size, [...taken, machineAddresses]) ?? [],
    );
    if (free === undefined)
      return { status: 400, error: 'all predefined address pools have been fully subnetted' };
    return {
      ...network,
      subnet: formatSubnet(free),
      gateway: formatIpv4(free.base + 1),
      hasDefaultSubnet: true,
    };
  }
  const own: Subnet[] = [];
  for (const pool of poolsOf(network)) {
    const subnet = parseSubnet(pool.subnet);
    if (subnet === undefined) continue;
    if ([...taken, ...own].some((other) => overlap(subnet, other)))
      return { status: 403, error: poolOverlapError };
    const error = reservationError(pool, subnet);
    if (error !== undefined)
      return { status: 500, error: `failed to allocate ${error}: Address already in use` };
    own.push(subnet);
  }
  return network.driver === 'bridge' && own.length > 1
    ? { status: 403, error: "bridge driver doesn't support multiple subnets" }
    : network;
}

/** The gateway or auxiliary address that cannot be reserved. */
function reservationError(pool: AddressPool, { base, prefix }: Subnet): string | undefined {
  // The first and last address of a subnet are reserved, except in /31 and /32.
  const reserved = prefix < 31 ? [base, lastAddress({ base, prefix })].map(formatIpv4) : [];
  if (reserved.includes(pool.gateway)) return `gateway (${pool.gateway})`;
  reserved.push(gatewayOf(pool));
  for (const [name, address] of pool.auxiliary ?? []) {
    if (reserved.includes(address)) return `secondary ip address (${name}:${address})`;
    reserved.push(address);
  }
  return undefined;
}

/** What a container needs to pick an address on the network. `reserved` begins with the gateway. */
export function addressingOf(pool: AddressPool): {
  cidr: string;
  range?: string;
  reserved: readonly string[];
} {
  const { subnet: cidr, range, auxiliary = [] } = pool;
  return {
    cidr,
    reserved: [gatewayOf(pool), ...auxiliary.map(([, address]) => address)],
    ...(range !== undefined && { range }),
  };
}
