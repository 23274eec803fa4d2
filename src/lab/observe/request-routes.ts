// Computes the routes of requests to a service or an address: from a service's containers, through load balancers, or
// through the machines that an ideal load balancer would choose.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { LoadBalancerConfig } from '../../simulation/cluster/traffic/load-balancer.ts';
import { type HttpRequest, unloggedRequest } from '../../simulation/model/networking/traffic.ts';
import { parseWebAddress, type WebAddress } from '../../simulation/model/networking/web-address.ts';
import type { PortConfig } from '../../simulation/model/spec.ts';
import { TaskState } from '../../simulation/model/state.ts';
import { type RouteFacts, siteAt, sitesOf, tcpPortsOf, unknownAddressText, withNeeds } from './addresses.ts';
import { areLinked } from './blockers.ts';
import { publishedRoute, type Route } from './client.ts';
import { connectedMachines, testedMachines } from './default-balancer.ts';
import { ContainerTracker, type RunningContainer, runningContainersOn } from './running.ts';

/** How requests reach a service. */
export interface RequestPath {
  /** A service, or an address such as `https://shop.example`. */
  readonly service: string;
  /** Default: its first published TCP port; from a service, the target of that port, or else 80. */
  readonly port?: number;
  /** A load balancer. Default: the load balancers in front of the port, or else an ideal one. */
  readonly via?: string;
  /** The service whose containers send the requests. Default: a client outside the swarm. */
  readonly from?: string;
  /** Set to assume that the unknown parts of the route work. */
  readonly presumesRoute?: true;
}

/** Where the requests of a path enter the swarm. Plain data. */
export interface Entrance extends RouteFacts {
  /** The service that publishes the port. */
  readonly entry: string;
  /** The service that should answer. */
  readonly service: string;
  /** Undefined if there is no such TCP port. */
  readonly port: PortConfig | undefined;
  readonly address?: WebAddress;
}

export interface Routes {
  /** The client uses these routes in turn. */
  readonly routes: readonly Route[];
  /** Why `routes` is empty. */
  readonly problem?: string;
  /** The number of machines that take requests. */
  readonly machines: number;
  /** Set for the default load balancer. It skips the routes whose port takes no connections (`openRoute`). */
  readonly isIdeal?: true;
}

const httpPort = 80;

/** A service without a published port is reached at its first web address. Undefined if no proxy has the address. */
export function entranceOf({ service, port: wanted, from }: RequestPath, swarm: Swarm): Entrance | undefined {
  const address = parseWebAddress(service);
  const port = publishedPorts(service, swarm).find(
    ({ publishedPort, targetPort }) =>
      wanted === undefined || wanted === publishedPort || wanted === targetPort,
  );
  const direct = { entry: service, service, port };
  if (address === undefined && (port ?? wanted ?? from) !== undefined) return direct;
  const site = address === undefined ? sitesOf(swarm, service)[0] : siteAt(swarm, address);
  if (site === undefined) return address === undefined ? direct : undefined;
  return {
    ...site,
    port: publishedPorts(site.entry, swarm).find((each) => each.publishedPort === site.address.port),
  };
}

function publishedPorts(service: string, swarm: Swarm): readonly PortConfig[] {
  const state = swarm.state();
  const tasks = () =>
    testedMachines(swarm).flatMap((name) => runningContainersOn(swarm.world, name).map(({ task }) => task));
  const owner = state
    ? state.findByName('service', service)
    : tasks().find((task) => task.serviceAnnotations.name === service);
  return tcpPortsOf(owner ?? {});
}

/** The services that a request passes, in that order. It may be called while an event is handled. */
export function servicesOnPath(path: RequestPath, swarm: Swarm): readonly string[] {
  return servicesBehind(entranceOf(path, swarm), swarm);
}

export function servicesBehind(entrance: Entrance | undefined, swarm: Swarm): readonly string[] {
  if (entrance === undefined) return [];
  const { entry, helpers = [], authServices = [], service } = entrance;
  return [...new Set([entry, ...helpers, ...withNeeds(swarm, [...authServices, service])])];
}

