// Builds the routing table of a reverse proxy from one poll of the swarm, and finds the route for a request.
// The labels of a service are parsed into an `Exposure` (types.ts), which has *routers* and *pools*. A router
// matches hosts and paths and names a pool, and a pool is a list of backends (a "service" in Traefik). A
// *fixed* route does not come from labels, but for example from the proxy's settings files.

import type { RecordTables } from '../calls.ts';
import { anyHost } from '../networking/web-address.ts';
import type { Service, Task } from '../objects.ts';
import { TaskState } from '../state.ts';
import type { Product } from './products.ts';
import { Definitions } from './references.ts';
import type { BackendCheck, Exposure, FixedRoute, Match, ProxySettings, Router } from './types.ts';

export interface ProxyBackend {
  readonly service: string;
  /** An IP address, or the name of the service. */
  readonly to: string;
  readonly port: number;
  /** Whether `to` is the address of one task, as opposed to a virtual IP or a name. */
  readonly isTask: boolean;
  /** Whether the proxy is on the network of that address. The ingress network does not count. */
  readonly isReachable: boolean;
  readonly check?: BackendCheck;
}

/** The criteria by which a request selects a route. */
export interface RouteRule extends Pick<Router, 'matches' | 'priority'>, Pick<FixedRoute, 'redirectsTo'> {
  /** The ports of the proxy's container on which the rule applies. Absent: all. */
  readonly ports?: readonly number[];
}

export interface ProxyRoute extends RouteRule, Pick<FixedRoute, 'status' | 'connectTimeout'> {
  readonly name: string;
  /** The service that defines the route. */
  readonly service: string;
  /** Where requests are forwarded. Absent if the proxy answers itself. */
  readonly backends?: readonly ProxyBackend[];
  /** The services that must authorize each request before it is forwarded. */
  readonly authServices?: readonly string[];
  /** How many backends a request may try. Default: 1. */
  readonly attempts?: number;
}

/** The proxy for which a routing table is built. */
export interface Poller {
  readonly product: Product;
  readonly settings: ProxySettings;
  readonly nodeId: string;
  readonly networkIds: readonly string[];
  /** A uniform integer in [0, bound). */
  readonly random: (bound: number) => number;
}

/**
 * The names of the networks from which the proxy chooses to reach a service.
 * @param attached the service's networks
 * @param proxyNetworks the proxy's networks, without ingress
 */
export function candidateNetworks(
  { defaultNetwork }: Product,
  { networks: named }: Exposure,
  attached: readonly string[],
  proxyNetworks: readonly string[],
): readonly string[] {
  const chosen = attached.filter((name) => named.includes(name));
  if (defaultNetwork === 'random') return chosen.length > 0 ? chosen : attached;
  return named.length > 0 ? chosen : attached.filter((name) => proxyNetworks.includes(name));
}

/**
 * Builds the routes that the labels of the polled services define. It first collects the routers and pools of
 * all services by name, and then makes one route for each router name.
 *
 * For example, `blue` (2 running tasks) and `green` (1) both define the router `shop` with the pool `shop`.
 * If the two definitions are equal, there is one route with 3 backends. If they differ, there is no route. A
 * router that refers to an undefined middleware gets no route either.
 */
export function buildRoutes(poller: Poller, tables: RecordTables): readonly ProxyRoute[] {
  const { product, settings, nodeId } = poller;
  const backendsOf = backendFinder(poller, tables);
  const running = new Map<string, Task[]>();
  for (const task of tables.task ?? []) {
    if (task.desiredState === TaskState.Running && task.status.state === TaskState.Running)
      append(running, task.serviceId, task);
  }
  const pools = new Map<string, ProxyBackend[]>();
  const routers = new Map<string, { readonly router: Router; readonly service: string }[]>();
  const definitions = new Definitions(
    settings,
    tables.service?.map(({ spec }) => spec) ?? [],
    poller.networkIds,
  );
  const add = (service: Service, exposure: Exposure | undefined, tasks: readonly Task[]): void => {
    if (exposure === undefined || exposure.mistake !== undefined) return;
    const backends = backendsOf(service, exposure, tasks);
    for (const { name, ...options } of exposure.pools)
      for (const backend of backends) append(pools, name, { ...backend, ...options });
    if (backends.length === 0 && product.noBackend === undefined) return;
    definitions.add(service.spec.name, exposure);
    // Traefik drops a router that could mean several pools before it compares routers of the same name.
    for (const router of exposure.routers.filter(({ mistake }) => mistake?.kind !== 'several services'))
      append(routers, router.name, { router, service: service.spec.name });
  };
  for (const service of tables.service ?? []) {
    const { name, labels, task } = service.spec;
    const tasks = running.get(service.id) ?? [];
    add(service, product.exposure(settings, name, labels), tasks);
    const local = product.readsContainers ? tasks.filter((each) => each.nodeId === nodeId) : [];
    if (local.length > 0) add(service, product.exposure(settings, name, task.container.labels), local);
  }
  return [...routers].flatMap(([name, [first, ...others]]): readonly ProxyRoute[] => {
    if (
      first === undefined ||
      others.some((each) => JSON.stringify(each.router) !== JSON.stringify(first.router))
    )
      return [];
    const { router, service } = first;
    const { mistake, authServices, attempts } = definitions.resolve(router);
    if (mistake !== undefined) return [];
    const route = { ...ruleOf(router, settings), name, service, authServices, attempts };
    if (router.pool === undefined) return [route];
    return [{ ...route, backends: router.isByName ? [byName(service)] : (pools.get(router.pool) ?? []) }];
  });
}

