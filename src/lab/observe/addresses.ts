// Lists the web addresses ("sites") that the reverse proxies in a swarm are configured to serve, and the
// services behind them. Only a request shows whether a proxy really serves an address. A route is "wanted"
// if the configuration or a service's labels ask for it, whether or not the proxy provides it.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { isInOtherSwarm } from '../../simulation/cluster/swarm-under-test.ts';
import { behaviourOf } from '../../simulation/model/images/image-behaviour.ts';
import { hostsOfNeed, type Need } from '../../simulation/model/images/needs.ts';
import { anyHost, formatWebAddress, type WebAddress } from '../../simulation/model/networking/web-address.ts';
import { type Product, products } from '../../simulation/model/proxy/products.ts';
import type { Resolution } from '../../simulation/model/proxy/references.ts';
import { findRoute, fixedRoute, type RouteRule, ruleOf } from '../../simulation/model/proxy/table.ts';
import type { EntryPoint, ProxyInput, ProxySettings, Router } from '../../simulation/model/proxy/types.ts';
import { isAccepted, wantedDefinitions, wantedExposure } from '../../simulation/model/proxy/wanted.ts';
import type { PortConfig, ServiceSpec } from '../../simulation/model/spec.ts';
import { groupsOf } from '../base/groups.ts';
import { listOf } from '../base/wording.ts';
import { servicePrograms } from './programs.ts';
import { ContainerTracker, runningContainersOn } from './running.ts';

type Spec = Pick<ServiceSpec, 'name' | 'labels' | 'task' | 'endpoint'>;

/** An address, the proxy that publishes its port (`entry`), and the service that should answer. */
export interface Site {
  readonly address: WebAddress;
  readonly entry: string;
  readonly service: string;
  /** Other services that the proxy needs in order to pass a request on. */
  readonly helpers?: readonly string[];
  /** The helpers that the proxy calls. The other helpers only have to run, because it reads their labels. */
  readonly authServices?: readonly string[];
  /** Why the route cannot be followed, as a clause. A request that succeeds here may then fail in reality. */
  readonly unknown?: string;
}

export type RouteFacts = Pick<Site, 'helpers' | 'authServices' | 'unknown'>;

/**
 * Lists the helpers of a router, and says if a part of it (`unread`) or a proxy setting (`doubt`) is not
 * simulated. The `definers` are the services whose labels define something that the router needs.
 * @param service the service that has the router
 */
export function routeFacts(
  { definers, authServices, unread }: Resolution,
  { doubt }: ProxySettings,
  service: string,
): RouteFacts {
  const helpers = [...new Set([...authServices, ...definers])].filter((name) => name !== service);
  const unknown = unread === undefined ? doubt : `${unread} is not simulated`;
  return { ...(helpers.length > 0 && { helpers, authServices }), ...(unknown !== undefined && { unknown }) };
}

export function proxyInputOf({ task: { container } }: Spec, settings?: readonly string[]): ProxyInput {
  return { argv: [...container.command, ...container.args], env: container.env, settings };
}

export function tcpPortsOf({
  endpoint,
}: {
  readonly endpoint?: { readonly ports: readonly PortConfig[] };
}): readonly PortConfig[] {
  return (
    endpoint?.ports.filter(({ protocol, publishedPort }) => protocol === 'tcp' && publishedPort > 0) ?? []
  );
}

export function shareNetwork(one: Spec, other: Spec): boolean {
  return one.task.networks.some(({ target }) => other.task.networks.some((each) => each.target === target));
}

/** A router's addresses on the entry point that a client would use. Empty if the proxy publishes none. */
export function addressesOfRouter({ matches, entryPoints }: Router, proxy: Spec): readonly WebAddress[] {
  const rank = ({ isTls, port }: EntryPoint): number =>
    isTls ? 2 + Number(port === 443) : Number(port === 80);
  const [entry] = entryPoints
    .filter(({ redirectsTo }) => redirectsTo === undefined)
    .sort((one, other) => rank(other) - rank(one))
    .flatMap(({ isTls, port }) =>
      tcpPortsOf(proxy).flatMap((each) =>
        each.targetPort === port ? { isTls, port: each.publishedPort } : [],
      ),
    );
  return entry === undefined ? [] : matches.map(({ host, path }) => ({ ...entry, host, path }));
}

