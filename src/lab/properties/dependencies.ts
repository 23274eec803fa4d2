// The hosts that a condition depends on. A fault on one of them exposes its property.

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
 * It may be called while an event is handled.
 * @param condition undefined for one that is written in TypeScript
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
  const found = [...new Set([...services, ...client])].flatMap((service) => {
    const hosts = hostsOfService(service, swarm, waitedFor);
    return hosts === undefined ? [] : { service, hosts };
  });
  return found.some(({ service }) => service === services[0])
    ? [...found, { hosts: [registryHost] }]
    : undefined;
}

export function isAboutManagers(condition: Condition | undefined): boolean {
  return condition?.kind === 'has quorum' || condition?.kind === 'leader' || condition?.kind === 'managers';
}

/** One for each service of the swarm. */
export function serviceDependencies(swarm: Swarm): readonly Dependency[] {
  return serviceNames(swarm)
    .sort(compareNames)
    .map((service) => ({ service, hosts: hostsOfService(service, swarm, 0) ?? [] }));
}

/** For requests, all on their route. Undefined for a condition that is not about services. */
export function servicesBehind(condition: Condition, swarm: Swarm): readonly string[] | undefined {
  if (isAboutRequests(condition)) return servicesOnPath(condition, swarm);
  const service = serviceOf(condition);
  return service === undefined ? undefined : [service];
}

/** The managers that run, and the members of their Raft groups that do not. */
export function managersOf(swarm: Swarm): ReadonlySet<string> {
  return new Set(
    swarm.managers().flatMap(([, { members }]) => Array.from(members.values(), ({ host }) => host)),
  );
}

/**
 * The machines that run one of its tasks, or should: that of a task that has none is any that its constraints
 * allow.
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
  const all = state.tasksOfService(service.id);
  const tasks = all.filter(shouldRun);
  const isWaiting = (all.length === 0 ? [service] : tasks.filter(({ nodeId }) => nodeId === '')).some(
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
