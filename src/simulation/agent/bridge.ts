// Container addresses on a machine's local bridge networks.

import { isOnMachine } from './config.ts';
import type { Container } from './container.ts';
import type { AgentState } from './state.ts';

type Bridge = 'bridge' | 'docker_gwbridge';

/**
 * The lowest free host number on the container's bridge network. Number 1 is the gateway, and on
 * `docker_gwbridge` the routing mesh has number 2. A container holds its number until it has stopped.
 */
export function freeBridgeNumber(state: AgentState, container: Container): number | undefined {
  const bridge = bridgeOf(container);
  if (bridge === undefined) return undefined;
  const first = bridge === 'bridge' ? 2 : 3;
  // The array has more entries than there are containers, so one of them stays free.
  const taken = new Uint8Array(first + state.containers.size + 1);
  for (const other of state.containers.values()) {
    const { phase, bridgeNumber } = other;
    if (bridgeNumber === undefined || (phase !== 'starting' && phase !== 'running')) continue;
    if (bridgeOf(other) === bridge) taken[bridgeNumber] = 1;
  }
  return taken.indexOf(0, first);
}

/**
 * The bridge through which a container reaches the outside: `bridge` for containers without a network,
 * `docker_gwbridge` for containers on overlay networks.
 */
export function bridgeOf({ networks, taskId }: Container): Bridge | undefined {
  if (networks.length === 0) return taskId === '' ? undefined : 'bridge';
  if (networks.some(({ name }) => name === 'bridge')) return 'bridge';
  const isLocal = networks.some((each) => each.name === 'host' || each.name === 'none' || isOnMachine(each));
  return isLocal ? undefined : 'docker_gwbridge';
}
