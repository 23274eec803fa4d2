// The published ports that the routing mesh holds on a node (R-N28). A real node learns of them by gossip, from the
// start of its engine. A simulated node joins the gossip only when it needs to, and not merely because a container binds
// a port. Until then it reads the load balancers of its peers directly, which costs no event.

import type { Protocol } from '../../model/networking/traffic.ts';
import type { AgentContext } from '../context.ts';
import type { AgentState } from '../state.ts';
import { backendsOf, balancerOfPort } from './balancers.ts';
import type { Balancer, NetworkState } from './state.ts';

export type MeshContext = Pick<AgentContext, 'host' | 'hosts' | 'peekAgent'>;

/** The load balancer that gets the node's requests for a port, if the mesh publishes that port. */
export function meshBalancer(
  context: MeshContext,
  state: AgentState,
  port: number,
  protocol: Protocol,
): Balancer | undefined {
  const { network, sessionId } = state;
  const heldBy = (view: NetworkState): Balancer | undefined => {
    const balancer = balancerOfPort(view, port, protocol);
    return balancer && hasContainer(context, view, balancer) ? balancer : undefined;
  };
  const localBalancer = heldBy(network);
  const hasSynced = network.members.has(context.host) && network.joinTimer === undefined;
  // A node gets the keys for gossip with its first session.
  if (localBalancer !== undefined || hasSynced || sessionId === '') return localBalancer;
  for (const peer of informedPeers(context, state)) {
    const balancer = heldBy(peer.network);
    if (balancer !== undefined) return balancer;
  }
  return undefined;
}

/**
 * Whether a balancer has a container that is not known to have exited. This peeks at the container's agent, because a
 * real replacement binds its ports after gossip has reported the exit, whereas a simulated one binds them at once.
 */
function hasContainer(context: MeshContext, network: NetworkState, balancer: Balancer): boolean {
  return [...backendsOf(network, balancer)].some(([taskId, { host }]) => {
    const agent = context.peekAgent(host);
    return agent === undefined || agent.containers.get(taskId)?.phase === 'running';
  });
}

/** The agents of the managers, which receive all updates, or of the other nodes if no manager is reachable. */
function informedPeers(context: MeshContext, state: AgentState): readonly AgentState[] {
  const agentsOn = (hosts: readonly string[]): readonly AgentState[] =>
    hosts.flatMap((host) => context.peekAgent(host) ?? []).filter((peer) => sharesManager(state, peer));
  const managers = agentsOn([...state.remotes.keys()]);
  return managers.length > 0 ? managers : agentsOn(context.hosts());
}

/** Whether two agents are in the same swarm. It compares managers' node IDs, which differ between swarms. */
export function sharesManager(one: AgentState, other: AgentState): boolean {
  for (const [host, { peer }] of one.remotes)
    if (other.remotes.get(host)?.peer.nodeId === peer.nodeId) return true;
  return false;
}
