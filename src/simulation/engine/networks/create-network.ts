// Creates a local network, or has the managers create one for the swarm. The checks are in the daemon's order
// (moby: daemon/network.go, libnetwork/controller.go).

import {
  type AddressPool,
  type LocalNetwork,
  type NetworkError,
  withConfiguration,
  withSubnets,
} from '../../agent/network/local-network.ts';
import { takenSubnets } from '../../agent/network/task-networks.ts';
import { notInSwarm } from '../../cluster/membership/init.ts';
import { hexOf } from '../../model/encoding/hex.ts';
import { formatIp, parseIp } from '../../model/networking/ip.ts';
import type { IpamConfig } from '../api/network.ts';
import type * as api from '../api.ts';
import { invalid, notSimulatedOption, RequestFailure } from '../failure.ts';
import type { Fiber } from '../fiber.ts';
import { type Engine, mutate, sendCommand, volatileStateOf, waitFor } from '../node.ts';
import { fromMap } from '../wire/common.ts';
import { fromNetworkRequest } from '../wire/network.ts';
import { checkIpamConfig } from './ipam-config.ts';
import { predefinedNetworks, toLocalNetwork } from './local-networks.ts';

const drivers: readonly string[] = ['bridge', 'host', 'ipvlan', 'macvlan', 'null', 'overlay'];

export function nameTaken(name: string): RequestFailure {
  return new RequestFailure(409, `network with name ${name} already exists`);
}

/**
 * @param present the networks that exist on this machine
 * @returns the network's ID
 * @throws RequestFailure
 */
export function* createNetwork(
  engine: Engine,
  body: api.NetworkCreateRequest,
  present: readonly api.Network[],
): Fiber<string> {
  if (predefinedNetworks.includes(body.Name)) {
    throw new RequestFailure(403, `operation is not permitted on predefined ${body.Name} network`);
  }
  const { manager, agent, localNetworks } = volatileStateOf(engine);
  if (body.Driver === 'overlay' && manager === undefined) {
    throw new RequestFailure(403, notInSwarm);
  }
  checkIpamConfig(body);
  if (body.Name.trim() === '') throw invalid('invalid name: name is empty');
  if (present.some(({ Name }) => Name === body.Name)) throw nameTaken(body.Name);
  const wanted = fromRequest(body);
  checkConfiguration(body);
  if (body.ConfigOnly) return yield* store(engine, { ...wanted, driver: 'null', configOnly: true }, body);
  checkDriver(wanted.driver, body);
  const userNetworks = [...localNetworks.values()];
  const configured = orThrow(withConfiguration(wanted, userNetworks));
  if (body.Driver === 'overlay' || body.Scope === 'swarm') return yield* createInSwarm(engine, body);
  checkLocalSettings(configured, body);
  const allocated = orThrow(withSubnets(configured, takenSubnets(userNetworks, agent)));
  return yield* store(engine, withIpv6Subnet(engine, allocated), body);
}

function orThrow(result: LocalNetwork | NetworkError): LocalNetwork {
  if ('error' in result) throw new RequestFailure(result.status, result.error);
  return result;
}

function fromRequest(body: api.NetworkCreateRequest): LocalNetwork {
  const pools = (body.IPAM?.Config ?? []).map(toPool);
  const [first, ...otherIpv4] = pools.filter((pool) => !isIpv6(pool));
  const otherPools = [...otherIpv4, ...pools.filter(isIpv6)];
  return {
    name: body.Name,
    createdAt: 0,
    driver: body.Driver === '' ? 'bridge' : body.Driver,
    options: fromMap(body.Options),
    labels: fromMap(body.Labels),
    internal: body.Internal,
    attachable: body.Attachable,
    ...(first ?? { subnet: '', gateway: '' }),
    ...(otherPools.length > 0 && { otherPools }),
    ...(body.EnableIPv6 && { ipv6: true }),
    ...(body.IPAM?.Options && { ipamOptions: fromMap(body.IPAM.Options) }),
    ...(body.ConfigFrom?.Network && { configFrom: body.ConfigFrom.Network }),
  };
}

function toPool({ Subnet = '', IPRange = '', Gateway = '', AuxiliaryAddresses }: IpamConfig): AddressPool {
  const auxiliary = fromMap(AuxiliaryAddresses);
  return {
    subnet: Subnet,
    gateway: Gateway,
    ...(IPRange !== '' && { range: IPRange }),
    ...(auxiliary.length > 0 && { auxiliary }),
  };
}

function isIpv6({ subnet }: AddressPool): boolean {
  return subnet.includes(':');
}