/** Keeps one site per proxy, host, path and service. Prefers HTTPS, because HTTP then usually redirects. */
export function distinctSites<S extends Site>(sites: readonly S[]): readonly S[] {
  return groupsOf(sites, ({ address: { host, path }, entry, service }) => [entry, host, path, service]).map(
    (alike) => alike.find(({ address }) => address.isTls) ?? alike[0],
  );
}

interface WantedRoute extends RouteRule {
  readonly proxy: Spec;
  readonly sites: readonly Site[];
  readonly facts: RouteFacts;
  readonly service: string;
  /** Set if the proxy rejects the service's labels. */
  readonly isRejected?: boolean;
}

const unknownSettings = 'some settings on the way are not known';

const cache = new WeakMap<object, { readonly programs: object; readonly routes: readonly WantedRoute[] }>();

function wantedRoutes(swarm: Swarm): readonly WantedRoute[] {
  const programs = servicePrograms(swarm.world);
  if (programs.size === 0) return [];
  const services = swarm.state()?.list('service');
  const cached = services && cache.get(services);
  if (cached?.programs === programs) return cached.routes;
  const specs = services?.map(({ spec }) => spec) ?? specsOfContainers(swarm);
  const proxies = specs.filter(({ name }) => programs.get(name)?.proxy !== undefined);
  const all = proxies.flatMap((proxy): readonly WantedRoute[] => {
    const { product: name, routes: fixed = [], settings } = programs.get(proxy.name)?.proxy ?? {};
    const entry = proxy.name;
    const fixedRoutes = fixed.map((each) => {
      const { address, service, isHidden, isUnknown } = each;
      const facts = isUnknown ? { unknown: unknownSettings } : {};
      const sites = isHidden ? [] : [{ address, service, entry, ...facts }];
      return { ...fixedRoute(each, entry), proxy, facts, sites };
    });
    if (name === undefined) return fixedRoutes;
    // A service's labels apply to the proxies that share a network with it, or to all proxies if none does.
    const candidates = specs.filter(
      (spec) => shareNetwork(spec, proxy) || !proxies.some((each) => shareNetwork(spec, each)),
    );
    const product = products[name];
    return [
      ...fixedRoutes,
      ...labelledRoutes(product, product.settings(proxyInputOf(proxy, settings)), proxy, candidates, specs),
    ];
  });
  // Drop a rejected route if the service has an accepted one: its labels may be meant for another proxy.
  const accepted = new Set(all.flatMap(({ service, isRejected }) => (isRejected ? [] : service)));
  const routes = all
    .filter(({ service, isRejected }) => !(isRejected && accepted.has(service)))
    .map((route) => withPresumed(route, programs.get(route.proxy.name)?.proxy?.presumed));
  if (services !== undefined) cache.set(services, { programs, routes });
  return routes;
}

/** Marks a route as `unknown` if it has a `presumed` address: one whose route is only a guess. */
function withPresumed(route: WantedRoute, presumed: readonly WebAddress[] = []): WantedRoute {
  const texts = presumed.map(formatWebAddress);
  if (!route.sites.some(({ address }) => texts.includes(formatWebAddress(address)))) return route;
  const facts = { unknown: unknownSettings, ...route.facts };
  return { ...route, facts, sites: route.sites.map((site) => ({ ...site, ...facts })) };
}

function labelledRoutes(
  product: Product,
  settings: ProxySettings,
  proxy: Spec,
  candidates: readonly Spec[],
  all: readonly Spec[],
): readonly WantedRoute[] {
  const definitions = wantedDefinitions(product, settings, all, proxy);
  return candidates.flatMap((spec) => {
    const exposure = wantedExposure(product, settings, spec);
    if (exposure === undefined) return [];
    return exposure.routers.map((router) => {
      const service = router.pool === undefined ? proxy.name : spec.name;
      const facts = routeFacts(definitions.resolve(router), settings, service);
      const sites = addressesOfRouter(router, proxy).map((address) => ({
        address,
        entry: proxy.name,
        service,
        ...facts,
      }));
      return { ...ruleOf(router, settings), proxy, service, sites, facts, isRejected: !isAccepted(exposure) };
    });
  });
}

