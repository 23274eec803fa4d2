// The routes for swarm and local networks.

import { lookupLabel } from '../../model/labels.ts';
import { predefinedLabel } from '../../model/validate.ts';
import { networkCreateRequest, network as networkType } from '../api/network.ts';
import { slice } from '../api/schema.ts';
import type * as api from '../api.ts';
import { readBody } from '../body.ts';
import { containersOnLocal } from '../container-networks.ts';
import { RequestFailure } from '../failure.ts';
import { attemptFiber, type Fiber } from '../fiber.ts';
import { checkFilterKeys, matchesExactly, matchesPrefix, parseFilters } from '../filters.ts';
import { checkIpamConfig } from '../ipam-config.ts';
import {
  createLocalNetwork,
  localNetworks,
  predefinedNetworks,
  removeLocalNetwork,
} from '../local-networks.ts';
import { inspectSwarmNetworks, withVerboseDetails } from '../network-endpoints.ts';
import { filterNetworks } from '../network-filters.ts';
import { type Engine, mutate, queryTables, type Tables, volatileStateOf } from '../node.ts';
import { boolParameter, parseBool } from '../query.ts';
import { empty, json, type Reply, type Route, type RouteCall, typedJson } from '../route.ts';
import { isOlder } from '../version.ts';
import { fromNetworkRequest, toNetwork } from '../wire/network.ts';

export const networkRoutes: readonly Route[] = [
  { method: 'GET', path: '/networks', handle: list },
  { method: 'GET', path: '/networks/', handle: list },
  { method: 'POST', path: '/networks/create', handle: create },
  { method: 'GET', path: '/networks/{*}', handle: inspect },
  { method: 'DELETE', path: '/networks/{*}', handle: remove },
];

/** The tables for swarm networks; undefined if this node is not a manager or the query fails. */
export function* swarmTables(engine: Engine): Fiber<Tables | undefined> {
  if (volatileStateOf(engine).manager === undefined) return undefined;
  return yield* attemptFiber(RequestFailure, queryTables(engine, 'network', 'service', 'task', 'node'));
}

/** The networks present on this node, followed by the remaining swarm networks. */
function networksOf(engine: Engine, swarm: readonly api.Network[]): readonly api.Network[] {
  const own = localNetworks(engine).map((network) => ({
    ...network,
    Containers: containersOnLocal(engine, network),
  }));
  const here = [...own, ...inspectSwarmNetworks(engine)];
  return [...here, ...swarm.filter(({ Id }) => !here.some((known) => known.Id === Id))];
}

/** The swarm networks. Those that represent predefined local networks are included only for scope `swarm`. */
export function swarmNetworks(
  engine: Engine,
  tables: Tables | undefined,
  scope = '',
): readonly api.Network[] {
  const networks = (tables?.network ?? []).filter(
    ({ spec }) => scope === 'swarm' || lookupLabel(spec.labels, predefinedLabel) === undefined,
  );
  return networks.map((network) => toNetwork(network, engine.view));
}

function* list(engine: Engine, { query, version }: RouteCall): Fiber<Reply> {
  const filters = parseFilters(query);
  checkFilterKeys(filters, ['dangling', 'driver', 'id', 'label', 'name', 'scope', 'type']);
  const swarm = swarmNetworks(engine, yield* swarmTables(engine));
  const here = networksOf(engine, []);
  // For networks not present on this node, the manager matches the exact name or an ID prefix.
  const elsewhere = swarm.filter(
    ({ Id, Name }) =>
      !here.some((network) => network.Id === Id) &&
      matchesExactly(filters, 'name', Name) &&
      matchesPrefix(filters, 'id', Id),
  );
  const networks = filterNetworks([...here, ...elsewhere], filters);
  return typedJson(
    slice(networkType),
    // Before API 1.28, lists included each network's containers.
    isOlder(version, '1.28')
      ? networks
      : networks.map((network) => ({ ...network, Containers: network.Containers && {} })),
  );
}

/** The networks that match a key: by full ID, else by name, else by ID prefix. */
function candidates(networks: readonly api.Network[], key: string): readonly api.Network[] {
  const exact = networks.filter(({ Id }) => Id === key);
  if (exact.length > 0) return exact;
  const named = networks.filter(({ Name }) => Name === key);
  return named.length > 0 ? named : networks.filter(({ Id }) => Id.startsWith(key));
}

