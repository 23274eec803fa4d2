// Lists the addresses (URLs and published ports) of a project, each with its route: the services that a
// request to it needs. Every report starts with these addresses.

import type { RouteFacts } from '../../../lab/observe/addresses.ts';
import { formatWebAddress, isWebAddress } from '../../../simulation/model/networking/web-address.ts';
import { products } from '../../../simulation/model/proxy/products.ts';
import { backingOf } from '../../../simulation/model/volume-options.ts';
import { isLongRunning, type StackService } from '../services/services.ts';
import { type ServiceNeed, withRequired } from './needs.ts';

/** Part of the JSON of the commands, so the keys are fixed. */
export interface ProjectAddress {
  /** As written in a property: `https://shop.example`, or `web:8080` for a published port. */
  readonly address: string;
  /** The published port. */
  readonly port: number;
  /** The service that publishes the port, such as a proxy. */
  readonly entry: string;
  /** The service that answers the requests. */
  readonly service: string;
  /** The port is in host mode, so only the machines with a task of `entry` answer. */
  readonly isHostMode?: true;
  /** The outage times are estimates, because no recording of the real proxy confirms them. */
  readonly hasEstimatedTimes?: true;
  /** All services that a request needs, in that order. */
  readonly route: readonly RouteStop[];
  /** The services on the route that authorize requests, or whose labels define a middleware. */
  readonly helpers?: readonly string[];
  /** The helpers that authorize requests. They must respond, so the address also needs what they need. */
  readonly authServices?: readonly string[];
  /** A folder that the proxy mounts and swarmlab could not read. It may hold settings that change the route. */
  readonly unreadFolder?: string;
  /** Set if the route cannot be followed to its end: the last known service, and why. */
  readonly unknown?: { readonly behind: string; readonly reason: string };
}

/** One service on a route. */
export interface RouteStop extends Pick<StackService, 'name' | 'key' | 'fullName' | 'replicas'> {
  readonly needs: readonly ServiceNeed[];
  /** The service is a proxy with a data mount. If it loses that data, it just gets new certificates. */
  readonly keepsCertificates?: true;
  /** The single hosts from which it mounts its data over NFS or CIFS. */
  readonly fileServers?: readonly string[];
  /** The host paths with its data that all machines share. The files do not say which machine serves them. */
  readonly sharedPaths?: readonly string[];
}

export function addressesOf(all: readonly StackService[]): readonly ProjectAddress[] {
  const stops = new Map(all.map((service) => [service.name, stopOf(service)]));
  const unknowns = all.flatMap(({ name, routing }) =>
    routing?.unknown ? { behind: name, reason: routing.unknown } : [],
  );
  const withRoute = (
    address: string,
    port: number,
    entry: string,
    service: string,
    facts: RouteFacts = {},
  ): ProjectAddress => {
    const { helpers = [], authServices = [], unknown: reason } = facts;
    const needed = withRequired([...authServices, service], (name) => stops.get(name)?.needs);
    const route = [...new Set([entry, ...helpers, ...needed])].flatMap((name) => stops.get(name) ?? []);
    const { unreadFolder } = all.find(({ name }) => name === entry)?.routing ?? {};
    const unknown = reason
      ? { behind: entry, reason }
      : unknowns.find(({ behind }) => needed.includes(behind));
    return {
      address,
      port,
      entry,
      service,
      ...(isInHostMode(all, entry, port) && { isHostMode: true }),
      ...(hasEstimatedTimes(all, entry) && { hasEstimatedTimes: true }),
      route,
      ...(helpers.length > 0 && { helpers }),
      ...(authServices.length > 0 && { authServices }),
      ...(unreadFolder !== undefined && isWebAddress(address) && { unreadFolder }),
      ...(unknown && { unknown }),
    };
  };
  const sites = all.flatMap(({ routing }) => routing?.sites ?? []);
  return [
    ...sites.map(({ address, entry, service, ...facts }) =>
      withRoute(formatWebAddress(address), address.port, entry, service, facts),
    ),
    ...all
      .filter((service) => isLongRunning(service) && !service.isAssumed && !service.routing?.sites.length)
      .flatMap(({ name, port }) =>
        port?.protocol === 'tcp'
          ? withRoute(`${name}:${port.publishedPort}`, port.publishedPort, name, name)
          : [],
      ),
  ];
}

function stopOf(service: StackService): RouteStop {
  const { name, key, fullName, replicas, routing, role, storage } = service;
  const fileServers = fileServersOf(service);
  const sharedPaths = storage
    .filter(({ type, scope, holdsData }) => type === 'bind' && scope === 'shared' && holdsData)
    .map(({ name }) => name);
  const keepsCertificates = role === 'proxy' && storage.some(({ holdsData }) => holdsData);
  return {
    name,
    key,
    fullName,
    replicas,
    needs: routing?.needs ?? [],
    ...(keepsCertificates && { keepsCertificates }),
    ...(fileServers.length > 0 && { fileServers }),
    ...(sharedPaths.length > 0 && { sharedPaths }),
  };
}

/** The file services of clouds have one name for several hosts. */
const managedFileService = /\.(?:amazonaws\.com|windows\.net|aliyuncs\.com)$/;

function fileServersOf({ spec, storage }: StackService): readonly string[] {
  const servers = spec.task.container.mounts
    .filter((mount) => storage.some(({ target, holdsData }) => holdsData && target === mount.target))
    .map(backingOf)
    .flatMap((backing) => (backing.kind === 'share' ? backing.server : []));
  return [...new Set(servers)].filter((server) => server !== '' && !managedFileService.test(server));
}

function hasEstimatedTimes(all: readonly StackService[], entry: string): boolean {
  const product = all.find(({ name }) => name === entry)?.routing?.product;
  return product !== undefined && products[product].hasEstimatedTimes === true;
}

/** The services whose data counts for the address. The certificates of a proxy in front do not count. */
export function dataStops({ route, service }: ProjectAddress): readonly RouteStop[] {
  return route.filter(({ name, keepsCertificates }) => name === service || !keepsCertificates);
}

function isInHostMode(all: readonly StackService[], entry: string, port: number): boolean {
  const ports = all.find(({ name }) => name === entry)?.spec.endpoint?.ports ?? [];
  return ports.some(({ publishedPort, publishMode }) => publishedPort === port && publishMode === 'host');
}

/**
 * Whether the address is just the port of a service without dependencies, so measuring the service covers it.
 */
export function isPlainPort({ address, service, port, route }: ProjectAddress): boolean {
  return route.length === 1 && address === `${service}:${port}`;
}

/**
 * The suffix for a property that swarmlab generates for the address. If part of the route is unknown,
 * ` if routed` tests the known part. Without it, as in the user's own properties, the result is "not tested".
 */
export function ifRouted({ address, unknown }: ProjectAddress): string {
  return unknown !== undefined && isWebAddress(address) ? ' if routed' : '';
}

/** The file servers that the address cannot work without, each with the service that mounts from it. */
export function fileServersOn(
  address: ProjectAddress,
): readonly { readonly server: string; readonly hop: string }[] {
  return dataStops(address)
    .filter(({ name }) => indispensable(address).includes(name))
    .flatMap(({ name: hop, fileServers = [] }) => fileServers.map((server) => ({ server, hop })));
}

/** The services on the route that have no alternative. */
export function indispensable(address: ProjectAddress): readonly string[] {
  const { entry, service, route, helpers = [], authServices = [] } = address;
  const needsOf = (name: string) =>
    route.find((each) => each.name === name)?.needs.filter(({ services }) => services.length === 1);
  return [entry, ...helpers, ...withRequired([...authServices, service], needsOf)];
}
