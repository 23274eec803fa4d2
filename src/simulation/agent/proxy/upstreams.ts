// How a proxy turns the names of its upstreams into addresses. nginx does so at its start, and keeps them.

import { tryParseImage } from '../../model/images/image.ts';
import { kindOf } from '../../model/images/known-images.ts';
import { type Forwarding, products, servers } from '../../model/proxy/products.ts';
import type { ProxyRoute } from '../../model/proxy/table.ts';
import type { Container } from '../container.ts';
import { isVirtualIp } from '../network/balancers.ts';
import { type Resolution, resolveName } from '../network/names.ts';
import type { AgentState } from '../state.ts';

/** Resolves a name for the proxy. It passes the task, from which the resolver knows to skip ingress. */
export function resolveFor(state: AgentState, proxy: Container, name: string): Resolution | undefined {
  return resolveName(state, state.tasks.get(proxy.taskId)?.task ?? proxy, name);
}

/** Replaces the names in `resolvesOnce` by their addresses. Undefined if a name does not resolve. */
export function resolveUpstreams(
  state: AgentState,
  proxy: Container,
  routes: readonly ProxyRoute[],
): readonly ProxyRoute[] | undefined {
  let resolved = routes;
  for (const name of proxy.behaviour.proxy?.resolvesOnce ?? []) {
    const found = resolveFor(state, proxy, name);
    if (found === undefined) return undefined;
    const service = name.replace(/^tasks\./, '');
    resolved = resolved.map((route) =>
      route.service === service && route.backends !== undefined ? withAddresses(state, route, found) : route,
    );
  }
  return resolved;
}

/** How the proxy forwards requests. If its script gives only routes, its image decides. */
export function forwardingOf(state: AgentState, proxy: Container): Forwarding | undefined {
  const { product, server } = proxy.behaviour.proxy ?? {};
  if (product !== undefined) return products[product];
  if (server !== undefined) return servers[server];
  const image = state.tasks.get(proxy.taskId)?.task.spec.container.image ?? '';
  return kindOf(tryParseImage(image)?.path ?? '') === 'caddy' ? servers.caddy : undefined;
}

/**
 * Replaces a backend that is a service's name by the addresses that the name has now, if there are several
 * and the proxy tries each, as Caddy does. Any other route is returned unchanged.
 */
export function withCurrentAddresses(state: AgentState, proxy: Container, route: ProxyRoute): ProxyRoute {
  if (route.backends?.[0]?.to !== route.service) return route;
  const found = resolveFor(state, proxy, route.service);
  if (found === undefined || found.addresses.length === 1) return route;
  return forwardingOf(state, proxy)?.triesEachAddress ? withAddresses(state, route, found) : route;
}

function withAddresses(
  state: AgentState,
  route: ProxyRoute,
  { addresses, networkId }: Resolution,
): ProxyRoute {
  const backends = addresses.map((to) => ({
    service: route.service,
    to,
    port: 80,
    isTask: !isVirtualIp(state.network, networkId, to),
    isReachable: true,
  }));
  return { ...route, backends, attempts: backends.length };
}
