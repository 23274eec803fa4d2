// Maps the routes in the configuration files of a proxy (see ../proxy-files) to the services of the project.
// The result has the routes for the simulated proxy, the sites (the addresses that a report lists), and the
// needs (the services that the proxy depends on). Traefik is handled by proxies.ts instead.

import { groupsOf } from '../../../lab/base/groups.ts';
import { type Site, shareNetwork, tcpPortsOf } from '../../../lab/observe/addresses.ts';
import { stackOf } from '../../../simulation/model/images/service-profile.ts';
import { anyHost } from '../../../simulation/model/networking/web-address.ts';
import { serviceAtHost } from '../../../simulation/model/proxy/references.ts';
import { bestRoute, fixedRule } from '../../../simulation/model/proxy/table.ts';
import type { FixedRoute, ServerName } from '../../../simulation/model/proxy/types.ts';
import { formatOf, isGateway, mayHaveRoutes } from '../proxy-files/formats.ts';
import { samplePaths } from '../proxy-files/patterns.ts';
import { type FileRoute, unreadFile } from '../proxy-files/types.ts';
import { isLongRunning, type StackService } from '../services/services.ts';
import type { ServiceNeed } from './needs.ts';

export interface FileRouting {
  /** nginx or Caddy. Undefined for a proxy that is not simulated. */
  readonly server: ServerName | undefined;
  /** The routes for the simulated proxy. They refer to services by `StackService.name`. */
  readonly routes: readonly FixedRoute[];
  readonly sites: readonly Site[];
  /** The proxy's dependencies for requests that are not for one of its sites, such as from another proxy. */
  readonly needs: readonly ServiceNeed[];
  /** The DNS names of services that the proxy looks up only at startup (`lab program --resolves-once`). */
  readonly resolvesOnce: readonly string[];
  /** Why it is unknown where requests go that are not for one of its sites, as a clause for the report. */
  readonly unknown: string | undefined;
}

/** A route of a file, with the services behind its backend `hosts`. Clients ask for `address.host`. */
interface Upstream extends FileRoute {
  /** The position among the proxy's routes, from 1. The lowest that matches applies. */
  readonly order: number;
  readonly services: readonly StackService[];
  /** Why the route's hosts are not known, as a clause. */
  readonly unknown: string | undefined;
}

/** Returns undefined unless the service is a long-running proxy that takes its routes from files. */
export function fileRoutingOf(proxy: StackService, all: readonly StackService[]): FileRouting | undefined {
  const format = formatOf(proxy.image, proxy.profile);
  if (format === undefined || format === 'traefik' || !isLongRunning(proxy)) return undefined;
  const { mounts, configs, secrets } = proxy.spec.task.container;
  const mounted = [...mounts, ...configs, ...secrets].find(({ target }) => mayHaveRoutes(format, target));
  const files = proxy.proxyFiles ?? { ...(mounted && { unread: unreadFile(mounted.target) }) };
  const { routes = [], hosts = [], staticHosts = [] } = files;
  // nginx exits if a name does not resolve. Skip names with a dot, which may be hosts outside the swarm.
  const unresolvedHost = staticHosts.find(
    (host) => !/\.|^localhost$/.test(host) && servicesAt(host, proxy, all).length === 0,
  );
  // A reason that makes all routes uncertain. A route's `doubt` is such a reason for that route alone.
  const unread =
    files.unread ??
    (unresolvedHost &&
      `${notAServiceText(unresolvedHost)}, and nginx exits at a name that does not resolve`) ??
    (routes.length === 0 ? whyRoutesMayBeMissing(proxy, all) : undefined);
  const upstreams = routes.map((route, index) => upstreamOf(route, index + 1, proxy, all));
  // With a `refusal`, the proxy certainly exits at an error in its files, so `unread` does not apply.
  const { published, sites } = publishedRoutes(upstreams, proxy, files.refusal ? undefined : unread);
  const neededUpstreams = sites.length === 0 ? upstreams : defaultUpstream(upstreams);
  // Each group is one dependency: any of its services can answer.
  const groups = [
    ...neededUpstreams.map(({ services }) => services),
    ...hosts.map((host) => servicesAt(host, proxy, all)),
  ];
  const names = groups.map((group) => group.map(({ name }) => name)).filter((group) => group.length > 0);
  const resolvesOnce = staticHosts.flatMap((host) =>
    servicesAt(host, proxy, all).map(
      ({ fullName }) => (host.startsWith('tasks.') ? 'tasks.' : '') + fullName,
    ),
  );
  const hasNoPublishedSite = routes.length > 0 && tcpPortsOf(proxy.spec).length > 0 && sites.length === 0;
  return {
    server: format === 'other' ? undefined : format,
    routes: sites.length === 0 ? [] : published,
    sites,
    needs: groupsOf(names, (group) => group).map(([services]) => ({
      kind: 'any',
      services,
      inferredFrom: 'settings',
    })),
    resolvesOnce: sites.length === 0 ? [] : [...new Set(resolvesOnce)],
    unknown: files.refusal
      ? undefined
      : (unread ??
        (hasNoPublishedSite ? 'its settings have no site on a published port' : undefined) ??
        neededUpstreams
          .map(
            (each) =>
              each.unknown ??
              whyNotPlainCall(each) ??
              (sites.length === 0 ? whyStale(each, resolvesOnce) : undefined),
          )
          .find(Boolean)),
  };
}

