// Adds `routing` to each service of a project: how requests reach the service, and which other services it
// needs to answer them. A site is an address, with the service that publishes its port (the entry) and the
// service that answers. Sites come from `addresses:` in swarmlab.yml, which takes precedence, from labels
// (proxies.ts), and from the configuration files of proxies (file-routes.ts).

import { groupsOf } from '../../../lab/base/groups.ts';
import { webAddress } from '../../../lab/base/validate.ts';
import { distinctSites, type Site, tcpPortsOf } from '../../../lab/observe/addresses.ts';
import type { ProgramScript } from '../../../lab/setup/program.ts';
import { routeText } from '../../../lab/setup/routes.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { anyHost, formatWebAddress } from '../../../simulation/model/networking/web-address.ts';
import { findRoute, fixedRule } from '../../../simulation/model/proxy/table.ts';
import type { FixedRoute, ProductName, ServerName } from '../../../simulation/model/proxy/types.ts';
import type { Assumption } from '../assumptions.ts';
import { list, type Message, msg } from '../catalogue/message.ts';
import { UnfitSetting } from '../load/settings.ts';
import type { OpenProject } from '../project.ts';
import { serviceCalled } from '../services/names.ts';
import { isLongRunning, type StackService, servicesOf } from '../services/services.ts';
import { addressesOf } from './addresses.ts';
import { fileRoutingOf } from './file-routes.ts';
import { needArgument, needsOf, needText, type ServiceNeed } from './needs.ts';
import { linkOf, looksLikeProxy, type ProjectProxy, type ProxyLink, proxiesOf } from './proxies.ts';
import { serviceInSettings } from './setting-names.ts';

export interface Routing {
  readonly needs: readonly ServiceNeed[];
  /** The proxy that the service's labels or variables put it behind. */
  readonly link: ProxyLink | undefined;
  /** The kind of proxy, if the service is a simulated proxy that routes by labels, such as Traefik. */
  readonly product: ProductName | undefined;
  /** The kind of proxy, if the service is nginx or Caddy, which route by configuration files. */
  readonly server: ServerName | undefined;
  /** The routes from the service's configuration files. They refer to services by `StackService.name`. */
  readonly routes: readonly FixedRoute[];
  /** The sites whose entry is this service. */
  readonly sites: readonly ProjectSite[];
  /** The Engine API version that a proxy insists on, or `none` if it has no access to the API. */
  readonly api: string | undefined;
  /** The DNS names that a proxy looks up only at startup. */
  readonly resolvesOnce: readonly string[];
  /** The service through which a proxy reaches the Engine API, in place of the local socket. */
  readonly socketProxy: string | undefined;
  /** A folder that a proxy mounts, and that was not read. A settings file in it would override the flags. */
  readonly unreadFolder: string | undefined;
  /** Why it is unknown where the service sends requests that are not for one of its sites, as a clause. */
  readonly unknown: string | undefined;
}

/** A site that refers to services by `StackService.name`. */
interface ProjectSite extends Site {
  /** The simulated proxy must be given this route explicitly, as it cannot derive it from labels or files. */
  readonly isFixed: boolean;
  /**
   * The address is from `addresses:`, and a route in the proxy's files already leads it to the same service.
   */
  readonly isAlias?: true;
}

