// The load balancers of a node, as libnetwork has the kernel keep them (IPVS): one for each service and network, made with its first task and
// gone with its last (R-N5). They follow what the node hears of endpoints, one after another, defects of the engine included:
//
// - A service whose published ports have changed counts as another one, with the virtual IP of the first. As long as a task with the old ports
//   is left, the new balancer cannot take that address and is not made; nobody tries again before the next task starts (R-N8; mended in 29.7.0).
// - Aliases are taken from the first task alone, so those that an update brings are unknown as long as any task is left (R-N9; mended in 29.5.0).

import type { Protocol, ServiceEndpoint } from '../../model/traffic.ts';
import type { Balancer, NetworkState } from './state.ts';

/** The endpoints of a host were `before` and are `after`: each that is new, changed or gone is an event for its balancer. */
export function rebind(
  network: NetworkState,
  host: string,
  before: readonly ServiceEndpoint[],
  after: readonly ServiceEndpoint[],
): void {
  // Mostly one container has changed among many, so the equal ends of the lists are passed over.
  const shorter = Math.min(before.length, after.length);
  let head = 0;
  while (head < shorter && isUnchanged(before[head], after[head])) head += 1;
  let tail = 0;
  while (head + tail < shorter && isUnchanged(before.at(-1 - tail), after.at(-1 - tail))) tail += 1;
  const old = before.slice(head, before.length - tail);
  const now = after.slice(head, after.length - tail);
  const stays = among(now);
  for (const endpoint of old) if (!stays(endpoint)) unbind(network, endpoint);
  const isKnown = among(old);
  for (const endpoint of now) {
    if (endpoint.disabled) disable(network, endpoint);
    else if (!isKnown(endpoint)) bind(network, host, endpoint);
  }
}

function isUnchanged(a: ServiceEndpoint | undefined, b: ServiceEndpoint | undefined): boolean {
  return a?.taskId === b?.taskId && a?.networkId === b?.networkId && a?.disabled === b?.disabled;
}

/** Tells whether one of these endpoints is of the same task and network as another. */
function among(endpoints: readonly ServiceEndpoint[]): (other: ServiceEndpoint) => boolean {
  const networks = new Map<string, readonly string[]>();
  for (const { taskId, networkId } of endpoints)
    networks.set(taskId, [...(networks.get(taskId) ?? []), networkId]);
  return ({ taskId, networkId }) => networks.get(taskId)?.includes(networkId) ?? false;
}

/** Services are told apart by their published ports as well. */
export function balancerKey({ networkId, serviceId, ports }: ServiceEndpoint): string {
  const published = ports.map(
    ({ protocol, publishedPort, targetPort }) => `${publishedPort}:${targetPort}/${protocol}`,
  );
  return [networkId, serviceId, ...published].join(' ');
}

function bind(network: NetworkState, host: string, endpoint: ServiceEndpoint): void {
  const key = balancerKey(endpoint);
  const balancer = network.balancers.get(key) ?? createBalancer(key, endpoint);
  network.balancers.set(key, balancer);
  balancer.programmed ||= canProgram(network, balancer);
  balancer.backends.set(endpoint.taskId, {
    host,
    address: endpoint.address,
    weight: balancer.programmed ? 1 : 0,
  });
}

function createBalancer(key: string, endpoint: ServiceEndpoint): Balancer {
  const { networkId, serviceId, serviceName, virtualIp, aliases, ports } = endpoint;
  return {
    key,
    networkId,
    serviceId,
    serviceName,
    virtualIp,
    aliases,
    ports,
    programmed: false,
    backends: new Map(),
    turn: undefined,
  };
}

/** The virtual IP becomes an address of the node's interface on the network, which works once. */
function canProgram({ balancers }: NetworkState, { networkId, virtualIp }: Balancer): boolean {
  if (virtualIp === '') return false;
  for (const other of balancers.values()) {
    if (other.programmed && other.networkId === networkId && other.virtualIp === virtualIp) return false;
  }
  return true;
}

function disable({ balancers }: NetworkState, endpoint: ServiceEndpoint): void {
  const backend = balancers.get(balancerKey(endpoint))?.backends.get(endpoint.taskId);
  if (backend !== undefined) backend.weight = 0;
}

function unbind({ balancers }: NetworkState, endpoint: ServiceEndpoint): void {
  const key = balancerKey(endpoint);
  const balancer = balancers.get(key);
  if (balancer === undefined) return;
  const { backends, turn } = balancer;
  // The turn stays at its place.
  if (turn === endpoint.taskId) balancer.turn = following(backends.keys(), turn);
  backends.delete(endpoint.taskId);
  if (backends.size === 0) balancers.delete(key);
}

function following(tasks: Iterable<string>, taskId: string): string | undefined {
  let found = false;
  for (const each of tasks) {
    if (found) return each;
    found = each === taskId;
  }
  return undefined;
}

/** The balancer that the kernel has behind a published port of the node. */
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

/** The balancer that the kernel has behind a virtual IP. */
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

/** The task that has the next turn: round robin, the newest first. Undefined when none takes new connections. */
export function nextTask(balancer: Balancer): string | undefined {
  let next: string | undefined;
  let newest: string | undefined;
  for (const [taskId, { weight }] of balancer.backends) {
    if (taskId === balancer.turn) next = newest;
    if (weight > 0) newest = taskId;
  }
  const chosen = next ?? newest;
  if (chosen !== undefined) balancer.turn = chosen;
  return chosen;
}

/** Whether an address stands for a whole service, balanced for or not. */
export function isVirtual({ balancers }: NetworkState, networkId: string, address: string): boolean {
  for (const balancer of balancers.values()) {
    if (balancer.networkId === networkId && balancer.virtualIp === address) return true;
  }
  return false;
}
