// A node's load balancers, as libnetwork programs them into the kernel (IPVS): one per service and network,
// created with its first task and removed with its last (R-N5). They apply endpoint changes one at a time and
// reproduce two bugs of older engines:
//
// - A service whose published ports have changed counts as a new service with the same virtual IP. While a
//   task with the old ports remains, the new balancer cannot take that address and is not programmed, and
//   there is no retry until the next task starts (R-N8; fixed in 29.7.0).
// - Aliases are taken from the first task only, so aliases added by an update do not resolve while any task
//   remains (R-N9; fixed in 29.5.0).
//
// A table of backends on every node would take memory for nodes x tasks. In a large swarm, a balancer
// therefore has none until its first request, and then builds it from the node's gossip records.
//
// `balancers`, `tables` and `hostCounts` have the same keys, except that a table may be missing. A balancer with a
// table is removed with its last backend. One without is removed when `hostCounts` says that no host has a task for it.

import { type ProbeMark, probedAmong } from '../../model/networking/probe.ts';
import type { Protocol, ServiceEndpoint } from '../../model/networking/traffic.ts';
import { balancerKey, differenceOf } from './endpoint-changes.ts';
import { type Backend, type Balancer, largeSwarm, type NetworkState, recordsOf } from './state.ts';

/** Updates the balancers for a host whose endpoints changed from `before` to `after`. */
export function rebind(
  network: NetworkState,
  host: string,
  before: readonly ServiceEndpoint[],
  after: readonly ServiceEndpoint[],
): void {
  const hasJustBecomeLarge = network.members.size === largeSwarm + 1;
  if (hasJustBecomeLarge) dropIdleTables(network);
  const { changes, gained, lost } = differenceOf(before, after);
  for (const key of gained) addHost(network, key);
  for (const key of lost) removeHost(network, key);
  for (const { kind, key, endpoint } of changes) {
    if (kind === 'removed') unbind(network, key, endpoint);
    else if (kind === 'disabled') disable(network, key, endpoint);
    else bind(network, key, host, endpoint);
  }
}

function addHost({ hostCounts }: NetworkState, key: string): void {
  hostCounts.set(key, (hostCounts.get(key) ?? 0) + 1);
}

function removeHost({ balancers, tables, hostCounts }: NetworkState, key: string): void {
  const remaining = (hostCounts.get(key) ?? 0) - 1;
  if (remaining > 0) {
    hostCounts.set(key, remaining);
    return;
  }
  hostCounts.delete(key);
  if (!tables.has(key)) balancers.delete(key);
}

/**
 * Whether there is no table to update, and no balancer to create. Gossip can then skip `rebind` for a host that still
 * runs the same services.
 */
export function balancersAreIdle({ balancers, tables, hostCounts }: NetworkState): boolean {
  return tables.size === 0 && balancers.size === hostCounts.size;
}

function dropIdleTables({ balancers, tables }: NetworkState): void {
  for (const { key, needsTable } of balancers.values()) if (!needsTable) tables.delete(key);
}

function bind(network: NetworkState, key: string, host: string, endpoint: ServiceEndpoint): void {
  const balancer = network.balancers.get(key) ?? addBalancer(network, key, endpoint);
  balancer.programmed ||= canProgram(network, balancer);
  network.tables.get(key)?.set(endpoint.taskId, backendOf(balancer, host, endpoint));
}

function backendOf({ programmed }: Balancer, host: string, { address, disabled }: ServiceEndpoint): Backend {
  return { host, address, weight: programmed && !disabled ? 1 : 0 };
}

function addBalancer(network: NetworkState, key: string, endpoint: ServiceEndpoint): Balancer {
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
    needsTable: false,
    turn: undefined,
  };
  // Backends that are added before it is programmed keep weight 0 (R-N8), which only a table records.
  balancer.needsTable = virtualIp !== '' && !canProgram(network, balancer);
  if (balancer.needsTable || network.members.size <= largeSwarm) network.tables.set(key, new Map());
  network.balancers.set(key, balancer);
  return balancer;
}