/** @throws UnfitSetting if `needs:` or `addresses:` does not fit the services */
export function routedServices(swarm: Swarm, { settings, stacks }: OpenProject): readonly StackService[] {
  const [all, state] = [servicesOf(swarm, settings, stacks), swarm.state()];
  if (state === undefined) return all;
  const proxies = proxiesOf(all);
  const files = new Map(all.map((service) => [service, fileRoutingOf(service, all)]));
  const needs = needsOf(all, (service) => files.get(service)?.needs ?? [], settings.needs);
  const links = new Map(
    all
      .filter((service) => isLongRunning(service) && !service.usesHostNetwork && !service.isAssumed)
      .map((service) => [service.name, linkOf(service, proxies, state, stacks)]),
  );
  const fromFiles = [...files.values()].flatMap((each) => each?.sites ?? []);
  const inferred = [...labelledSites(links, all), ...fromFiles.map((site) => ({ ...site, isFixed: false }))];
  const userSites = Object.entries(settings.addresses ?? {}).map(([text, name]) =>
    givenSite(text, name, all, inferred, (entry) => files.get(entry)?.routes ?? []),
  );
  // Whether an entry of `addresses:` gives a concrete host to this catch-all site.
  const hasUserHost = ({ address, service }: Site): boolean =>
    userSites.some(
      (each) =>
        each.service === service &&
        formatWebAddress({ ...each.address, host: anyHost }) === formatWebAddress(address),
    );
  // Whether the proxy calls the site's service by its DNS name, instead of finding its tasks through labels.
  const isByName = ({ entry, isFixed }: ProjectSite): boolean =>
    isFixed || fromFiles.some((each) => each.entry === entry);
  const remainingSites = distinctSites(inferred).filter((site) => !(isByName(site) && hasUserHost(site)));
  const sites = groupsOf([...userSites, ...remainingSites], ({ address }) => formatWebAddress(address));
  const withStatedNeeds = [...(settings.needs?.keys() ?? [])].map((name) => serviceCalled(name, all));
  return all.map((service) => {
    const proxy = proxies.find((each) => each.service === service);
    const entrySites = sites.flatMap(([site]) => (site.entry === service.name ? site : []));
    const unknown =
      files.get(service)?.unknown ?? (entrySites.length === 0 ? whyNoSites(service, proxy, all) : undefined);
    const routing = {
      needs: needs.get(service.name) ?? [],
      link: links.get(service.name),
      product: proxy?.unread === undefined ? proxy?.reads?.product : undefined,
      server: files.get(service)?.server,
      routes: files.get(service)?.routes ?? [],
      sites: entrySites,
      api: proxy?.api,
      socketProxy: proxy?.socketProxy,
      unreadFolder: proxy?.unreadFolder,
      resolvesOnce: (entrySites.length > 0 && files.get(service)?.resolvesOnce) || [],
      unknown: withStatedNeeds.includes(service) ? undefined : unknown,
    };
    return { ...service, routing };
  });
}

/** The sites that labels define. If several routers claim one address, the highest priority wins. */
function labelledSites(
  links: ReadonlyMap<string, ProxyLink | undefined>,
  all: readonly StackService[],
): readonly ProjectSite[] {
  const namesOf = (fullNames: readonly string[] = []) =>
    fullNames.flatMap((each) => serviceCalled(each, all)?.name ?? []);
  const sites = [...links].flatMap(
    ([name, link]) =>
      link?.addresses.map(({ isOwn, helpers, authServices, ...site }) => ({
        ...site,
        entry: link.proxy,
        service: isOwn ? link.proxy : name,
        ...(link.labels && { helpers: namesOf(helpers), authServices: namesOf(authServices) }),
        isFixed: link.labels === undefined,
        ...(link.byName !== undefined && { unknown: link.byName }),
      })) ?? [],
  );
  return groupsOf(sites, ({ address }) => formatWebAddress(address)).map((rivals) =>
    rivals.reduce((best, each) => (each.priority > best.priority ? each : best)),
  );
}

function whyNoSites(
  service: StackService,
  proxy: ProjectProxy | undefined,
  all: readonly StackService[],
): string | undefined {
  if (proxy !== undefined) return proxy.unread ?? 'no labels of the project give it a route';
  return looksLikeProxy(service, all) ? 'it is not one of the simulated proxies' : undefined;
}

/** The site for one entry of `addresses:`, which maps the URL `text` to the service `name`. */
function givenSite(
  text: string,
  name: string,
  all: readonly StackService[],
  inferred: readonly ProjectSite[],
  routesOf: (entry: StackService) => readonly FixedRoute[],
): ProjectSite {
  const [address, service] = [webAddress(text), serviceInSettings('addresses', name, all)];
  const entry = [service, ...all].find(({ spec }) =>
    tcpPortsOf(spec).some((each) => each.publishedPort === address.port),
  );
  if (entry === undefined)
    throw new UnfitSetting(
      text,
      `addresses: in swarmlab.yml has ${text}, but no service publishes port ${address.port}; add the proxy's stack, or write the published port after the host`,
    );
  const rules = routesOf(entry).map((route) => ({ ...fixedRule(route), route }));
  const port = tcpPortsOf(entry.spec).find((each) => each.publishedPort === address.port)?.targetPort;
  const { route } = findRoute(rules, address.host, address.path, port) ?? {};
  const site = { address, entry: entry.name, service: service.name };
  // The user's entry overrides a file's route, unless that route is known and leads to the same service.
  if (rules.length > 0)
    return route?.service === service.name && !route.isUnknown
      ? { ...site, isFixed: false, isAlias: true }
      : { ...site, isFixed: true };
  // If labels already route the address to this service, keep that simulated route.
  const labelled = inferred.find(
    ({ address: { host, port, path }, service: owner, isFixed }) =>
      !isFixed &&
      owner === service.name &&
      host === address.host &&
      port === address.port &&
      address.path.startsWith(path),
  );
  return { ...labelled, ...site, isFixed: labelled === undefined };
}

