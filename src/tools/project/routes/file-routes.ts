// The addresses and needs of a proxy that takes its routes from files.

import { groupsOf } from '../../../lab/base/groups.ts';
import { type Site, shareNetwork, tcpPortsOf } from '../../../lab/observe/addresses.ts';
import { anyHost } from '../../../simulation/model/networking/web-address.ts';
import { serviceAtHost } from '../../../simulation/model/proxy/references.ts';
import { formatOf, isGateway, mayHaveRoutes } from '../proxy-files/formats.ts';
import { type FileRoute, unreadFile } from '../proxy-files/types.ts';
import { stackOf } from '../services/dependencies.ts';
import { isLongRunning, type StackService } from '../services/services.ts';
import type { ServiceNeed } from './needs.ts';

export interface FileRouting {
  readonly sites: readonly Site[];
  /** For the requests that name none of its sites, such as those from another proxy. */
  readonly needs: readonly ServiceNeed[];
  /** As `lab program --resolves-once` takes them. */
  readonly resolvesOnce: readonly string[];
  /** Why it is not known where it sends such requests, as a clause. */
  readonly unknown: string | undefined;
}

interface Upstream extends FileRoute {
  readonly services: readonly StackService[];
  readonly unknown: string | undefined;
}

/** Undefined for any other service. */
export function fileRoutingOf(proxy: StackService, all: readonly StackService[]): FileRouting | undefined {
  const format = formatOf(proxy.image, proxy.profile);
  if (format === undefined || format === 'traefik' || !isLongRunning(proxy)) return undefined;
  const { mounts, configs, secrets } = proxy.spec.task.container;
  const mounted = [...mounts, ...configs, ...secrets].find(({ target }) => mayHaveRoutes(format, target));
  const files = proxy.proxyFiles ?? { ...(mounted && { unread: unreadFile(mounted.target) }) };
  const { routes = [], hosts = [] } = files;
  const unread = files.unread ?? (routes.length === 0 ? whyBuiltIn(proxy, all) : undefined);
  const upstreams = routes.map((route) => upstreamOf(route, proxy, all));
  const sites = upstreams.flatMap((upstream) => sitesOf(upstream, proxy, unread));
  const needed = sites.length === 0 ? upstreams : defaultUpstream(upstreams);
  const groups = [
    ...needed.map(({ services }) => services),
    ...hosts.map((host) => servicesAt(host, proxy, all)),
  ];
  const names = groups.map((group) => group.map(({ name }) => name)).filter((group) => group.length > 0);
  return {
    sites,
    needs: groupsOf(names, (group) => group).map(([services]) => ({
      kind: 'any',
      services,
      inferredFrom: 'settings',
    })),
    resolvesOnce: sites.length === 0 ? [] : [...new Set(upstreams.flatMap(staticNames))],
    unknown: unread ?? needed.map((each) => each.unknown ?? whyStale(each, sites)).find(Boolean),
  };
}

/** An image of one's own may have any settings. They matter if there is a service that it could call. */
function whyBuiltIn(
  { image, profile, spec }: StackService,
  all: readonly StackService[],
): string | undefined {
  const isBuilt = profile.isRebuilt || profile.stated.base !== undefined;
  const isOwn = isBuilt && (profile.kind === 'nginx' || profile.kind === 'caddy');
  const mayPass = isOwn || isGateway(image) || spec.task.container.args.includes('reverse-proxy');
  const hasNeighbour = all.some((other) => other.spec !== spec && shareNetwork(spec, other.spec));
  return mayPass && hasNeighbour ? 'its routes are in no file of the project' : undefined;
}

/** Only the requests to sites are simulated with the addresses from its start. */
function whyStale(upstream: Upstream, sites: readonly Site[]): string | undefined {
  const names = sites.length === 0 ? staticNames(upstream) : [];
  const service = upstream.services.find((each) => keepsTaskAddresses(names, each));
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

function staticNames({ resolvesOnce, hosts, services }: Upstream): readonly string[] {
  const prefix = hosts.some((host) => host.startsWith('tasks.')) ? 'tasks.' : '';
  return resolvesOnce ? services.map(({ fullName }) => prefix + fullName) : [];
}

/** The service that a host name stands for, if there is one. Those of the proxy's own stack come first. */
function servicesAt(
  host: string,
  proxy: StackService,
  all: readonly StackService[],
): readonly StackService[] {
  const others = all.filter((other) => other !== proxy).map(({ spec }) => spec);
  const own = others.filter((spec) => stackOf(spec) === stackOf(proxy.spec));
  const near = [...own, ...others].filter((spec) => shareNetwork(spec, proxy.spec));
  const found = serviceAtHost(host, [...near, ...own]);
  return all.filter(({ spec }) => spec === found);
}

function upstreamOf(route: FileRoute, proxy: StackService, all: readonly StackService[]): Upstream {
  const hosts = route.hosts.filter((host) => host !== 'localhost');
  const foreign = hosts.find((host) => servicesAt(host, proxy, all).length === 0);
  if (foreign !== undefined)
    return { ...route, services: [], unknown: `${foreign} is no service on its networks` };
  return { ...route, services: hosts.flatMap((host) => servicesAt(host, proxy, all)), unknown: undefined };
}

/** That of the root for any host, or else for the first. A site that the proxy serves itself has its needs, so it goes before. */
function defaultUpstream(upstreams: readonly Upstream[]): readonly Upstream[] {
  const roots = upstreams.filter(({ address }) => address.path === '/');
  const forAnyHost = roots.filter(({ address }) => address.host === anyHost);
  return [...forAnyHost, ...roots.filter(({ hosts }) => hosts.length === 0), ...roots].slice(0, 1);
}

function sitesOf(upstream: Upstream, proxy: StackService, unread: string | undefined): readonly Site[] {
  const [first = proxy, second] = upstream.services;
  const unknown =
    unread ?? upstream.unknown ?? (second && 'its choice among several services is not simulated');
  return tcpPortsOf(proxy.spec)
    .filter(({ targetPort }) => targetPort === upstream.address.port)
    .map(({ publishedPort: port }) => ({
      address: { ...upstream.address, port },
      entry: proxy.name,
      service: second === undefined ? first.name : proxy.name,
      ...(unknown !== undefined && { unknown }),
    }));
}