function* inspect(engine: Engine, { query, params: [key = ''] }: RouteCall): Fiber<Reply> {
  const scope = query.get('scope') ?? '';
  const verbose = query.get('verbose') ?? '';
  if (verbose !== '' && parseBool(verbose) === undefined) {
    throw new RequestFailure(400, `invalid value for verbose: ${verbose}`);
  }
  const tables = yield* swarmTables(engine);
  const swarm = swarmNetworks(engine, tables, scope);
  const found = candidates(
    networksOf(engine, swarm).filter(({ Scope }) => scope === '' || Scope === scope),
    key,
  );
  const [network, ...others] = found;
  if (network === undefined) throw new RequestFailure(404, `network ${key} not found`);
  if (others.length > 0) {
    const by = network.Name === key ? 'name' : 'ID prefix';
    throw new RequestFailure(
      400,
      `network ${key} is ambiguous (${found.length} matches found based on ${by})`,
    );
  }
  return typedJson(
    networkType,
    boolParameter(query, 'verbose') && tables !== undefined ? withVerboseDetails(network, tables) : network,
  );
}

function* create(engine: Engine, { request }: RouteCall): Fiber<Reply> {
  const body = readBody(request, networkCreateRequest);
  if (predefinedNetworks.includes(body.Name)) {
    throw new RequestFailure(403, `operation is not permitted on predefined ${body.Name} network`);
  }
  const tables = yield* swarmTables(engine);
  const taken = (tables?.network ?? []).some(
    ({ spec }) => spec.name.toLowerCase() === body.Name.toLowerCase(),
  );
  if (taken || networksOf(engine, []).some(({ Name }) => Name === body.Name)) {
    throw new RequestFailure(409, `network with name ${body.Name} already exists`);
  }
  const memory = volatileStateOf(engine);
  if (body.Driver === 'overlay' && memory.manager === undefined) {
    throw new RequestFailure(
      403,
      'This node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect this node to swarm and try again.',
    );
  }
  checkIpamConfig(body);
  checkDriver(body);
  if (body.Driver !== 'overlay' && body.Scope !== 'swarm') {
    const id = yield* createLocalNetwork(engine, body);
    return created(id);
  }
  if (memory.manager === undefined) {
    throw new RequestFailure(
      403,
      memory.identity === undefined
        ? 'cannot create a swarm scoped network when swarm is not active'
        : 'Cannot create a multi-host network from a worker node. Please create the network from a manager node.',
    );
  }
  return created(yield* mutate(engine, { method: 'network.create', spec: fromNetworkRequest(body) }));
}

const drivers: readonly string[] = ['bridge', 'host', 'ipvlan', 'macvlan', 'null', 'overlay'];

/** The daemon's checks before it calls a manager or creates a network (moby: libnetwork/controller.go). */
function checkDriver({ Driver, Scope, Ingress, EnableIPv4 }: api.NetworkCreateRequest): void {
  const driver = Driver === '' ? 'bridge' : Driver;
  if (!drivers.includes(driver)) throw new RequestFailure(404, `plugin "${driver}" not found`);
  if (driver === 'overlay' && Scope === 'local') {
    throw new RequestFailure(403, 'cannot downgrade network scope for overlay networks');
  }
  if (driver !== 'overlay' && Ingress) {
    throw new RequestFailure(403, 'Ingress network can only be global scope network');
  }
  if (driver === 'overlay' && EnableIPv4 === false) {
    throw new RequestFailure(400, 'IPv4 cannot be disabled in a Swarm scoped network');
  }
}

function created(id: string): Reply {
  const response: api.NetworkCreateResponse = { Id: id, Warning: '' };
  return json(response, 201);
}

function* remove(engine: Engine, { params: [key = ''] }: RouteCall): Fiber<Reply> {
  const tables = yield* swarmTables(engine);
  const swarm = swarmNetworks(engine, tables);
  const found = candidates(networksOf(engine, swarm), key);
  const [network, ...others] = found;
  if (network === undefined) throw new RequestFailure(404, `network ${key} not found`);
  if (others.length > 0) {
    throw new RequestFailure(400, `network ${key} is ambiguous (${found.length} matches found)`);
  }
  if (network.Scope === 'local') yield* removeLocalNetwork(engine, network);
  else yield* mutate(engine, { method: 'network.remove', networkId: network.Id });
  return empty(204);
}
