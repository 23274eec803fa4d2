// nginx looks the names of its upstreams up at its start, and keeps their addresses.

import type { ProxyRoute } from '../../model/proxy/table.ts';
import type { Container } from '../container.ts';
import { isVirtualIp } from '../network/balancers.ts';
import { resolveName } from '../network/names.ts';
import type { AgentState } from '../state.ts';

/** The routes with addresses in place of those names. Undefined if one does not resolve. */
export function resolveUpstreams(
  state: AgentState,
  proxy: Container,
  routes: readonly ProxyRoute[],
): readonly ProxyRoute[] | undefined {
  let resolved = routes;
  for (const name of proxy.behaviour.proxy?.resolvesOnce ?? []) {
    const found = resolveName(state, proxy, name);
    if (found === undefined) return undefined;
    const service = name.replace(/^tasks\./, '');
    const backends = found.addresses.map((to) => ({
      service,
      to,
      port: 80,
      isTask: !isVirtualIp(state.network, found.networkId, to),
      isReachable: true,
    }));
    resolved = resolved.map((route) =>
      route.service === service ? { ...route, backends, attempts: backends.length } : route,
    );
  }
  return resolved;
}
