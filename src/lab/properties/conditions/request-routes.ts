// Where the requests of `responds` and `success` go: from a service's containers, through load balancers, or
// through the machines as an ideal load balancer would choose them.

import { clientName } from '../../../simulation/cluster/shape.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { LoadBalancerConfig } from '../../../simulation/cluster/traffic/load-balancer.ts';
import type { PortConfig } from '../../../simulation/model/spec.ts';
import { publishedRoute, type Route } from '../../observe/client.ts';
import { ContainerTracker } from '../../observe/running.ts';
import type { RequestPath } from './condition.ts';

export interface Routes {
  /** The client takes them in turn. */
  readonly routes: readonly Route[];
  /** Why there is none. */
  readonly problem?: string;
  /** The number of machines that take requests. */
  readonly machines: number;
  /** Whether the client leaves out a lost machine at once, which no real load balancer can. */
  readonly isIdeal?: true;
}

const httpPort = 80;

/** @param ports the published ports of the service */
export function routesOf(path: RequestPath, ports: readonly PortConfig[], swarm: Swarm): Routes {
  const { service, port: wanted, via, from } = path;
  const port = ports.find(
    ({ protocol, publishedPort, targetPort }) =>
      protocol === 'tcp' &&
      publishedPort > 0 &&
      (wanted === undefined || wanted === publishedPort || wanted === targetPort),
  );
  if (from !== undefined) return routesFrom(from, service, wanted ?? port?.targetPort ?? httpPort, swarm);
  if (port === undefined)
    return none(`${service} publishes no TCP port${wanted === undefined ? '' : ` ${wanted}`}`);
  const balancers = balancersOf(swarm, port.publishedPort).filter(([name]) => name === (via ?? name));
  if (balancers.length > 0) {
    const routes = balancers.map(([name, config]) =>
      publishedRoute(name, { ...port, publishedPort: config.port }),
    );
    return { routes, machines: Math.max(...balancers.map(([, { backends }]) => backends.length)) };
  }
  if (via !== undefined)
    return none(`no load balancer ${via} has port ${port.publishedPort} among its backends`);
  const usable = usableMachines(service, port, swarm);
  const hosts = usable.length > 0 ? usable : swarm.machines.map(({ name }) => name);
  return { routes: hosts.map((host) => publishedRoute(host, port)), machines: usable.length, isIdeal: true };
}

function none(problem: string): Routes {
  return { routes: [], problem, machines: 0 };
}

function routesFrom(from: string, to: string, port: number, swarm: Swarm): Routes {
  const routes = ContainerTracker.of(swarm)
    .list(from)
    .map(
      ({ machine, task }): Route => ({
        from: machine,
        target: { kind: 'container', taskId: task.id, to, port },
      }),
    );
  return routes.length > 0 ? { routes, machines: routes.length } : none(`no container of ${from} runs`);
}

/** Those that stand in front of a published port. */
function balancersOf({ world }: Swarm, port: number): readonly (readonly [string, LoadBalancerConfig])[] {
  return world.hostNames().flatMap((name) => {
    const config = world.configOf(name);
    return config.role === 'load-balancer' && config.backends.some((each) => each.port === port)
      ? [[name, config] as const]
      : [];
  });
}

/**
 * The machines that would pass a health check: they are in a swarm, the client reaches them, and they reach a container
 * of the service. What the managers believe does not count. A host-mode port is open only where a container runs.
 */
function usableMachines(service: string, { publishMode }: PortConfig, swarm: Swarm): readonly string[] {
  const { world } = swarm;
  const hosts = new Set(
    ContainerTracker.of(swarm)
      .list(service)
      .map(({ machine }) => machine),
  );
  const isLinked = (one: string, other: string): boolean =>
    !world.isCut(one, other) && !world.isCut(other, one);
  const serves = (name: string): boolean =>
    hosts.has(name) ||
    (publishMode !== 'host' && (hosts.size === 0 || [...hosts].some((host) => isLinked(name, host))));
  return swarm.machines
    .map(({ name }) => name)
    .filter((name) => swarm.memoryOf(name)?.agent !== undefined && !world.isPaused(name))
    .filter((name) => isLinked(clientName, name) && serves(name));
}