/** The `lab program` options that make the simulated service call its dependencies and route requests. */
export function routingScript(
  { name: entry, routing, proxyFiles }: StackService,
  all: readonly StackService[],
): ProgramScript {
  const { needs = [], product, server, routes = [], sites = [], api, resolvesOnce = [] } = routing ?? {};
  const required = needs.filter(({ kind }) => kind !== 'optional');
  const unknownAddresses = sites.length === 0 ? [] : addressesOf(all).filter((each) => each.unknown);
  const fullNameOf = (name: string) => all.find((each) => each.name === name)?.fullName ?? name;
  // If the route behind a service is unknown, every route to that service is unknown too.
  const unknownServices = unknownAddresses.flatMap((each) =>
    each.entry === entry && each.unknown?.behind !== entry ? each.service : [],
  );
  const fixed: readonly FixedRoute[] = [
    ...sites.flatMap(({ address, service, isFixed, isAlias }) =>
      isFixed || isAlias ? { address, service, ...(isAlias && { order: routes.length + 1 }) } : [],
    ),
    ...routes.map((route) =>
      unknownServices.includes(route.service) ? { ...route, isUnknown: true as const } : route,
    ),
  ];
  return {
    needs: required.map((need) => needArgument(need, all)),
    startsAlone: required.length > 0,
    ...(product && { proxy: product, proxySetting: proxyFiles?.settings ?? [] }),
    ...(server && sites.length > 0 && { proxy: server }),
    ...(api !== undefined && { proxyApi: api }),
    resolvesOnce,
    presumed: sites
      .map(({ address }) => formatWebAddress(address))
      .filter((text) => unknownAddresses.some(({ address }) => address === text)),
    route: fixed.map((route) => routeText({ ...route, service: fullNameOf(route.service) })),
  };
}

/**
 * The assumptions about routing that a report lists: unknown routes, health checks and inferred needs.
 * @internal
 */
export function routingAssumptions(services: readonly StackService[]): readonly Assumption<Message>[] {
  const unknown = addressesOf(services).flatMap(({ address, unknown }) =>
    unknown ? { address, ...unknown } : [],
  );
  const withOtherCheck = services.filter(({ routing }) => routing?.link?.labels?.exposure.hasHealthCheck);
  const withSimulatedCheck = services.filter(({ routing }) =>
    routing?.link?.labels?.exposure.pools.some(({ check }) => check),
  );
  const needs = services.flatMap(({ name, routing }) => {
    const texts = (routing?.needs ?? []).flatMap((need) =>
      need.inferredFrom === undefined ? [] : msg('withDetail', needText(need), need.inferredFrom),
    );
    return texts.length === 0 ? [] : msg('needs', name, msg('commaSeparated', texts));
  });
  const guess =
    (id: string) =>
    (text: Message): Assumption<Message> => ({ id, about: 'route', text, isCondition: false });
  return [
    ...groupsOf(unknown, ({ behind, reason }) => [behind, reason]).map(
      (group): Assumption<Message> => ({
        // The ID is public, so it stays, although not every unknown route goes to the name of a service.
        id: 'proxy-by-name',
        subject: group[0].behind,
        about: 'route',
        text: msg(
          'unknownRoute',
          list(
            group.map(({ address }) => address),
            3,
          ),
          group[0].behind,
          group[0].reason,
        ),
        isCondition: true,
      }),
    ),
    ...services.flatMap(({ name: subject, routing }): readonly Assumption<Message>[] =>
      routing?.unreadFolder === undefined
        ? []
        : [
            {
              id: 'proxy-by-name',
              subject,
              about: 'route',
              text: msg('noMainFileIn', routing.unreadFolder),
              isCondition: true,
            },
          ],
    ),
    ...withSimulatedCheck.map(({ name }) => guess('proxy-health-check')(msg('proxyCheckPasses', name))),
    ...withOtherCheck.map(({ name }) => guess('proxy-health-check')(msg('proxyHealthCheck', name))),
    ...groupsOf(needs, (text) => Math.floor(needs.indexOf(text) / needsInLine))
      .map((some) => msg('semicolonSeparated', some))
      .map(guess('inferred-needs')),
  ];
}

const needsInLine = 3;