/** A configuration network holds the settings that a network made from it must not have. */
function checkConfiguration(body: api.NetworkCreateRequest): void {
  const { ConfigOnly, ConfigFrom, Ingress, Internal, Attachable, Scope, IPAM } = body;
  if (ConfigOnly && (Ingress || Internal || Attachable || Scope !== '')) {
    throw new RequestFailure(
      403,
      'configuration network can only contain network specific fields. Network operator fields like [ ingress | internal | attachable | scope ] are not supported.',
    );
  }
  if (!ConfigFrom?.Network) return;
  if (ConfigOnly)
    throw new RequestFailure(403, 'a configuration network cannot depend on another configuration network');
  const hasSettings =
    !hasDefaultIpam(body) ||
    body.EnableIPv4 === false ||
    body.EnableIPv6 === true ||
    [fromMap(body.Labels), fromMap(IPAM?.Options), IPAM?.Config ?? []].some(({ length }) => length > 0);
  if (hasSettings || fromMap(body.Options).length > 0) {
    const what = hasSettings ? 'user specified configurations' : 'network driver options';
    throw new RequestFailure(
      403,
      `${what} are not supported if the network depends on a configuration network`,
    );
  }
}

function hasDefaultIpam({ IPAM }: api.NetworkCreateRequest): boolean {
  return (IPAM?.Driver || 'default') === 'default';
}

function checkDriver(driver: string, { Scope, Ingress }: api.NetworkCreateRequest): void {
  if (!drivers.includes(driver)) throw new RequestFailure(404, `plugin "${driver}" not found`);
  if (driver === 'overlay' && Scope === 'local') {
    throw new RequestFailure(403, 'cannot downgrade network scope for overlay networks');
  }
  if (driver !== 'overlay' && Ingress) {
    throw new RequestFailure(403, 'Ingress network can only be global scope network');
  }
}

function* createInSwarm(engine: Engine, body: api.NetworkCreateRequest): Fiber<string> {
  const { manager, identity } = volatileStateOf(engine);
  if (manager === undefined) {
    throw new RequestFailure(
      403,
      identity === undefined
        ? 'cannot create a swarm scoped network when swarm is not active'
        : 'Cannot create a multi-host network from a worker node. Please create the network from a manager node.',
    );
  }
  if (body.EnableIPv4 === false) throw invalid('IPv4 cannot be disabled in a Swarm scoped network');
  return yield* mutate(engine, { method: 'network.create', spec: fromNetworkRequest(body) });
}

function checkLocalSettings({ driver, ipv6 }: LocalNetwork, body: api.NetworkCreateRequest): void {
  if (driver === 'host' || driver === 'null') {
    throw new RequestFailure(403, `only one instance of "${driver}" network is allowed`);
  }
  if (!hasDefaultIpam(body) && body.IPAM?.Driver !== 'null')
    throw new RequestFailure(404, `plugin "${body.IPAM?.Driver}" not found`);
  if (body.EnableIPv4 === false && !ipv6 && driver === 'bridge')
    throw invalid('IPv4 or IPv6 must be enabled');
}

/** A network with IPv6 and no subnet for it gets the lowest free /64 of the machine's unique local prefix. */
function withIpv6Subnet(engine: Engine, network: LocalNetwork): LocalNetwork {
  const { ipv6, otherPools = [] } = network;
  if (!ipv6 || otherPools.some(isIpv6)) return network;
  const prefix = `fd${hexOf(`${engine.host}/ula`, 16).slice(0, 10)}`.replace(/.{4}/g, '$&:');
  const taken = [...volatileStateOf(engine).localNetworks.values()].flatMap((each) => each.otherPools ?? []);
  for (let index = 0; ; index++) {
    const base = formatIp(parseIp(`${prefix}${index.toString(16)}::`) ?? []);
    const pool = { subnet: `${base}/64`, gateway: `${base}1` };
    if (taken.every(({ subnet }) => subnet !== pool.subnet))
      return { ...network, otherPools: [...otherPools, pool] };
  }
}

function* store(
  engine: Engine,
  { createdAt: _, ...network }: LocalNetwork,
  body: api.NetworkCreateRequest,
): Fiber<string> {
  if (body.EnableIPv4 === false || !hasDefaultIpam(body)) {
    throw notSimulatedOption(
      hasDefaultIpam(body) ? '--ipv4=false (EnableIPv4)' : '--ipam-driver (IPAM.Driver)',
    );
  }
  const stored = (): LocalNetwork | undefined => volatileStateOf(engine).localNetworks.get(network.name);
  sendCommand(engine, { kind: 'node.make-network', network });
  yield* waitFor(engine, () => stored() !== undefined);
  const created = stored();
  return created === undefined ? '' : toLocalNetwork(engine, created).Id;
}
