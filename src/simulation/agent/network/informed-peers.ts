// A real node takes part in the gossip from its first session on. To save events, a simulated node joins only when it
// has a networked container or serves a request. Until it has synced, it reads the state of a peer that knows what the
// real node would know.

import type { AgentContext } from '../context.ts';
import type { AgentState } from '../state.ts';
import type { NetworkState } from './state.ts';

export type PeerContext = Pick<AgentContext, 'host' | 'hosts' | 'peekAgent'>;

/** A node gets the keys of the gossip with its first session since its engine started (R-N30). */
export function hasGossipKeys({ sessionId, network }: AgentState): boolean {
  return sessionId !== '' || network.hasKeptKeys === true;
}

/**
 * The state that stands for what a node knows: its own if it has synced, or else that of a peer for which `knows`
 * is true. A peer that has synced is preferred, because the others may have missed updates.
 */
export function informedNetwork(
  context: PeerContext,
  state: AgentState,
  knows: (network: NetworkState) => boolean,
): NetworkState {
  if (hasSynced(context.host, state.network)) return state.network;
  let unsynced = knows(state.network) ? state.network : undefined;
  for (const hosts of candidatesOf(context, state)) {
    for (const host of hosts) {
      const peer = context.peekAgent(host);
      if (peer === undefined || !knows(peer.network) || !sharesManager(state, peer)) continue;
      if (hasSynced(host, peer.network)) return peer.network;
      unsynced ??= peer.network;
    }
  }
  return unsynced ?? state.network;
}

function hasSynced(host: string, { members, joinTimer }: NetworkState): boolean {
  return members.has(host) && joinTimer === undefined;
}

/** The other managers, which receive all updates, and the members that they know. All hosts if there is no such manager. */
function candidatesOf(context: PeerContext, state: AgentState): readonly Iterable<string>[] {
  const candidates: Iterable<string>[] = [];
  for (const host of state.remotes.keys()) {
    const manager = host === context.host ? undefined : context.peekAgent(host);
    if (manager !== undefined && hasGossipKeys(manager) && sharesManager(state, manager))
      candidates.push([host], manager.network.members.keys());
  }
  return candidates.length > 0 ? candidates : [context.hosts()];
}

/** Whether two agents are in the same swarm. It compares managers' node IDs, which differ between swarms. */
function sharesManager(one: AgentState, other: AgentState): boolean {
  for (const [host, { peer }] of one.remotes)
    if (other.remotes.get(host)?.peer.nodeId === peer.nodeId) return true;
  return false;
}