function notAServiceText(host: string): string {
  return `${host} is no service on its networks`;
}

/**
 * A request that is not for a site is simulated as a plain call to the proxy's dependencies. Returns why that
 * may be wrong for this route: it has a doubt, or answers with a fixed status instead of calling its hosts.
 */
function whyNotPlainCall({ hosts, doubt, status }: Upstream): string | undefined {
  if (hosts.length === 0) return status === undefined ? doubt : undefined;
  return doubt ?? (status === undefined ? undefined : `it answers with status ${status}`);
}

/**
 * Returns a reason if the proxy may have routes that no file shows, as a custom image may. Such routes matter
 * only if the proxy shares a network with a service that it could call.
 */
function whyRoutesMayBeMissing(
  { image, profile, spec }: StackService,
  all: readonly StackService[],
): string | undefined {
  const isBuilt = profile.isRebuilt || profile.stated.base !== undefined;
  const isCustomServer = isBuilt && (profile.kind === 'nginx' || profile.kind === 'caddy');
  const mayForward = isCustomServer || isGateway(image) || spec.task.container.args.includes('reverse-proxy');
  const hasNeighbour = all.some((other) => other.spec !== spec && shareNetwork(spec, other.spec));
  return mayForward && hasNeighbour ? 'its routes are in no file of the project' : undefined;
}

/** Returns a reason if the proxy keeps the task IPs from its startup, which is simulated only for sites. */
function whyStale({ services }: Upstream, resolvesOnce: readonly string[]): string | undefined {
  const service = services.find((each) => keepsTaskAddresses(resolvesOnce, each));
  return service && `it keeps the addresses that the tasks of ${service.name} have at its start`;
}

export function keepsTaskAddresses(
  resolvesOnce: readonly string[],
  { fullName, spec }: StackService,
): boolean {
  return (
    resolvesOnce.includes(`tasks.${fullName}`) ||
    (resolvesOnce.includes(fullName) && spec.endpoint?.mode === 'dnsrr')
  );
}

/** The service that a host name resolves to, as a list of at most one. The proxy's own stack is preferred. */
function servicesAt(
  host: string,
  proxy: StackService,
  all: readonly StackService[],
): readonly StackService[] {
  const otherSpecs = all.filter((other) => other !== proxy).map(({ spec }) => spec);
  const sameStack = otherSpecs.filter((spec) => stackOf(spec) === stackOf(proxy.spec));
  const reachable = [...sameStack, ...otherSpecs].filter((spec) => shareNetwork(spec, proxy.spec));
  const resolved = serviceAtHost(host, [...reachable, ...sameStack]);
  return all.filter(({ spec }) => spec === resolved);
}

function upstreamOf(
  route: FileRoute,
  order: number,
  proxy: StackService,
  all: readonly StackService[],
): Upstream {
  const hosts = route.hosts.filter((host) => host !== 'localhost');
  const foreign = hosts.find((host) => servicesAt(host, proxy, all).length === 0);
  const services = foreign === undefined ? hosts.flatMap((host) => servicesAt(host, proxy, all)) : [];
  // A route to localhost needs a second server in the container, which only a custom image can have.
  const { isRebuilt, stated } = proxy.profile;
  const callsItself = hosts.length < route.hosts.length && !isRebuilt && stated.base === undefined;
  const unknown = foreign
    ? notAServiceText(foreign)
    : callsItself
      ? 'it passes requests to its own container'
      : undefined;
  return { ...route, order, services, unknown };
}

/**
 * Picks the route from which the proxy's own dependencies are taken, among the routes for `/`: the one for
 * any host, else one that the proxy serves itself, else the first. A site that the proxy serves itself
 * inherits these dependencies, so it must not get the backend of another site.
 */
