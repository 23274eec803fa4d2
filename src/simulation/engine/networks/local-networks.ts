// The local networks of one machine: the built-in ones and those that users created.

import type { Container } from '../../agent/container.ts';
import {
  type AddressPool,
  defaultBridgeSubnet,
  gatewayBridgeName,
  gatewayBridgeSubnet,
  gatewayOf,
  type LocalNetwork,
  poolsOf,
} from '../../agent/network/local-network.ts';
import { nodeLocalNetworks } from '../../agent/network/task-networks.ts';
import { hexOf } from '../../model/encoding/hex.ts';
import { type IpamConfig, network as networkType } from '../api/network.ts';
import type * as api from '../api.ts';
import { formatInstant } from '../encoding/time.ts';
import { RequestFailure } from '../failure.ts';
import type { Fiber } from '../fiber.ts';
import { type Engine, instantOf, sendCommand, volatileStateOf, waitFor } from '../node.ts';
import { fromMap, toMap } from '../wire/common.ts';

interface LocalDefinition {
  readonly name: string;
  readonly driver: string;
  readonly subnet?: string;
  readonly options: api.StringMap;
}

const localDefinitions: readonly LocalDefinition[] = [
  {
    name: 'bridge',
    driver: 'bridge',
    subnet: defaultBridgeSubnet,
    options: {
      'com.docker.network.bridge.default_bridge': 'true',
      'com.docker.network.bridge.enable_icc': 'true',
      'com.docker.network.bridge.enable_ip_masquerade': 'true',
      'com.docker.network.bridge.host_binding_ipv4': '0.0.0.0',
      'com.docker.network.bridge.name': 'docker0',
      'com.docker.network.driver.mtu': '1500',
    },
  },
  { name: 'host', driver: 'host', options: {} },
  { name: 'none', driver: 'null', options: {} },
];
/** `docker_gwbridge`, which connects a swarm node's overlay networks to the outside. */
export const gateway = {
  name: gatewayBridgeName,
  driver: 'bridge',
  options: {
    'com.docker.network.bridge.enable_icc': 'false',
    'com.docker.network.bridge.enable_ip_masquerade': 'true',
    'com.docker.network.bridge.name': 'docker_gwbridge',
  },
} satisfies LocalDefinition;
/** Reserved names: these networks cannot be created or removed. */
export const predefinedNetworks: readonly string[] = ['bridge', 'host', 'none', 'default'];

/** All local networks of the machine, built-in ones first. */
export function localNetworks(engine: Engine): readonly api.Network[] {
  const { identity, localNetworks: stored } = volatileStateOf(engine);
  const userNetworks = [...stored.values()];
  const gatewayBridge = { ...gateway, subnet: gatewayBridgeSubnet(userNetworks) };
  const builtIn =
    identity === undefined || stored.has(gateway.name)
      ? localDefinitions
      : [...localDefinitions, gatewayBridge];
  return [
    ...builtIn.map((definition) => toBuiltInNetwork(engine, definition)),
    ...userNetworks.map((network) => toLocalNetwork(engine, network)),
  ];
}

/** The swarm networks with a node-local driver that exist on the machine. */
export function inspectNodeLocalNetworks(engine: Engine): readonly api.Network[] {
  const { agent } = volatileStateOf(engine);
  return (agent === undefined ? [] : nodeLocalNetworks(agent)).map(({ network, instance }) => {
    const local = toLocalNetwork(engine, instance);
    const Options = instance.ipamOptions?.length ? local.IPAM.Options : null;
    return { ...local, Id: network.id, Scope: 'swarm', IPAM: { ...local.IPAM, Options } };
  });
}

function toBuiltInNetwork(
  engine: Engine,
  { name, driver, subnet = '', options }: LocalDefinition,
): api.Network {
  return toLocalNetwork(engine, {
    name,
    driver,
    createdAt: 0,
    options: fromMap(options),
    labels: [],
    internal: false,
    attachable: false,
    subnet,
    gateway: gatewayOf({ subnet, gateway: '' }),
  });
}

export function toLocalNetwork(engine: Engine, network: LocalNetwork): api.Network {
  const { name, createdAt, driver, ipamOptions } = network;
  const pools = poolsOf(network);
  return {
    ...networkType.zero(),
    Name: name,
    Id: hexOf(`${engine.host}/network/${name}/${createdAt}`, 64),
    Created: formatInstant(instantOf(engine, createdAt)),
    Scope: 'local',
    Driver: driver,
    EnableIPv4: true,
    EnableIPv6: network.ipv6 ?? false,
    IPAM: {
      Driver: 'default',
      Options: ipamOptions === undefined ? null : toMap(ipamOptions),
      Config: pools.length === 0 ? null : pools.map(toIpamConfig),
    },
    Internal: network.internal,
    Attachable: network.attachable,
    ConfigFrom: { Network: network.configFrom ?? '' },
    ConfigOnly: network.configOnly ?? false,
    Containers: {},
    Options: toMap(network.options),
    Labels: toMap(network.labels),
  };
}

function toIpamConfig({ subnet, range, gateway, auxiliary }: AddressPool): IpamConfig {
  return {
    Subnet: subnet,
    IPRange: range,
    Gateway: gateway || undefined,
    AuxiliaryAddresses: auxiliary && toMap(auxiliary),
  };
}

/** Finds a local network by name or full ID. */
export function findLocalNetwork(engine: Engine, key: string): api.Network | undefined {
  return localNetworks(engine).find(({ Name, Id }) => Name === key || Id === key);
}

/** The containers that have an address on a user-defined local network. */
export function containersUsingNetwork(engine: Engine, id: string): readonly Container[] {
  return [...volatileStateOf(engine).daemon.containers.values()].filter(({ networks }) =>
    networks.some(({ networkId, addresses }) => networkId === id && addresses.length > 0),
  );
}

/**
 * Removes a local network.
 * @throws RequestFailure 403 for a network that is built in or in use
 */
export function* removeLocalNetwork(engine: Engine, { Name: name, Id }: api.Network): Fiber<void> {
  if (predefinedNetworks.includes(name)) {
    throw new RequestFailure(403, `${name} is a pre-defined network and cannot be removed`);
  }
  const dependants = [...localNetworks(engine), ...inspectNodeLocalNetworks(engine)];
  if (dependants.some(({ ConfigFrom }) => ConfigFrom.Network === name)) {
    const reason = `configuration network ${JSON.stringify(name)} is in use`;
    throw new RequestFailure(403, `error while removing network: ${reason}`);
  }
  if (name === gateway.name && volatileStateOf(engine).identity !== undefined) {
    throw new RequestFailure(403, `error while removing network: network ${name} has active endpoints`);
  }
  const endpoints = containersUsingNetwork(engine, Id).map(
    ({ id, config }) => `name:"${config.name}" id:"${hexOf(`${id}/${Id}`, 64).slice(0, 12)}"`,
  );
  if (endpoints.length > 0) {
    const reason = `network ${name} has active endpoints (${endpoints.join(', ')})`;
    throw new RequestFailure(403, `error while removing network: ${reason}`);
  }
  sendCommand(engine, { kind: 'node.drop-network', name });
  yield* waitFor(engine, () => !volatileStateOf(engine).localNetworks.has(name));
}
