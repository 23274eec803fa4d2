// Resolves the names of a proxy's upstreams to addresses. nginx resolves them once at startup, and keeps the addresses.

import { tryParseImage } from '../../model/images/image.ts';
import { kindOf } from '../../model/images/known-images.ts';
import { type Forwarding, products, servers } from '../../model/proxy/products.ts';
import type { ProxyRoute } from '../../model/proxy/table.ts';
import type { Container } from '../container.ts';
import { isVirtualIp } from '../network/balancers.ts';
import { type Resolution, resolveName } from '../network/names.ts';
import type { AgentState } from '../state.ts';

/** Resolves a name from inside the proxy. The resolver gets the proxy's task, so that it skips the ingress network. */
export function resolveFor(state: AgentState, proxy: Container, name: string): Resolution | undefined {
  return resolveName(state, state.tasks.get(proxy.taskId)?.task ?? proxy, name);
}

/**
 * Returns the routes with addresses in place of the names that the proxy resolves only at startup (`resolvesOnce`), or
 * undefined if one of those names does not resolve.
 */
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

/**
 * Returns the forwarding rules of the product or server that the proxy's behaviour names. If it names neither, returns
 * Caddy's rules for a Caddy image, and undefined for any other image.
 */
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
