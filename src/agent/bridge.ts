// The addresses of containers on the networks that a machine has by itself.

import type { Task } from '../model/objects.ts';
import type { Container } from './container.ts';
import type { AgentState } from './state.ts';

type Bridge = 'bridge' | 'docker_gwbridge';

/**
 * The lowest number that no container has on the same network of the machine. Number 1 is its gateway, and on `docker_gwbridge` the routing mesh
 * has number 2.
 */
export function numberOnBridge(state: AgentState, task: Task): number | undefined {
  const bridge = bridgeOf(task);
  if (bridge === undefined) return undefined;
  const first = bridge === 'bridge' ? 2 : 3;
  // The array has more places than there are containers, so one of them stays free.
  const taken = new Uint8Array(first + state.containers.size + 1);
  for (const container of state.containers.values()) {
    const { phase, bridgeNumber } = container;
    if (bridgeNumber === undefined || (phase !== 'starting' && phase !== 'running')) continue;
    if (bridgeHolding(state, container) === bridge) taken[bridgeNumber] = 1;
  }
  return taken.indexOf(0, first);
}

/** Where a container has its number. It keeps it until it has stopped, even if its task is gone. */
function bridgeHolding({ tasks }: AgentState, { networked, taskId }: Container): Bridge | undefined {
  if (!networked) return 'bridge';
  const task = tasks.get(taskId)?.task;
  return task === undefined ? 'docker_gwbridge' : bridgeOf(task);
}

/** The network of the machine by which a container reaches the outside: tasks without a network are on `bridge`, those on overlay networks on `docker_gwbridge` too. */
function bridgeOf({ networks }: Task): Bridge | undefined {
  if (networks.length === 0 || networks.some(({ name }) => name === 'bridge')) return 'bridge';
  return networks.some(({ name }) => name === 'host' || name === 'none') ? undefined : 'docker_gwbridge';
}