function defaultUpstream(upstreams: readonly Upstream[]): readonly Upstream[] {
  const roots = upstreams.filter(
    ({ address, pattern, isHidden, hosts, status }) =>
      address.path === '/' &&
      pattern === undefined &&
      !isHidden &&
      (hosts.length > 0 || status === undefined),
  );
  const forAnyHost = roots.filter(({ address }) => address.host === anyHost);
  return [...forAnyHost, ...roots.filter(({ hosts }) => hosts.length === 0), ...roots].slice(0, 1);
}

/** The routes on the proxy's published ports, and the sites that a report lists for them. */
function publishedRoutes(
  upstreams: readonly Upstream[],
  proxy: StackService,
  unread: string | undefined,
): { readonly published: readonly FixedRoute[]; readonly sites: readonly Site[] } {
  const ports = tcpPortsOf(proxy.spec);
  const rules = upstreams.map((each) => ({
    ...fixedRule({ ...each, port: each.address.port }),
    upstream: each,
  }));
  const published: FixedRoute[] = [];
  const sites: Site[] = [];
  for (const upstream of upstreams) {
    const {
      services,
      unknown: whyHostsUnknown,
      doubt,
      hosts,
      address: listen,
      redirectsTo,
      isHidden,
      ...route
    } = upstream;
    const port = ports.find(({ targetPort }) => targetPort === listen.port)?.publishedPort;
    if (port === undefined) continue;
    const [first = proxy, second] = services;
    const service = second === undefined ? first.name : proxy.name;
    const redirectsToPublishedPort =
      redirectsTo !== listen.port && ports.some(({ targetPort }) => targetPort === redirectsTo);
    const unknown = [
      unread,
      whyHostsUnknown,
      doubt,
      second && 'its choice among several services is not simulated',
      redirectsTo !== undefined && 'it redirects the request',
    ].find(Boolean);
    const isChosenFor = (path: string): boolean =>
      bestRoute(rules, listen.host, path, listen.port)?.upstream === upstream;
    const candidates =
      route.pattern === undefined ? [listen.path, `${listen.path}*`] : samplePaths(route.pattern);
    const path = isHidden || !isWorthListing(upstream, upstreams) ? undefined : candidates.find(isChosenFor);
    const address = { ...listen, port };
    // A pattern or a shadowed prefix is listed under a sample path, so the route's own address is hidden.
    const isListed = path === listen.path;
    const common = { ...route, service, port: listen.port, ...(unknown && { isUnknown: true as const }) };
    published.push({
      ...common,
      address,
      ...(redirectsToPublishedPort && { redirectsTo }),
      ...(!isListed && { isHidden: true }),
    });
    if (path === undefined) continue;
    sites.push({ address: { ...address, path }, entry: proxy.name, service, ...(unknown && { unknown }) });
  }
  // Add a catch-all route for each port. It is marked unknown, so that its response proves nothing.
  const catchAlls = ports.map(({ publishedPort, targetPort }): FixedRoute => {
    const address = { host: anyHost, path: '/', port: publishedPort, isTls: false };
    const order = upstreams.length + 1;
    return { address, service: proxy.name, order, port: targetPort, isHidden: true, isUnknown: true };
  });
  const rootFirst = groupsOf(sites, ({ address }) => address.host).flatMap((ofHost) =>
    ofHost.toSorted((a, b) => a.address.path.length - b.address.path.length),
  );
  return { published: [...published, ...catchAlls], sites: rootFirst };
}

/**
 * Whether a report lists the route as a site. A route with upstream hosts is listed, unless it is a pattern
 * and a plain route or an earlier pattern of its host and port has the same upstreams. A route without
 * upstream hosts is never listed if it has a fixed status or a pattern. Otherwise it is listed:
 * - as the prefix `/`, if its host has a backend or a name, or if it has a doubt and no other site exists;
 * - as any other path, if it has a doubt.
 */
function isWorthListing(upstream: Upstream, all: readonly Upstream[]): boolean {
  const { address, hosts, status, pattern, isExact, doubt, order } = upstream;
  const siblings = all.filter(
    (each) => each.address.host === address.host && each.address.port === address.port,
  );
  if (hosts.length > 0) {
    const isCovered = (each: Upstream): boolean =>
      each.hosts.join() === hosts.join() && (each.pattern === undefined || each.order < order);
    return pattern === undefined || !siblings.some(isCovered);
  }
  if (address.path !== '/' || pattern !== undefined || isExact)
    return doubt !== undefined && status === undefined && pattern === undefined;
  const hasBackend = siblings.some((each) => each.hosts.length > 0);
  return (
    status === undefined &&
    (hasBackend || address.host !== anyHost || (doubt !== undefined && siblings.length === all.length))
  );
}
