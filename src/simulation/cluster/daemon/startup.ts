// The start of a daemon (moby: cmd/dockerd/daemon.go). It starts the containers whose restart policy asks for it,
// waits for its swarm node, and starts those that need the swarm's networks. Only then does it answer requests.

import type { Container } from '../../agent/container.ts';
import { restartStandalone } from '../../agent/standalone.ts';
import { millisecond, second } from '../../model/duration.ts';
import { daemonContext, type NodeContext } from '../membership/identity.ts';
import type { NodeConfig, NodeMemory } from '../types.ts';

/** A start in progress. */
export interface Startup {
  /** The timer that ends the wait for the swarm node; undefined once that wait is over. */
  swarmLimit: number | undefined;
  /** The keys of the containers that the daemon has begun to start. */
  readonly containers: string[];
}

/** `swarmConnectTimeout` (moby: daemon/cluster/cluster.go). */
const swarmTimeout = 20 * second;

/** The pause between the node's health checks of its manager, of which the first comes too early (R-R241). */
const managerPollInterval = 500 * millisecond;

/** Call it when a manager has restarted from its disk, before its agent starts. */
export function beginManagerStartup(context: NodeContext, memory: NodeMemory): void {
  memory.managerStarting = true;
  context.later(managerPollInterval, { kind: 'node.manager-ready' });
}

export function beginStartup(context: NodeContext, config: NodeConfig, memory: NodeMemory): void {
  const awaitsSwarm = memory.agent !== undefined;
  const swarmLimit = awaitsSwarm ? context.later(swarmTimeout, { kind: 'node.startup-limit' }) : undefined;
  memory.startup = { swarmLimit, containers: [] };
  restartContainers(context, config, memory, (container) => !awaitsSwarm || !needsSwarm(container));
  continueStartup(context, config, memory);
}

/** Call it after every event while the daemon starts. */
export function continueStartup(context: NodeContext, config: NodeConfig, memory: NodeMemory): void {
  const { startup, daemon, agent } = memory;
  if (startup === undefined) return;
  if (agent?.sessionId !== '' && !memory.managerStarting) stopAwaitingSwarm(context, config, memory);
  const isStarting = (key: string): boolean => daemon.containers.get(key)?.phase === 'starting';
  if (startup.swarmLimit === undefined && !startup.containers.some(isStarting)) memory.startup = undefined;
}

export function stopAwaitingSwarm(context: NodeContext, config: NodeConfig, memory: NodeMemory): void {
  const { startup, shutdown } = memory;
  if (startup?.swarmLimit === undefined) return;
  context.cancel(startup.swarmLimit);
  startup.swarmLimit = undefined;
  if (shutdown === undefined) restartContainers(context, config, memory, needsSwarm);
}

function needsSwarm({ networks }: Container): boolean {
  return networks.some(({ scope }) => scope === 'swarm');
}

function restartContainers(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  isDue: (container: Container) => boolean,
): void {
  const agentContext = daemonContext(context, config, memory);
  memory.startup?.containers.push(...restartStandalone(agentContext, memory.daemon, isDue));
}
