// The load balancer that stands in front of a published port if the user has set up none. It uses a machine only while
// that machine's own port takes connections, and notices a change at once. It does not look behind the port, so a lost
// replica costs requests until gossip drops it.

import { servesPort } from '../../simulation/agent/commands/listening.ts';
import { backendsOf, balancerOfPort } from '../../simulation/agent/network/balancers.ts';
import { targetPort } from '../../simulation/agent/network/forward.ts';
import { networkOfPort } from '../../simulation/agent/network/mesh-ports.ts';
import { refusalReason } from '../../simulation/agent/network/serve.ts';
import { findByHostPort } from '../../simulation/agent/ports.ts';
import { peerContextOf } from '../../simulation/cluster/agent-context.ts';
import { clientName } from '../../simulation/cluster/shape.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { isInOtherSwarm } from '../../simulation/cluster/swarm-under-test.ts';
import type { PortConfig } from '../../simulation/model/spec.ts';
import { readClock } from '../../simulation/sim/clock.ts';
import { withNeeds } from './addresses.ts';
import { areLinked } from './blockers.ts';
import type { Route } from './client.ts';
import { ContainerTracker } from './running.ts';

/** The machines of the swarm under test. Another swarm may publish the same port, but its answers are irrelevant. */
export function testedMachines({ machines, world }: Swarm): readonly string[] {
  return machines.map(({ name }) => name).filter((name) => !isInOtherSwarm(world, name));
}

/** Whether a machine runs in a swarm, and the client reaches it. */
function isReachableNode(swarm: Swarm, name: string): boolean {
  const { world } = swarm;
  return (
    swarm.memoryOf(name)?.agent !== undefined && !world.isPaused(name) && areLinked(world, clientName, name)
  );
}

/**
 * The machines through which a connection can succeed: they are in a swarm, the client reaches them, and they reach a
 * container of the service. What the managers believe does not count. A host-mode port exists only where a container runs.
 * @param entry the service that publishes the port
 * @param service the service that should answer
 */
export function connectedMachines(
  { entry, service }: { readonly entry: string; readonly service: string },
  { publishMode }: PortConfig,
  swarm: Swarm,
): readonly string[] {
  const { world } = swarm;
  const hosts = new Set(
    ContainerTracker.of(swarm)
      .list(entry)
      .map(({ machine }) => machine),
  );
  const serves = (name: string): boolean =>
    hosts.has(name) ||
    (publishMode !== 'host' && (hosts.size === 0 || [...hosts].some((host) => areLinked(world, name, host))));
  const machines = testedMachines(swarm).filter((name) => isReachableNode(swarm, name) && serves(name));
  return withoutCutOff(machines, service, swarm);
}

/** Keeps the machines that reach the most of the service and its dependencies. Others would fail a health check. */
function withoutCutOff(machines: readonly string[], service: string, swarm: Swarm): readonly string[] {
  const { world } = swarm;
  if (!world.hasCutLink()) return machines;
  const tiers = withNeeds(swarm, [service]).map((name) => ContainerTracker.of(swarm).list(name));
  const reachedBy = (name: string): number =>
    tiers.filter((tier) => tier.some(({ machine }) => areLinked(world, name, machine))).length;
  const most = Math.max(...machines.map(reachedBy));
  return machines.filter((name) => reachedBy(name) === most);
}

/**
 * The first route from `turn` on whose port takes connections. If there is none, it is the route of that turn, so that
 * the request fails with the machine's own error.
 * @param entry the service that publishes the port
 */
export function openRoute(
  swarm: Swarm,
  entry: string,
  routes: readonly Route[],
  turn: number,
): Route | undefined {
  // Asking every machine of a large swarm is slow, and none takes connections for a service without containers.
  if (ContainerTracker.of(swarm).count(entry).total === 0) return routes[turn];
  for (let step = 0; step < routes.length; step++) {
    const route = routes[(turn + step) % routes.length];
    if (route !== undefined && takesConnections(swarm, route)) return { ...route, wasOpen: true };
  }
  return routes[turn];
}

/**
 * Whether the machine that the load balancer chose for a request has gone since. The failure of such a request says
 * nothing about the service, so it is not counted. It may be called while an event is handled.
 */
export function hasLostEntry(swarm: Swarm, route: Route): boolean {
  return route.wasOpen === true && !reachesPort(swarm, route);
}

function reachesPort(swarm: Swarm, { from, target }: Route): boolean {
  if (target.kind !== 'port') return false;
  const { host, port, protocol } = target;
  return isReachableNode(swarm, host) && !swarm.world.isClosed(host, `${port}/${protocol}`, from);
}

/** Whether a node accepts a connection to its port now, by the rules with which it routes requests. */
function takesConnections(swarm: Swarm, route: Route): boolean {
  if (route.target.kind !== 'port' || !reachesPort(swarm, route)) return false;
  const { world } = swarm;
  const { host, port, protocol } = route.target;
  const agent = swarm.memoryOf(host)?.agent;
  if (agent === undefined) return false;
  const peers = peerContextOf(world, host);
  const container = findByHostPort(peers, agent, port, protocol, /* isLocalClient */ false);
  if (container !== undefined) {
    const now = readClock(world.hostOf(host).clock, world.now);
    const isPortOpen = servesPort(agent, container, targetPort(container, port, protocol));
    return refusalReason(now, container, /* client */ '', isPortOpen) === undefined;
  }
  const network = networkOfPort(peers, agent, port, protocol);
  const balancer = network && balancerOfPort(network, port, protocol);
  if (network === undefined || balancer === undefined) return false;
  for (const { weight } of backendsOf(network, balancer).values()) if (weight > 0) return true;
  return false;
}
