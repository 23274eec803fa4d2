// Docker's loop that restarts a failed swarm node, which is the manager and the agent inside the daemon
// (R-R154). A manager that cannot start stops the agent too. The containers keep running, but the leader gets
// no heartbeats until the restart. The delay starts at 200 ms and doubles with each failure, up to 30 s.
//
// For example, a promoted worker behind a firewall fails to join the Raft group again and again. From about
// its eighth failure on (a delay of 25.6 s), it is silent for long enough to be listed as Down.
//
// The loop does not begin if the node fails in its first attempt after the engine's start. The node then stays
// stopped until the engine restarts.

import { closeSession, connect, watchDescription } from '../../agent/session.ts';
import { millisecond, second } from '../../model/duration.ts';
import type { NodeConfig, NodeMemory } from '../types.ts';
import { type NodeContext, withAgent } from './identity.ts';
import { listenError } from './listen.ts';

/** The failures of a swarm node. The engine remembers them until it restarts or the node leaves the swarm. */
export interface NodeFailure {
  /** Why the node last stopped; empty once it has started successfully. */
  error: string;
  /** The last delay before a restart, in microseconds. */
  readonly delay: number;
  /** The timer of the restart, while the node is stopped. */
  timer: number | undefined;
  /** The engine does not restart the node. */
  readonly isFinal?: true;
}

const firstDelay = 200 * millisecond;
const maxDelay = 30 * second;

/** Stops the node's agent, and schedules its restart unless the engine gives up. */
export function failSwarmNode(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  error: string,
): void {
  const delay = memory.failure === undefined ? firstDelay : Math.min(2 * memory.failure.delay, maxDelay);
  memory.joinedThrough = undefined;
  memory.failure = memory.awaitsFirstManager
    ? { error, delay, timer: undefined, isFinal: true }
    : { error, delay, timer: context.later(delay, { kind: 'node.restart-swarm' }) };
  withAgent(context, config, memory, closeSession);
  if (!memory.failure.isFinal || memory.renewal === undefined) return;
  context.cancel(memory.renewal.timer);
  memory.renewal = undefined;
}

/**
 * Starts the agent again. Returns false if the node has meanwhile begun to leave or to shut down, or if its manager
 * cannot listen. That failure comes before the agent has registered.
 */
export function restartAgent(context: NodeContext, config: NodeConfig, memory: NodeMemory): boolean {
  if (memory.failure === undefined || (memory.leaving ?? memory.shutdown) !== undefined) return false;
  const error =
    memory.identity?.role === 'manager' ? listenError(config, memory, memory.identity) : undefined;
  if (error !== undefined) {
    failSwarmNode(context, config, memory, error);
    return false;
  }
  memory.failure.timer = undefined;
  withAgent(context, config, memory, (agentContext, agent) => {
    watchDescription(agentContext, agent);
    connect(agentContext, agent);
  });
  return true;
}

/** Clears the error. Call it when the node's manager has started, or the node has become a worker. */
export function clearFailure(memory: NodeMemory): void {
  memory.awaitsFirstManager = undefined;
  if (memory.failure !== undefined) memory.failure.error = '';
}

/** Whether the swarm node has failed and waits for its own restart, or for that of its engine. */
export function awaitsRestart({ failure }: NodeMemory): boolean {
  return failure?.timer !== undefined || failure?.isFinal === true;
}

/** How long a removed manager waits for a worker certificate, twice, before it rejoins (R-R134). */
const removedWait = 16 * second;

/** Starts one of the two waits of a node whose manager has stopped because of a demotion. Its agent keeps running. */
export function awaitWorkerRole(context: NodeContext, { identity }: NodeMemory, again = false): void {
  if (identity !== undefined)
    context.later(removedWait, { kind: 'node.expelled', nodeId: identity.nodeId, again });
}
