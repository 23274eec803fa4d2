// A node's load balancers, as libnetwork programs them into the kernel (IPVS): one per service and network,
// created with its first task and removed with its last (R-N5). They apply endpoint changes one at a time and
// reproduce two bugs of the engine:
//
// - A service whose published ports have changed counts as a new service with the same virtual IP. While a
//   task with the old ports remains, the new balancer cannot take that address and is not programmed, and
//   there is no retry until the next task starts (R-N8; fixed in 29.7.0).
// - Aliases are taken from the first task only, so aliases added by an update do not resolve while any task
//   remains (R-N9; fixed in 29.5.0).
//
// A table of backends on every node would take memory for nodes x tasks. In a large swarm, a balancer
// therefore only counts its backends until its first request, and then builds its table from the node's
// gossip records.

import type { Protocol, ServiceEndpoint } from '../../model/traffic.ts';
import { balancerKey, endpointChanges } from './endpoint-changes.ts';
import type { Backend, Balancer, NetworkState } from './state.ts';

/** Up to this many gossip members, idle balancers have tables too, and so the exact order of R-N5. */
const maxNodesWithIdleTables = 64;

/** Updates the balancers for a host whose endpoints changed from `before` to `after`. */
export function rebind(
  network: NetworkState,
  host: string,
  before: readonly ServiceEndpoint[],
  after: readonly ServiceEndpoint[],
): void {
  for (const { kind, key, endpoint } of endpointChanges(before, after)) {
    if (kind === 'added') bind(network, key, host, endpoint);
    else if (kind === 'disabled') disable(network, key, endpoint);
    else unbind(network, key, endpoint);
  }
}

function bind(network: NetworkState, key: string, host: string, endpoint: ServiceEndpoint): void {
  if (endpoint.disabled) {
    network.neverBound.add(endpointId(endpoint));
    return;
  }
  const balancer = network.balancers.get(key) ?? addBalancer(network, key, endpoint);
  balancer.programmed ||= canProgram(network, balancer);
  // A backend that is added now keeps weight 0 (R-N8), which only the table records.
  if (!balancer.programmed && balancer.virtualIp !== '') balancer.needsTable = true;
  if (!balancer.needsTable && network.nodes.size > maxNodesWithIdleTables) balancer.table = undefined;
  balancer.size += 1;
  balancer.table?.set(endpoint.taskId, backendOf(balancer, host, endpoint));
}

function endpointId({ taskId, networkId }: ServiceEndpoint): string {
  return `${taskId} ${networkId}`;
}

function backendOf({ programmed }: Balancer, host: string, { address, disabled }: ServiceEndpoint): Backend {
  return { host, address, weight: programmed && !disabled ? 1 : 0 };
}

function addBalancer({ balancers }: NetworkState, key: string, endpoint: ServiceEndpoint): Balancer {
  const { networkId, serviceId, serviceName, virtualIp, aliases, ports } = endpoint;
  const balancer: Balancer = {
    key,
    networkId,
    serviceId,
    serviceName,
    virtualIp,
    aliases,
    ports,
    programmed: false,
    size: 0,
    table: new Map(),
    needsTable: false,
    turn: undefined,
  };
  balancers.set(key, balancer);
  return balancer;
}

/** The virtual IP is added to the node's interface on the network, which fails if it is there already. */
function canProgram({ balancers }: NetworkState, { networkId, virtualIp }: Balancer): boolean {
  if (virtualIp === '') return false;
  for (const other of balancers.values()) {
    if (other.programmed && other.networkId === networkId && other.virtualIp === virtualIp) return false;
  }
  return true;
}

function disable({ balancers }: NetworkState, key: string, endpoint: ServiceEndpoint): void {
  const backend = balancers.get(key)?.table?.get(endpoint.taskId);
  if (backend !== undefined) backend.weight = 0;
}

function unbind({ balancers, neverBound }: NetworkState, key: string, endpoint: ServiceEndpoint): void {
  if (neverBound.size > 0 && neverBound.delete(endpointId(endpoint))) return;
  const balancer = balancers.get(key);
  if (balancer === undefined) return;
  const { table, turn } = balancer;
  // Keeps the round-robin position.
  if (turn === endpoint.taskId) balancer.turn = taskAfter(table?.keys() ?? [], turn);
  balancer.size -= 1;
  table?.delete(endpoint.taskId);
  if ((table ?? balancer).size <= 0) balancers.delete(key);
}

function taskAfter(tasks: Iterable<string>, taskId: string): string | undefined {
  let found = false;
  for (const each of tasks) {
    if (found) return each;
    found = each === taskId;
  }
  return undefined;
}

/** A balancer's backends by task ID, oldest first. Changes nothing, so observers can call it. */
export function backendsOf(
  network: NetworkState,
  balancer: Balancer,
): ReadonlyMap<string, Readonly<Backend>> {
  return balancer.table ?? buildTable(network, balancer);
}

/**
 * The order in which the node learned of the tasks is not recorded. It is approximated by the oldest task of
 * every host, then the second oldest, and so on.
 */
function buildTable({ nodes, neverBound }: NetworkState, balancer: Balancer): Map<string, Backend> {
  const isBackend = (endpoint: ServiceEndpoint) =>
    endpoint.serviceId === balancer.serviceId &&
    balancerKey(endpoint) === balancer.key &&
    !neverBound.has(endpointId(endpoint));
  const found = [...nodes.values()]
    .filter(({ state }) => state === 'alive')
    .flatMap(({ host, endpoints }) =>
      endpoints.filter(isBackend).map((endpoint, rank) => ({ host, endpoint, rank })),
    )
    .sort((a, b) => a.rank - b.rank);
  return new Map(found.map(({ host, endpoint }) => [endpoint.taskId, backendOf(balancer, host, endpoint)]));
}

/** The programmed balancer for a published port of the node. */
export function balancerOfPort(
  { balancers }: NetworkState,
  port: number,
  protocol: Protocol,
): Balancer | undefined {
  for (const balancer of balancers.values()) {
    const { programmed, ports } = balancer;
    if (programmed && ports.some((each) => each.publishedPort === port && each.protocol === protocol))
      return balancer;
  }
  return undefined;
}

/** The programmed balancer for a virtual IP. */
export function balancerOfAddress(
  { balancers }: NetworkState,
  networkId: string,
  virtualIp: string,
): Balancer | undefined {
  for (const balancer of balancers.values()) {
    if (balancer.programmed && balancer.networkId === networkId && balancer.virtualIp === virtualIp)
      return balancer;
  }
  return undefined;
}

/** Picks the next task in round-robin order, newest first. Undefined if none accepts new connections. */
export function nextTask(network: NetworkState, balancer: Balancer): string | undefined {
  balancer.needsTable = true;
  balancer.table ??= buildTable(network, balancer);
  let next: string | undefined;
  let newest: string | undefined;
  for (const [taskId, { weight }] of balancer.table) {
    if (taskId === balancer.turn) next = newest;
    if (weight > 0) newest = taskId;
  }
  const chosen = next ?? newest;
  if (chosen !== undefined) balancer.turn = chosen;
  return chosen;
}

/** Whether an address is a service's virtual IP, programmed or not. */
export function isVirtualIp({ balancers }: NetworkState, networkId: string, address: string): boolean {
  for (const balancer of balancers.values()) {
    if (balancer.networkId === networkId && balancer.virtualIp === address) return true;
  }
  return false;
}