/** Recovers the specs from the running containers, because a site still responds when no manager runs. */
function specsOfContainers({ machines, world }: Swarm): readonly Spec[] {
  const tasks = machines
    .filter(({ name }) => !isInOtherSwarm(world, name))
    .flatMap(({ name }) => runningContainersOn(world, name).map(({ task }) => task));
  return groupsOf(tasks, ({ serviceId }) => serviceId).map(([{ serviceAnnotations, spec, endpoint }]) => ({
    ...serviceAnnotations,
    task: spec,
    ...(endpoint && { endpoint: endpoint.spec }),
  }));
}

/** @param service default: all */
export function sitesOf(swarm: Swarm, service?: string): readonly Site[] {
  return distinctSites(
    wantedRoutes(swarm).flatMap((each) => (each.service === (service ?? each.service) ? each.sites : [])),
  );
}

/**
 * Finds the site for an address. Undefined if no proxy has a route for the host. If only the path or port has
 * no route, the site's service is the proxy itself.
 */
export function siteAt(swarm: Swarm, address: WebAddress): Site | undefined {
  const { host, path, port } = address;
  const all = wantedRoutes(swarm);
  for (const proxy of new Set(all.map((each) => each.proxy))) {
    const target = tcpPortsOf(proxy).find(({ publishedPort }) => publishedPort === port)?.targetPort;
    const route =
      target &&
      findRoute(
        all.filter((each) => each.proxy === proxy),
        host,
        path,
        target,
      );
    if (route) return { address, entry: proxy.name, service: route.service, ...route.facts };
  }
  const entry = all.find(({ matches }) => matches.some((each) => each.host === host))?.proxy.name;
  return entry === undefined ? undefined : { address, entry, service: entry };
}

/** Whether a route names the host. Catch-all routes do not count, or every name would resolve. */
export function isSiteHost(swarm: Swarm, host: string): boolean {
  const names = (pattern: string): boolean =>
    pattern === host || (pattern.startsWith(`${anyHost}.`) && host.endsWith(pattern.slice(1)));
  return wantedRoutes(swarm).some(({ matches }) => matches.some((each) => names(each.host)));
}

export function unknownAddressText(swarm: Swarm, text: string): string {
  const all = sitesOf(swarm).map(({ address }) => formatWebAddress(address));
  const remedy =
    all.length === 0
      ? 'add it under addresses: in swarmlab.yml, or in a script name the proxy with `lab program SERVICE --proxy traefik-3`'
      : `the addresses are ${listOf(all, 10)}`;
  return `no proxy has a route for ${text}; ${remedy}`;
}

/** Returns these services and all their direct and indirect dependencies. */
export function withNeeds(swarm: Swarm, services: readonly string[]): readonly string[] {
  const found = new Set(services);
  for (const service of found) {
    const needs = needsOf(swarm, service).filter(({ atLeast }) => atLeast !== 0);
    for (const { name } of needs.flatMap(hostsOfNeed))
      for (const needed of servicesNamed(swarm, name)) found.add(needed);
  }
  return [...found];
}

/** The dependencies of a service: from its program in a project, or else from its image. */
function needsOf(swarm: Swarm, service: string): readonly Need[] {
  const programNeeds = servicePrograms(swarm.world).get(service)?.needs;
  if (programNeeds !== undefined) return programNeeds.services;
  const image = swarm.state()?.findByName('service', service)?.spec.task.container.image;
  return swarm.machines.flatMap(({ name }) => {
    const config = swarm.world.configOf(name);
    if (config.role !== 'node' || image === undefined) return [];
    return behaviourOf(config.images, name, image).needs?.services ?? [];
  });
}

/** The service with this name, or else those that have it as an alias, as the services of a stack do. */
function servicesNamed(swarm: Swarm, host: string): readonly string[] {
  const state = swarm.state();
  const name = host.replace(/^tasks\./, '');
  if (state === undefined || state.findByName('service', name) !== undefined) return [name];
  const aliased = state
    .list('service')
    .filter(({ spec }) => spec.task.networks.some(({ aliases }) => aliases.includes(name)));
  return aliased.length === 0 ? [name] : aliased.map(({ spec }) => spec.name);
}

/** Whether each container of a proxy has polled the swarm since a time. True for any other service. */
export function hasPolledSince(swarm: Swarm, service: string, time: number): boolean {
  return ContainerTracker.of(swarm)
    .list(service)
    .every(
      ({ container: { behaviour, proxy } }) =>
        behaviour.proxy?.product === undefined || (proxy?.polledAt ?? -1) > time,
    );
}
