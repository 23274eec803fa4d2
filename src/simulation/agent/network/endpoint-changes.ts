// What has changed between two versions of a host's endpoints. Every node applies the same updates, so each
// difference is computed once.

import type { NodeEndpoints, ServiceEndpoint } from '../../model/networking/traffic.ts';

type Endpoints = readonly ServiceEndpoint[];

interface EndpointChange {
  readonly kind: 'added' | 'disabled' | 'removed';
  readonly endpoint: ServiceEndpoint;
  /** The key of the endpoint's load balancer. */
  readonly key: string;
}

export interface Difference {
  /** Removals first. Endpoints without a service have no balancer, and are left out. */
  readonly changes: readonly EndpointChange[];
  /** The keys of the balancers for which the host now has its first endpoint. */
  readonly gained: readonly string[];
  /** The keys of the balancers for which the host has no endpoint any more. */
  readonly lost: readonly string[];
}

/** By the new endpoints, then by the old ones. */
const cache = new WeakMap<Endpoints, WeakMap<Endpoints, Difference>>();

export function differenceOf(before: Endpoints, after: Endpoints): Difference {
  let byBefore = cache.get(after);
  if (byBefore === undefined) {
    byBefore = new WeakMap();
    cache.set(after, byBefore);
  }
  let difference = byBefore.get(before);
  if (difference === undefined) {
    const changes = compare(before, after);
    difference = { changes, gained: keysNotIn(before, changes), lost: keysNotIn(after, changes) };
    byBefore.set(before, difference);
  }
  return difference;
}

function keysNotIn(endpoints: Endpoints, changes: readonly EndpointChange[]): readonly string[] {
  const byKey = new Map(changes.map(({ key, endpoint }) => [key, endpoint.serviceId]));
  return [...byKey]
    .filter(
      ([key, serviceId]) =>
        !endpoints.some((each) => each.serviceId === serviceId && balancerKey(each) === key),
    )
    .map(([key]) => key);
}

/** The `services` of a host's next record. */
export function servicesOf(previous: NodeEndpoints | undefined, endpoints: Endpoints): string {
  if (previous !== undefined) {
    const { gained, lost } = differenceOf(previous.endpoints, endpoints);
    if (gained.length === 0 && lost.length === 0) return previous.services;
  }
  return [...new Set(endpoints.map(balancerKey))].sort((a, b) => (a < b ? -1 : 1)).join();
}

function compare(before: Endpoints, after: Endpoints): readonly EndpointChange[] {
  // Usually one container among many has changed, so the common prefix and suffix are skipped.
  const shorter = Math.min(before.length, after.length);
  let head = 0;
  while (head < shorter && isUnchanged(before[head], after[head])) head += 1;
  let tail = 0;
  while (head + tail < shorter && isUnchanged(before.at(-1 - tail), after.at(-1 - tail))) tail += 1;
  const old = before.slice(head, before.length - tail).filter(hasService);
  const current = after.slice(head, after.length - tail).filter(hasService);
  const changes: EndpointChange[] = [];
  const add = (kind: EndpointChange['kind'], endpoint: ServiceEndpoint): void => {
    changes.push({ kind, endpoint, key: balancerKey(endpoint) });
  };
  const stays = memberOf(current);
  for (const endpoint of old) if (!stays(endpoint)) add('removed', endpoint);
  const isKnown = memberOf(old);
  for (const endpoint of current) {
    if (endpoint.disabled) add('disabled', endpoint);
    else if (!isKnown(endpoint)) add('added', endpoint);
  }
  return changes;
}

function hasService({ serviceId }: ServiceEndpoint): boolean {
  return serviceId !== '';
}

function isUnchanged(a: ServiceEndpoint | undefined, b: ServiceEndpoint | undefined): boolean {
  return a?.taskId === b?.taskId && a?.networkId === b?.networkId && a?.disabled === b?.disabled;
}

/** Returns a predicate: whether `endpoints` has one with the same task and network. */
function memberOf(endpoints: readonly ServiceEndpoint[]): (other: ServiceEndpoint) => boolean {
  const networks = new Map<string, readonly string[]>();
  for (const { taskId, networkId } of endpoints)
    networks.set(taskId, [...(networks.get(taskId) ?? []), networkId]);
  return ({ taskId, networkId }) => networks.get(taskId)?.includes(networkId) ?? false;
}

/** Published ports are part of a service's identity. */
export function balancerKey({ networkId, serviceId, ports }: ServiceEndpoint): string {
  const published = ports.map(
    ({ protocol, publishedPort, targetPort }) => `${publishedPort}:${targetPort}/${protocol}`,
  );
  return [networkId, serviceId, ...published].join(' ');
}
