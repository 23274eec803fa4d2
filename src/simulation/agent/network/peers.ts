// Which peers a node gossips with and probes.

import { second } from '../../model/duration.ts';
import type { AgentContext } from '../context.ts';
import type { AgentState } from '../state.ts';
import { largeSwarm, recordOf } from './state.ts';

/**
 * The distances from a node to its neighbours on the ring of all live peers, as fractions of the ring. They are
 * irregular, so that a few hops reach every node.
 */
const neighbourDistances = [0, 0.013, 0.047, 0.109, 0.191, 0.277, 0.367, 0.487, 0.563, 0.691, 0.797, 0.929];
/** A node that suspects more peers than this may be cut off from its neighbours. */
const maxSuspectedWithNeighbours = 3;

/** For this long, a failed node still counts as a member (memberlist: `GossipToTheDeadTime`). */
const failedMemberTime = 30 * second;

/** The size of the swarm, on which the timeouts and retransmissions of gossip depend (R-N3). */
export function countMembers(context: AgentContext, { network }: AgentState): number {
  let count = network.liveMembers.length + (network.members.has(context.host) ? 1 : 0);
  for (const [host, failedAt] of network.watch?.failed ?? [])
    if (context.now() - failedAt <= failedMemberTime && recordOf(network, host)?.state === 'failed')
      count += 1;
  return count;
}

/** All other nodes that this node knows, failed or not: gossip members and managers. Sorted. */
export function peersOf(context: AgentContext, state: AgentState): readonly string[] {
  const hosts = new Set([...state.network.members.keys(), ...state.remotes.keys()]);
  hosts.delete(context.host);
  return [...hosts].sort((a, b) => (a < b ? -1 : 1));
}

/** The targets of gossip rounds: live members, and managers that have not joined the gossip. */
export function gossipTargets(context: AgentContext, state: AgentState): readonly string[] {
  const { liveMembers, members } = state.network;
  let peers = liveMembers;
  for (const manager of state.remotes.keys()) {
    if (manager !== context.host && !members.has(manager))
      peers = peers.toSpliced(sortedPosition(peers, manager), 0, manager);
  }
  return contactsAmong(context, state, peers);
}

/**
 * The peers that a node picks from. A real node picks from all. In a large swarm that would create a simulated
 * link for every pair of nodes, so each node keeps to twelve neighbours unless it suspects a partition. Every
 * node is the neighbour of twelve others, and so gets as many updates and probes as a real one.
 * @param peers sorted
 */
export function contactsAmong(
  { host }: AgentContext,
  { network }: AgentState,
  peers: readonly string[],
): readonly string[] {
  if (peers.length < largeSwarm || (network.watch?.suspected.size ?? 0) > maxSuspectedWithNeighbours)
    return peers;
  const next = sortedPosition(peers, host);
  return neighbourDistances.map(
    (distance) => peers[(next + Math.ceil(distance * peers.length)) % peers.length] ?? host,
  );
}

/** The position that a host has, or would have, among sorted hosts. */
export function sortedPosition(hosts: readonly string[], host: string): number {
  let low = 0;
  let high = hosts.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((hosts[middle] ?? host) < host) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** A random sample of `count` hosts, or all of them if there are no more than that. */
export function sampleHosts(
  context: AgentContext,
  hosts: readonly string[],
  count: number,
): readonly string[] {
  if (hosts.length <= count) return hosts;
  const remaining = [...hosts];
  const drawn: string[] = [];
  while (drawn.length < count)
    drawn.push(...remaining.splice(context.random(`gossip/${context.host}`, remaining.length), 1));
  return drawn;
}
