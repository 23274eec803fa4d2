// The routes for swarm and local networks.

import { hasChange, isOlder } from '../../model/engine-versions.ts';
import { lookupLabel } from '../../model/labels.ts';
import { predefinedLabel } from '../../model/validate.ts';
import { networkCreateRequest, network as networkType } from '../api/network.ts';
import { slice } from '../api/schema.ts';
import type * as api from '../api.ts';
import { containersOnLocal } from '../containers/networks.ts';
import { readBody } from '../encoding/body.ts';
import { checkFilterKeys, matchesExactly, matchesPrefix, parseFilters } from '../encoding/filters.ts';
import { boolParameter, parseBool } from '../encoding/query.ts';
import { invalid, NotSimulatedRequest, RequestFailure } from '../failure.ts';
import { attemptFiber, type Fiber } from '../fiber.ts';
import { createNetwork, nameTaken } from '../networks/create-network.ts';
import { inspectSwarmNetworks, withVerboseDetails } from '../networks/endpoints.ts';
import { filterNetworks } from '../networks/filters.ts';
import { inspectNodeLocalNetworks, localNetworks, removeLocalNetwork } from '../networks/local-networks.ts';
import { networkStatus } from '../networks/status.ts';
import { type Engine, mutate, queryTables, type Tables, volatileStateOf } from '../node.ts';
import { empty, json, type Reply, type Route, type RouteCall, typedJson } from '../route.ts';
import { engineRelease } from '../version.ts';
import { toNetwork } from '../wire/network.ts';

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
  const own = [...localNetworks(engine), ...inspectNodeLocalNetworks(engine)].map((network) => ({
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

/** The network on this node that a key names. */
export function findNetworkHere(engine: Engine, key: string): api.Network {
  return theOnly(candidates(networksOf(engine, []), key), key);
}

/** @param basis says in the error for an ambiguous key what the matches are based on */
function theOnly(found: readonly api.Network[], key: string, basis = ''): api.Network {
  const [network, ...others] = found;
  if (network === undefined) throw new RequestFailure(404, `network ${key} not found`);
  if (others.length > 0) {
    throw invalid(`network ${key} is ambiguous (${found.length} matches found${basis})`);
  }
  return network;
}

function* inspect(engine: Engine, { query, version, params: [key = ''] }: RouteCall): Fiber<Reply> {
  const scope = query.get('scope') ?? '';
  const verbose = query.get('verbose') ?? '';
  if (verbose !== '' && parseBool(verbose) === undefined) {
    throw invalid(`invalid value for verbose: ${verbose}`);
  }
  const tables = yield* swarmTables(engine);
  const swarm = swarmNetworks(engine, tables, scope);
  const found = candidates(
    networksOf(engine, swarm).filter(({ Scope }) => scope === '' || Scope === scope),
    key,
  );
  const network = theOnly(found, key, ` based on ${found[0]?.Name === key ? 'name' : 'ID prefix'}`);
  return typedJson(networkType, {
    ...(boolParameter(query, 'verbose') && tables !== undefined
      ? withVerboseDetails(network, tables)
      : network),
    Status: isOlder(version, '1.52') ? undefined : networkStatus(network, tables),
  });
}

function* create(engine: Engine, { request }: RouteCall): Fiber<Reply> {
  const body = readBody(request, networkCreateRequest);
  const hasOnlySize = body.IPAM?.Config?.some(({ Subnet = '' }) => /^(?:0\.0\.0\.0|::)\//.test(Subnet));
  if (hasOnlySize && hasChange(engineRelease(engine).version, 'subnetBySize'))
    throw new NotSimulatedRequest('a subnet that has only a size is not simulated', 'give its address');
  const tables = yield* swarmTables(engine);
  if (tables?.network.some(({ spec }) => spec.name.toLowerCase() === body.Name.toLowerCase()))
    throw nameTaken(body.Name);
  const response: api.NetworkCreateResponse = {
    Id: yield* createNetwork(engine, body, networksOf(engine, [])),
    Warning: '',
  };
  return json(response, 201);
}

function* remove(engine: Engine, { params: [key = ''] }: RouteCall): Fiber<Reply> {
  const tables = yield* swarmTables(engine);
  const swarm = swarmNetworks(engine, tables);
  const network = theOnly(candidates(networksOf(engine, swarm), key), key);
  if (network.Scope === 'local') yield* removeLocalNetwork(engine, network);
  else yield* mutate(engine, { method: 'network.remove', networkId: network.Id });
  return empty(204);
}
