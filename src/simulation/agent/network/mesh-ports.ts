// The published ports that the routing mesh holds on a node (R-N28).

import type { Protocol } from '../../model/networking/traffic.ts';
import type { AgentState } from '../state.ts';
import { backendsOf, balancerOfPort } from './balancers.ts';
import { hasGossipKeys, informedNetwork, type PeerContext } from './informed-peers.ts';
import type { Balancer, NetworkState } from './state.ts';

/**
 * The state by which a node routes every request to a published port, whether it comes from the workload or from a
 * condition. Undefined if the node refuses the request, because it has had no session or does not know the port (R-N30).
 */
export function networkOfPort(
  context: PeerContext,
  state: AgentState,
  port: number,
  protocol: Protocol,
): NetworkState | undefined {
  if (!hasGossipKeys(state)) return undefined;
  const knowsPort = (network: NetworkState): boolean => balancerOfPort(network, port, protocol) !== undefined;
  const network = informedNetwork(context, state, knowsPort);
  return knowsPort(network) ? network : undefined;
}

/** The load balancer that keeps the node's containers from a port, if the mesh publishes that port. */
export function meshBalancer(
  context: PeerContext,
  state: AgentState,
  port: number,
  protocol: Protocol,
): Balancer | undefined {
  const network = networkOfPort(context, state, port, protocol);
  const balancer = network && balancerOfPort(network, port, protocol);
  return balancer && hasContainer(context, network, balancer) ? balancer : undefined;
}

/**
 * Whether a balancer has a container that is not known to have exited. This peeks at the container's agent, because a
 * real replacement binds its ports after gossip has reported the exit, whereas a simulated one binds them at once.
 */
function hasContainer(context: PeerContext, network: NetworkState, balancer: Balancer): boolean {
  return [...backendsOf(network, balancer)].some(([taskId, { host }]) => {
    const agent = context.peekAgent(host);
    return agent === undefined || agent.containers.get(taskId)?.phase === 'running';
  });
}
