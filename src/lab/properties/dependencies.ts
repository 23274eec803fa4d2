// Finds the hosts that a condition depends on. A property counts as tested (*exposed*) once a fault hits one of them.

import { registryHost } from '../../simulation/cluster/shape.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { isInOtherSwarm } from '../../simulation/cluster/swarm-under-test.ts';
import { meetsConstraints } from '../../simulation/manager/orchestrator/placement.ts';
import { compareNames } from '../base/name-order.ts';
import { shouldRun } from '../observe/converged.ts';
import { servicesOnPath } from '../observe/request-routes.ts';
import { runningContainersOn } from '../observe/running.ts';
import { serviceNames } from '../observe/views.ts';
import { type Condition, isAboutRequests, serviceOf } from './conditions/condition.ts';

export interface Dependency {
  /** The service that needs the hosts. Absent if the condition is about the hosts themselves. */
  readonly service?: string;
  readonly hosts: readonly string[];
}

/**
 * Returns the hosts that a condition depends on now. It is safe to call while the world handles an event.
 * @param condition undefined for a condition in TypeScript, which depends on every host
 * @param waitedFor a task without a node counts only if it has waited this long, in microseconds
 * @returns undefined while the condition's service does not exist
 */
export function dependenciesOf(
  condition: Condition | undefined,
  swarm: Swarm,
  waitedFor = 0,
): readonly Dependency[] | undefined {
  if (condition?.kind === 'node') return [{ hosts: [condition.node] }];
  if (isAboutManagers(condition)) return [{ hosts: [...managersOf(swarm)] }];
  const services = condition && servicesBehind(condition, swarm);
  if (condition === undefined || services === undefined) return [{ hosts: swarm.world.hostNames() }];
  const client = 'from' in condition && condition.from !== undefined ? [condition.from] : [];
  const dependencies = [...new Set([...services, ...client])].flatMap((service) => {
    const hosts = hostsOfService(service, swarm, waitedFor);
    return hosts === undefined ? [] : { service, hosts };
  });
  return dependencies.some(({ service }) => service === services[0])
    ? [...dependencies, { hosts: [registryHost] }]
    : undefined;
}

export function isAboutManagers(condition: Condition | undefined): boolean {
  return condition?.kind === 'has quorum' || condition?.kind === 'leader' || condition?.kind === 'managers';
}

/** Returns the hosts of each service of the swarm. */
export function serviceDependencies(swarm: Swarm): readonly Dependency[] {
  return serviceNames(swarm)
    .sort(compareNames)
    .map((service) => ({ service, hosts: hostsOfService(service, swarm, 0) ?? [] }));
}

/** The service that a condition names, or all services on the route of its requests. Undefined if it names none. */
export function servicesBehind(condition: Condition, swarm: Swarm): readonly string[] | undefined {
  if (isAboutRequests(condition)) return servicesOnPath(condition, swarm);
  const service = serviceOf(condition);
  return service === undefined ? undefined : [service];
}

/** The hosts of all Raft members that a running manager knows, including members that are down. */
export function managersOf(swarm: Swarm): ReadonlySet<string> {
  return new Set(
    swarm.managers().flatMap(([, { members }]) => Array.from(members.values(), ({ host }) => host)),
  );
}

/**
 * The machines on which a service's tasks run or are assigned. While a task has no node, it adds every machine that the
 * service's constraints allow. Undefined if the service does not exist.
 */
function hostsOfService(name: string, swarm: Swarm, waitedFor: number): readonly string[] | undefined {
  const { world } = swarm;
  const running = swarm.machines.flatMap((machine) =>
    !isInOtherSwarm(world, machine.name) &&
    runningContainersOn(world, machine.name).some(({ task }) => task.serviceAnnotations.name === name)
      ? machine.name
      : [],
  );
  const state = swarm.state();
  if (state === undefined) return running;
  const service = state.findByName('service', name);
  if (service === undefined) return undefined;
  const allTasks = state.tasksOfService(service.id);
  const tasks = allTasks.filter(shouldRun);
  const isWaiting = (allTasks.length === 0 ? [service] : tasks.filter(({ nodeId }) => nodeId === '')).some(
    ({ meta }) => waitedFor === 0 || meta.createdAt <= world.now - waitedFor,
  );
  const assigned = new Set(tasks.map(({ nodeId }) => nodeId));
  const nodes = state
    .list('node')
    .filter(
      (node) =>
        assigned.has(node.id) ||
        (isWaiting && meetsConstraints(service.spec.task.placement.constraints, node)),
    );
  return [...running, ...nodes.flatMap(({ description }) => description?.hostname ?? [])];
}