/** Returns a function that lists the backends of a service: its virtual IP, or the addresses of `tasks`. */
function backendFinder(
  { product, networkIds, random }: Poller,
  { network: networks = [] }: RecordTables,
): (service: Service, exposure: Exposure, tasks: readonly Task[]) => readonly Omit<ProxyBackend, 'port'>[] {
  const names = new Map(networks.map(({ id, spec }) => [id, spec.name]));
  const proxyNetworks = networks
    .filter(({ id, spec }) => networkIds.includes(id) && !spec.ingress)
    .map(({ spec }) => spec.name);
  return ({ spec, endpoint }, exposure, tasks) => {
    const targets = exposure.usesVirtualIp
      ? [endpoint?.virtualIps ?? []]
      : tasks.map((task) =>
          task.networks.map(({ networkId, addresses: [addr = ''] }) => ({ networkId, addr })),
        );
    return targets.flatMap((attachments) => {
      const addresses = new Map(
        attachments
          .filter(({ addr }) => addr !== '')
          .map(({ networkId, addr }) => [names.get(networkId) ?? '', addr.replace(/\/.*/, '')]),
      );
      const candidates = candidateNetworks(product, exposure, [...addresses.keys()], proxyNetworks);
      const chosen =
        product.defaultNetwork === 'random' && candidates.length > 1
          ? [firstOfGoMap(candidates, random)]
          : candidates;
      return chosen.map((name = '') => ({
        service: spec.name,
        to: addresses.get(name) ?? '',
        isTask: !exposure.usesVirtualIp,
        isReachable: proxyNetworks.includes(name),
      }));
    });
  };
}

/**
 * The first key of an iteration over a Go map. Go starts at a random one of the eight slots of a small map,
 * and wraps around from an empty slot, so the first entry is the most likely.
 */
function firstOfGoMap(keys: readonly string[], random: Poller['random']): string | undefined {
  return keys[random(Math.max(8, keys.length))] ?? keys[0];
}

function append<T>(lists: Map<string, T[]>, key: string, item: T): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [item]);
  else list.push(item);
}

/** A backend that is addressed by service name. Between containers, port 80 reaches a program wherever it listens. */
export function byName(service: string): ProxyBackend {
  return { service, to: service, port: 80, isTask: false, isReachable: true };
}

/** A router's rule. It includes entry points that redirect to the router's, as clients follow redirects. */
export function ruleOf({ matches, priority, entryPoints }: Router, settings: ProxySettings): RouteRule {
  const redirecting = settings.entryPoints.filter(({ redirectsTo }) =>
    entryPoints.some(({ name, port }) => redirectsTo === name || redirectsTo === `:${port}`),
  );
  return { matches, priority, ports: [...entryPoints, ...redirecting].map(({ port }) => port) };
}

/**
 * The rule of a fixed route. A route without `order` outranks all others, including routes from labels. Among
 * such routes, a named host outranks `anyHost`, and then the longer path wins.
 */
export function fixedRule(route: Omit<FixedRoute, 'service'>): RouteRule {
  const { address, order, port, isExact, pattern, isCaseless, redirectsTo } = route;
  const { host, path } = address;
  return {
    matches: [
      { host, path, isPrefix: !isExact, ...(pattern && { pattern }), ...(isCaseless && { isCaseless }) },
    ],
    priority: order === undefined ? (host === anyHost ? 1 : 2) * 2 ** 32 + path.length : -order,
    ...(port !== undefined && { ports: [port] }),
    ...(redirectsTo !== undefined && { redirectsTo }),
  };
}

export function fixedRoute(route: FixedRoute, proxy: string): ProxyRoute {
  const { address, service, status, connectTimeout } = route;
  return {
    ...fixedRule(route),
    name: `${address.host}${address.path}`,
    service,
    ...(service !== proxy && status === undefined && { backends: [byName(service)] }),
    ...(status !== undefined && { status }),
    ...(connectTimeout !== undefined && { connectTimeout }),
  };
}

/**
 * Finds the route for a request, following at most one redirect to another port, as a client would.
 * @param port in the proxy's container; undefined if it is not known
 */
export function findRoute<R extends RouteRule>(
  routes: readonly R[],
  host: string,
  path: string,
  port: number | undefined,
): R | undefined {
  const first = bestRoute(routes, host, path, port);
  return first?.redirectsTo === undefined
    ? first
    : (bestRoute(routes, host, path, first.redirectsTo) ?? first);
}

/** The matching route with the highest priority, and the first such route on a tie. */
export function bestRoute<R extends RouteRule>(
  routes: readonly R[],
  host: string,
  path: string,
  port: number | undefined,
): R | undefined {
  let best: R | undefined;
  for (const route of routes) {
    if (best !== undefined && best.priority >= route.priority) continue;
    if (
      route.matches.some((match) => fits(match, host, path)) &&
      (port === undefined || (route.ports?.includes(port) ?? true))
    )
      best = route;
  }
  return best;
}

/** Whether a request matches. @param path may include a query string */
export function fits(match: Match, host: string, path: string): boolean {
  return fitsHost(match.host, host) && fitsPath(match, path);
}

export function fitsHost(pattern: string, host: string): boolean {
  return pattern === host || (pattern[0] === anyHost && host.endsWith(pattern.slice(1)));
}

export type PathMatch = Omit<Match, 'host'>;

export function fitsPath({ path: wanted, isPrefix, pattern, isCaseless }: PathMatch, path: string): boolean {
  const [plain = ''] = path.split('?');
  const [actual, expected] = isCaseless ? [plain.toLowerCase(), wanted.toLowerCase()] : [plain, wanted];
  if (isPrefix ? !actual.startsWith(expected) : actual !== expected) return false;
  return pattern === undefined || new RegExp(pattern, isCaseless ? 'i' : '').test(plain);
}