/** The virtual IP is added to the node's interface on the network, which older engines refuse if it is there. */
function canProgram(
  { balancers, sharesVirtualIps }: NetworkState,
  { networkId, virtualIp }: Balancer,
): boolean {
  if (virtualIp === '') return false;
  if (sharesVirtualIps) return true;
  for (const other of balancers.values()) {
    if (other.programmed && other.networkId === networkId && other.virtualIp === virtualIp) return false;
  }
  return true;
}

function disable({ tables }: NetworkState, key: string, endpoint: ServiceEndpoint): void {
  const backend = tables.get(key)?.get(endpoint.taskId);
  if (backend !== undefined) backend.weight = 0;
}

function unbind({ balancers, tables }: NetworkState, key: string, endpoint: ServiceEndpoint): void {
  const balancer = balancers.get(key);
  const table = tables.get(key);
  if (balancer === undefined || table === undefined) return;
  // Keeps the round-robin position.
  if (balancer.turn === endpoint.taskId) balancer.turn = taskAfter(table.keys(), endpoint.taskId);
  table.delete(endpoint.taskId);
  if (table.size > 0) return;
  tables.delete(key);
  balancers.delete(key);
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
  return network.tables.get(balancer.key) ?? buildTable(network, balancer);
}

/**
 * The order in which the node learned of the tasks is not recorded. It is approximated by the oldest task of
 * every host, then the second oldest, and so on.
 */
function buildTable(network: NetworkState, balancer: Balancer): Map<string, Backend> {
  const isBackend = (endpoint: ServiceEndpoint) =>
    endpoint.serviceId === balancer.serviceId && balancerKey(endpoint) === balancer.key;
  const found = recordsOf(network)
    .filter(({ state }) => state === 'alive')
    .flatMap(({ host, endpoints }) =>
      endpoints.filter(isBackend).map((endpoint, rank) => ({ host, endpoint, rank })),
    )
    .sort((a, b) => a.rank - b.rank);
  return new Map(found.map(({ host, endpoint }) => [endpoint.taskId, backendOf(balancer, host, endpoint)]));
}

/**
 * The programmed balancer for a published port of the node. Of several, the newest marks the packets last,
 * and gets them.
 * On older engines only the oldest is programmed (R-N8).
 */
export function balancerOfPort(
  { balancers, sharesVirtualIps }: NetworkState,
  port: number,
  protocol: Protocol,
): Balancer | undefined {
  for (const balancer of sharesVirtualIps ? [...balancers.values()].reverse() : balancers.values()) {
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

/** The table of a balancer that gets a request. It keeps it from then on. */
export function tableInUse(network: NetworkState, balancer: Balancer): ReadonlyMap<string, Backend> {
  const table = network.tables.get(balancer.key) ?? buildTable(network, balancer);
  const isAlreadyKept = balancer.needsTable;
  if (!isAlreadyKept) network.tables.set(balancer.key, table);
  balancer.needsTable = true;
  return table;
}

/**
 * The task for a probe: a request that only measures a property, and so does not move the round robin on.
 * @param depth how many services the probe has passed on its way here
 */
export function probedTask(
  table: ReadonlyMap<string, Backend>,
  probe: ProbeMark,
  depth: number,
): string | undefined {
  const open: string[] = [];
  for (const [taskId, { weight }] of table) if (weight > 0) open.push(taskId);
  return probedAmong(open, probe, depth);
}

/**
 * Round robin from the newest task to the oldest: the open task just older than the one chosen last (`turn`), or else
 * the newest open one. Undefined if none accepts new connections.
 */
export function nextTask(network: NetworkState, balancer: Balancer): string | undefined {
  const table = tableInUse(network, balancer);
  let next: string | undefined;
  // The table is oldest first, so this is the newest open task so far.
  let newest: string | undefined;
  for (const [taskId, { weight }] of table) {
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