export function requestTo({ host, port, path }: WebAddress): HttpRequest {
  return { ...unloggedRequest, path, site: { host, port } };
}

export function routesOf(path: RequestPath, entrance: Entrance | undefined, swarm: Swarm): Routes {
  if (entrance === undefined) return none(unknownAddressText(swarm, path.service));
  const { entry: service, port, address } = entrance;
  const { port: wanted = address?.port, via, from } = path;
  // Only an HTTP request reports its hops.
  const hasNeeds = ContainerTracker.of(swarm)
    .list(service)
    .some(({ container }) => container.behaviour.needs);
  const http = address ? requestTo(address) : hasNeeds ? { ...unloggedRequest } : undefined;
  if (from !== undefined)
    return routesFrom(
      from,
      { to: service, port: wanted ?? port?.targetPort ?? httpPort, ...(http && { http }) },
      swarm,
    );
  if (port === undefined)
    return none(`${service} publishes no TCP port${wanted === undefined ? '' : ` ${wanted}`}`);
  const balancers = balancersOf(swarm, port.publishedPort).filter(([name]) => name === (via ?? name));
  if (balancers.length > 0) {
    const routes = balancers.map(([name, config]) =>
      publishedRoute(name, { ...port, publishedPort: config.port }, http),
    );
    return { routes, machines: Math.max(...balancers.map(([, { backends }]) => backends.length)) };
  }
  if (via !== undefined)
    return none(`no load balancer ${via} has port ${port.publishedPort} among its backends`);
  const usable = connectedMachines(entrance, port, swarm);
  const hosts = usable.length > 0 ? usable : testedMachines(swarm);
  return {
    routes: hosts.map((host) => publishedRoute(host, port, http)),
    machines: usable.length,
    isIdeal: true,
  };
}

function none(problem: string): Routes {
  return { routes: [], problem, machines: 0 };
}

function routesFrom(
  from: string,
  target: { to: string; port: number; http?: HttpRequest },
  swarm: Swarm,
): Routes {
  const all = ContainerTracker.of(swarm).list(from);
  const connected = all.filter((each) => !isCutOff(each, swarm));
  const routes = (connected.length > 0 ? connected : all).map(
    ({ machine, task }): Route => ({
      from: machine,
      target: { kind: 'container', taskId: task.id, ...target },
    }),
  );
  return routes.length > 0 ? { routes, machines: routes.length } : none(`no container of ${from} runs`);
}

/** Whether a container has no users: no other machine reaches it, or it was replaced and is partly cut off. */
function isCutOff({ machine, task }: RunningContainer, swarm: Swarm): boolean {
  const isCutFrom = (other: string): boolean => !areLinked(swarm.world, machine, other);
  const others = testedMachines(swarm).filter((name) => name !== machine);
  const isReplaced = (swarm.state()?.get('task', task.id) ?? task).desiredState > TaskState.Running;
  return isReplaced ? others.some(isCutFrom) : others.every(isCutFrom);
}

/** The backends of the load balancers on a path; none if it has no balancer. */
export function balancedMachines(path: RequestPath, swarm: Swarm): readonly string[] {
  const port = entranceOf(path, swarm)?.port;
  if (port === undefined || path.from !== undefined) return [];
  const balancers = balancersOf(swarm, port.publishedPort).filter(([name]) => name === (path.via ?? name));
  return [...new Set(balancers.flatMap(([, { backends }]) => backends.map(({ host }) => host)))];
}

/** The load balancers in front of a published port. */
function balancersOf({ world }: Swarm, port: number): readonly (readonly [string, LoadBalancerConfig])[] {
  return world.hostNames().flatMap((name) => {
    const config = world.configOf(name);
    return config.role === 'load-balancer' && config.backends.some((each) => each.port === port)
      ? [[name, config] as const]
      : [];
  });
}
