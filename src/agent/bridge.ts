// Container addresses on a machine's local bridge networks.

import type { Task } from '../model/objects.ts';
import type { Container } from './container.ts';
import type { AgentState } from './state.ts';

type Bridge = 'bridge' | 'docker_gwbridge';

/**
 * The lowest free host number on the task's bridge network. Number 1 is the gateway, and on `docker_gwbridge`
 * the routing mesh has number 2.
 */
export function freeBridgeNumber(state: AgentState, task: Task): number | undefined {
  const bridge = bridgeOf(task);
  if (bridge === undefined) return undefined;
  const first = bridge === 'bridge' ? 2 : 3;
  // The array has more entries than there are containers, so one of them stays free.
  const taken = new Uint8Array(first + state.containers.size + 1);
  for (const container of state.containers.values()) {
    const { phase, bridgeNumber } = container;
    if (bridgeNumber === undefined || (phase !== 'starting' && phase !== 'running')) continue;
    if (bridgeHolding(state, container) === bridge) taken[bridgeNumber] = 1;
  }
  return taken.indexOf(0, first);
}

/**
 * The bridge on which a container holds its number. It holds it until it has stopped, even if its task is
 * gone.
 */
function bridgeHolding({ tasks }: AgentState, { networked, taskId }: Container): Bridge | undefined {
  if (!networked) return 'bridge';
  const task = tasks.get(taskId)?.task;
  return task === undefined ? 'docker_gwbridge' : bridgeOf(task);
}

/**
 * The bridge through which a container reaches the outside: `bridge` for tasks without a network,
 * `docker_gwbridge` for tasks on overlay networks.
 */
function bridgeOf({ networks }: Task): Bridge | undefined {
  if (networks.length === 0 || networks.some(({ name }) => name === 'bridge')) return 'bridge';
  return networks.some(({ name }) => name === 'host' || name === 'none') ? undefined : 'docker_gwbridge';
}
