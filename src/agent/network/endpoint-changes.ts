// What has changed between two versions of a host's endpoints. Every node applies the same updates, so each
// difference is computed once.

import type { ServiceEndpoint } from '../../model/traffic.ts';

type Endpoints = readonly ServiceEndpoint[];

export interface EndpointChange {
  readonly kind: 'added' | 'disabled' | 'removed';
  readonly endpoint: ServiceEndpoint;
  /** The key of the endpoint's load balancer. */
  readonly key: string;
}

/** By the new endpoints, then by the old ones. */
const cache = new WeakMap<Endpoints, WeakMap<Endpoints, readonly EndpointChange[]>>();

/** The changes from `before` to `after`, removals first. Standalone containers have no balancer and are left out. */
export function endpointChanges(before: Endpoints, after: Endpoints): readonly EndpointChange[] {
  let byBefore = cache.get(after);
  if (byBefore === undefined) {
    byBefore = new WeakMap();
    cache.set(after, byBefore);
  }
  let changes = byBefore.get(before);
  if (changes === undefined) {
    changes = compare(before, after);
    byBefore.set(before, changes);
  }
  return changes;
}

function compare(before: Endpoints, after: Endpoints): readonly EndpointChange[] {
  // Usually one container among many has changed, so the common prefix and suffix are skipped.
  const shorter = Math.min(before.length, after.length);
  let head = 0;
  while (head < shorter && isUnchanged(before[head], after[head])) head += 1;
  let tail = 0;
  while (head + tail < shorter && isUnchanged(before.at(-1 - tail), after.at(-1 - tail))) tail += 1;
  const old = before.slice(head, before.length - tail);
  const current = after.slice(head, after.length - tail);
  const changes: EndpointChange[] = [];
  const add = (kind: EndpointChange['kind'], endpoint: ServiceEndpoint): void => {
    if (endpoint.serviceId !== '') changes.push({ kind, endpoint, key: balancerKey(endpoint) });
  };
  const stays = memberOf(current);
  for (const endpoint of old) if (!stays(endpoint)) add('removed', endpoint);
  const isKnown = memberOf(old);
  for (const endpoint of current) {
    if (!isKnown(endpoint)) add('added', endpoint);
    else if (endpoint.disabled) add('disabled', endpoint);
  }
  return changes;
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
