// Finds the bugs of Docker Engine that affect a service now.

import type { Container } from '../../simulation/agent/container.ts';
import { backendsOf } from '../../simulation/agent/network/balancers.ts';
import type { Balancer } from '../../simulation/agent/network/state.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { hasChange } from '../../simulation/model/engine-versions.ts';
import type { Service, Task } from '../../simulation/model/objects.ts';
import { TaskState } from '../../simulation/model/state.ts';
import type { Reader } from '../../simulation/store/reader.ts';

/** What is stale in the load balancers, and on which hosts. */
export interface EngineBug {
  readonly what: 'ports' | 'aliases';
  readonly hosts: readonly string[];
}

export function findBug(
  world: SwarmWorld,
  store: Reader | undefined,
  { id }: Service,
): EngineBug | undefined {
  const tasks = (store?.tasksOfService(id) ?? []).filter(
    ({ desiredState, status }) => desiredState <= TaskState.Running && status.state === TaskState.Running,
  );
  const closed: string[] = [];
  const misnamed: string[] = [];
  for (const host of world.hostNames()) {
    const state = world.stateOf(host);
    if (state?.role !== 'node' || state.agent === undefined) continue;
    const { network, description } = state.agent;
    const keepsAliases = !hasChange(description.engineVersion, 'staleAliases');
    for (const balancer of network.balancers.values()) {
      if (balancer.serviceId !== id || balancer.virtualIp === '') continue;
      const backends = backendsOf(network, balancer);
      const current = tasks.filter((task) => backends.has(task.id));
      if (current.length > 0 && !balancer.programmed) closed.push(host);
      else if (keepsAliases && current.some((task) => !hasAliases(balancer, task))) misnamed.push(host);
    }
  }
  if (closed.length > 0) return { what: 'ports', hosts: [...new Set(closed)] };
  return misnamed.length > 0 ? { what: 'aliases', hosts: [...new Set(misnamed)] } : undefined;
}

function hasAliases({ aliases, networkId }: Balancer, { networks }: Task): boolean {
  const wanted = networks.find((network) => network.networkId === networkId)?.aliases ?? [];
  return wanted.length === aliases.length && wanted.every((alias) => aliases.includes(alias));
}

/**
 * Whether a starting container would have had a health check by now, had its start interval ended with its
 * start period.
 */
export function hasLateHealthCheck(
  { phase, healthCheck, probes, startedAt }: Container,
  now: number,
): boolean {
  if (phase !== 'running' || healthCheck === undefined || probes.count > 0) return false;
  const { startPeriod, startInterval, interval } = healthCheck;
  return startPeriod > 0 && startInterval > startPeriod && now - startedAt > startPeriod + interval;
}
