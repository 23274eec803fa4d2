// Adds to the services of a project how requests reach them, and what they need.

import { groupsOf } from '../../../lab/base/groups.ts';
import { webAddress } from '../../../lab/base/validate.ts';
import { distinctSites, type Site, tcpPortsOf } from '../../../lab/observe/addresses.ts';
import type { ProgramScript } from '../../../lab/setup/program.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { formatWebAddress } from '../../../simulation/model/networking/web-address.ts';
import type { ProductName } from '../../../simulation/model/proxy/types.ts';
import type { Assumption } from '../assumptions.ts';
import { list, type Message, msg } from '../catalogue/message.ts';
import { UnfitSetting } from '../load/settings.ts';
import type { OpenProject } from '../project.ts';
import { isLongRunning, type StackService, servicesOf } from '../services/services.ts';
import { needArgument, needsOf, needText, type ServiceNeed } from './needs.ts';
import { linkOf, type ProxyLink, proxiesOf } from './proxies.ts';
import { serviceInSettings } from './setting-names.ts';

export interface Routing {
  readonly needs: readonly ServiceNeed[];
  readonly link: ProxyLink | undefined;
  /** Set for a proxy whose labels are simulated. */
  readonly product: ProductName | undefined;
  /** The addresses that enter at its ports. */
  readonly sites: readonly ProjectSite[];
}

/** With the names of reports. */
interface ProjectSite extends Site {
  /** The simulated proxy is told of it, and does not find it in labels. */
  readonly isFixed: boolean;
}

/** @throws UnfitSetting if `needs:` or `addresses:` does not fit the services */
export function routedServices(swarm: Swarm, { settings, stacks }: OpenProject): readonly StackService[] {
  const [all, state] = [servicesOf(swarm, settings, stacks), swarm.state()];
  if (state === undefined) return all;
  const proxies = proxiesOf(all);
  const needs = needsOf(all, settings.needs);
  const links = new Map(
    all
      .filter((service) => isLongRunning(service) && !service.usesHostNetwork)
      .map((service) => [service.name, linkOf(service, proxies, state, stacks)]),
  );
  const inferred = [...links].flatMap(
    ([name, link]) =>
      link?.addresses.map(({ address, isOwn }) => ({
        address,
        entry: link.proxy,
        service: isOwn ? link.proxy : name,
        isFixed: link.labels === undefined,
      })) ?? [],
  );
  const given = Object.entries(settings.addresses ?? {}).map(([text, name]) =>
    givenSite(text, name, all, inferred),
  );
  const sites = groupsOf([...given, ...distinctSites(inferred)], ({ address }) => formatWebAddress(address));
  return all.map((service) => ({
    ...service,
    routing: {
      needs: needs.get(service.name) ?? [],
      link: links.get(service.name),
      product: proxies.find((each) => each.service === service && each.unread === undefined)?.reads?.product,
      sites: sites.flatMap(([site]) => (site.entry === service.name ? site : [])),
    },
  }));
}

function givenSite(
  text: string,
  name: string,
  all: readonly StackService[],
  inferred: readonly ProjectSite[],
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
  // An address that labels route already keeps its simulated route.
  const isLabelled = inferred.some(
    ({ address: { host, port, path }, service: owner, isFixed }) =>
      !isFixed &&
      owner === service.name &&
      host === address.host &&
      port === address.port &&
      address.path.startsWith(path),
  );
  return { address, entry: entry.name, service: service.name, isFixed: !isLabelled };
}

/** The part of a service's program that is about requests. */
export function routingScript({ routing }: StackService, all: readonly StackService[]): ProgramScript {
  const { needs = [], product, sites = [] } = routing ?? {};
  const required = needs.filter(({ kind }) => kind !== 'optional');
  const fullNameOf = (name: string) => all.find((each) => each.name === name)?.fullName;
  return {
    needs: required.map((need) => needArgument(need, all)),
    startsAlone: required.length > 0,
    ...(product && { proxy: product }),
    route: sites.flatMap(({ address, service, isFixed }) =>
      isFixed ? `${formatWebAddress(address)}=${fullNameOf(service)}` : [],
    ),
  };
}

/**
 * The needs that were inferred, and the routes that are simplified.
 * @internal
 */
export function routingAssumptions(services: readonly StackService[]): readonly Assumption<Message>[] {
  const byName = services.flatMap(({ name, routing }) =>
    routing?.link?.byName && routing.link.proxy !== name ? { name, ...routing.link } : [],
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
    ...groupsOf(byName, (each) => [each.proxy, each.byName])
      .map((alike) =>
        msg('proxyByName', alike[0].proxy, list(alike.map(({ name }) => name)), alike[0].byName ?? ''),
      )
      .map(guess('proxy-by-name')),
    ...groupsOf(needs, (text) => Math.floor(needs.indexOf(text) / needsInLine))
      .map((some) => msg('semicolonSeparated', some))
      .map(guess('inferred-needs')),
  ];
}

const needsInLine = 3;
