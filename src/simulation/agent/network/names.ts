// Service discovery: the engine's embedded DNS server, which answers containers from its node's gossip state.

import { hasChange } from '../../model/engine-versions.ts';
import { parseIpv4 } from '../../model/networking/ip.ts';
import type { ServiceEndpoint } from '../../model/networking/traffic.ts';
import type { NetworkAttachment, Task } from '../../model/objects.ts';
import type { AgentState } from '../state.ts';
import { endpointsOnLocalNetwork, ingressOf } from './endpoints.ts';
import { recordsOf } from './state.ts';

/** A task, or a standalone container. */
export type NetworkMember = Pick<Task, 'networks' | 'endpoint'>;

/** The addresses of a name, on the first of the task's networks where it resolves. */
export interface Resolution {
  readonly networkId: string;
  /** In ascending order, without duplicates; the real server shuffles them. Never empty. */
  readonly addresses: readonly string[];
}

/**
 * Resolves a name on the networks of a task (R-N11, R-N12):
 * - a service name or alias gives its virtual IP, or its tasks' addresses in dnsrr mode;
 * - `tasks.NAME` gives the tasks' addresses in every mode;
 * - a container's name, ID or hostname gives its address.
 *
 * Services that share a name are all returned. Names are case-insensitive. `NAME.NETWORK` searches only that
 * network, whose name is case-sensitive.
 * @returns undefined if the name resolves on none of the task's networks
 */
export function resolveName(state: AgentState, task: NetworkMember, name: string): Resolution | undefined {
  const wanted = name.endsWith('.') ? name.slice(0, -1) : name;
  const networkIds = searchOrder(state, task);
  const onAny = resolveOnNetworks(state, networkIds, wanted);
  if (onAny !== undefined) return onAny;
  // Names may contain dots themselves: the longest one that resolves wins.
  for (let dot = wanted.lastIndexOf('.'); dot > 0; dot = wanted.lastIndexOf('.', dot - 1)) {
    const network = wanted.slice(dot + 1);
    const on = networkIds.filter((id) =>
      task.networks.some((each) => each.networkId === id && each.name === network),
    );
    const found = resolveOnNetworks(state, on, wanted.slice(0, dot));
    if (found !== undefined) return found;
  }
  return undefined;
}

function resolveOnNetworks(
  state: AgentState,
  networks: readonly string[],
  query: string,
): Resolution | undefined {
  const name = query.toLowerCase();
  for (const networkId of networks) {
    const endpoints = endpointsOn(state, networkId);
    const addresses = virtualIpsOf(state, networkId, endpoints, name);
    for (const address of containersOf(endpoints, name)) addresses.push(address);
    if (addresses.length > 0) return { networkId, addresses: inAscendingOrder(addresses) };
  }
  return undefined;
}

/** Parses each address once, because `tasks.NAME` can give thousands. */
function inAscendingOrder(addresses: readonly string[]): readonly string[] {
  if (addresses.length === 1) return addresses;
  return [...new Set(addresses)]
    .map((address) => ({ address, number: parseIpv4(address) ?? 0 }))
    .sort((a, b) => a.number - b.number)
    .map(({ address }) => address);
}

/** A service's name resolves until its last container on the network has exited (R-N10). */
function virtualIpsOf(
  state: AgentState,
  networkId: string,
  endpoints: readonly ServiceEndpoint[],
  name: string,
): string[] {
  const hasCurrentAliases = hasChange(state.description.engineVersion, 'staleAliases');
  const found: string[] = [];
  for (const balancer of state.network.balancers.values()) {
    if (balancer.networkId !== networkId || balancer.virtualIp === '') continue;
    const isAlias = hasCurrentAliases
      ? endpoints.some(
          ({ serviceId, aliases }) => serviceId === balancer.serviceId && includesName(aliases, name),
        )
      : includesName(balancer.aliases, name);
    if (isAlias || isName(balancer.serviceName, name)) found.push(balancer.virtualIp);
  }
  return found;
}

function containersOf(endpoints: readonly ServiceEndpoint[], name: string): readonly string[] {
  const ofTasks = name.startsWith('tasks.') ? name.slice('tasks.'.length) : undefined;
  const found: string[] = [];
  for (const endpoint of endpoints) {
    if (endpoint.disabled) continue;
    const isMeant =
      includesName(endpoint.names, name) ||
      (ofTasks !== undefined && isOfService(endpoint, ofTasks)) ||
      (endpoint.virtualIp === '' && isOfService(endpoint, name));
    if (isMeant) found.push(endpoint.address);
  }
  return found;
}

function isOfService({ serviceName, aliases }: ServiceEndpoint, wanted: string): boolean {
  return isName(serviceName, wanted) || includesName(aliases, wanted);
}

/** Uses an index, because `names` may be frozen, and V8 does not optimize `for...of` over a frozen array. */
function includesName(names: readonly string[], wanted: string): boolean {
  for (let i = names.length - 1; i >= 0; i--) if (isName(names[i] ?? '', wanted)) return true;
  return false;
}

/** @param wanted in lower case */
function isName(name: string, wanted: string): boolean {
  return name.length === wanted.length && name.toLowerCase() === wanted;
}

/** The network of a task on which an address is a service's or a container's. Undefined when it is on none. */
export function networkOfAddress(
  state: AgentState,
  task: NetworkMember,
  address: string,
): string | undefined {
  return searchOrder(state, task).find((networkId) =>
    endpointsOn(state, networkId).some(
      (endpoint) => endpoint.address === address || endpoint.virtualIp === address,
    ),
  );
}

/** The endpoint with an address, on any network of a task. */
export function endpointAt(
  state: AgentState,
  { networks }: NetworkMember,
  address: string,
): ServiceEndpoint | undefined {
  const isWanted = (each: ServiceEndpoint): boolean =>
    each.address === address && networks.some(({ networkId }) => networkId === each.networkId);
  for (const record of recordsOf(state.network)) {
    const found = record.state === 'failed' ? undefined : record.endpoints.find(isWanted);
    if (found !== undefined) return found;
  }
  return undefined;
}

/**
 * The task's networks in DNS search order: those of the swarm before local ones, then internal ones last, otherwise by
 * name. Ingress has no service discovery.
 */
function searchOrder({ network: { known } }: AgentState, task: NetworkMember): readonly string[] {
  const ingress = ingressOf(task);
  // `filter` is several times slower on a frozen array, and this runs for every request.
  const attachments = [...task.networks].filter(({ networkId }) => networkId !== ingress);
  const sortKey = ({ networkId, name = '' }: NetworkAttachment) =>
    `${known.has(networkId) ? 0 : 1}${known.get(networkId)?.spec.internal === true ? 1 : 0}${name} ${networkId}`;
  if (attachments.length > 1) attachments.sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1));
  return attachments.map(({ networkId }) => networkId);
}

function endpointsOn(daemon: AgentState, networkId: string): readonly ServiceEndpoint[] {
  const { known } = daemon.network;
  const found = known.has(networkId) ? [] : [...endpointsOnLocalNetwork(daemon, networkId)];
  for (const { state, endpoints } of recordsOf(daemon.network)) {
    if (state === 'failed') continue;
    for (const endpoint of endpoints) if (endpoint.networkId === networkId) found.push(endpoint);
  }
  return found;
}
