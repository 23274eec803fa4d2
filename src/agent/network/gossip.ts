// Endpoint gossip, modelled on libnetwork's NetworkDB: each node announces its own endpoints, and peers relay
// them in rounds, without any manager. Nothing is sent while there are no updates (R-N1). A node joins the
// gossip with its first networked container or its first request.

import { millisecond, second } from '../../model/duration.ts';
import { equalData } from '../../model/equal.ts';
import type { GossipMessage, NodeEndpoints, ServiceEndpoint, Suspicion } from '../../model/traffic.ts';
import type { AgentContext } from '../context.ts';
import type { AgentState } from '../state.ts';
import { rebind } from './balancers.ts';

/** The interval between gossip rounds. */
const gossipInterval = 200 * millisecond;
/** The interval between join attempts. */
const joinRetryInterval = second;
/** The interval between full state syncs. */
const syncInterval = 30 * second;
/** How many peers receive each round. */
const fanOut = 3;
/** An update is retransmitted for this many rounds per decimal digit of the node count. */
const roundsPerDigit = 4;

const noEndpoints: readonly ServiceEndpoint[] = [];

/** Announces this node's endpoints if they have changed. The first call joins the gossip. */
export function announce(
  context: AgentContext,
  state: AgentState,
  endpoints: readonly ServiceEndpoint[],
): void {
  const own = state.network.nodes.get(context.host);
  if (own !== undefined && equalData(own.endpoints, endpoints)) return;
  if (own === undefined) join(context, state);
  storeRecord(context, state, ownRecord(context, (own?.version ?? 0) + 1, endpoints));
  const { network } = state;
  network.unprobedSince = endpoints.length === 0 ? undefined : (network.unprobedSince ?? context.now());
}

/**
 * Syncs over TCP every 30 s while no peer seems to know this node's endpoints, because the UDP gossip was
 * lost (R-N1). Once any peer knows them, the syncs accompany its probes (members.ts). This needs no timer of
 * its own: an agent has an event every few seconds.
 */
export function syncIfUnprobed(context: AgentContext, state: AgentState): void {
  const { network } = state;
  if (network.unprobedSince === undefined || context.now() - network.unprobedSince < syncInterval) return;
  network.unprobedSince = context.now();
  if (network.watch === undefined) syncWith(context, state, sampleHosts(context, peersOf(context, state), 1));
}

/**
 * Syncs with all peers, every second until one replies. Without retries, a node that was cut off when it
 * joined would miss all earlier updates.
 */
export function join(context: AgentContext, state: AgentState): void {
  const peers = peersOf(context, state);
  if (peers.length === 0) return;
  syncWith(context, state, peers);
  state.network.joinTimer = context.later(joinRetryInterval, { kind: 'agent.network', what: 'join' });
}

/** Stops the join retries, because a peer has replied. */
export function stopJoinRetries(context: AgentContext, { network }: AgentState): void {
  if (network.joinTimer === undefined) return;
  context.cancel(network.joinTimer);
  network.joinTimer = undefined;
}

function ownRecord(
  { host }: AgentContext,
  version: number,
  endpoints: readonly ServiceEndpoint[],
): NodeEndpoints {
  return { host, version, state: 'alive', endpoints };
}

/** All other nodes that this node knows, failed or not: gossip members and managers. Sorted. */
export function peersOf(context: AgentContext, state: AgentState): readonly string[] {
  const hosts = new Set([...state.network.nodes.keys(), ...state.remotes.keys()]);
  hosts.delete(context.host);
  return [...hosts].sort((a, b) => (a < b ? -1 : 1));
}

/** Like `peersOf`, without the failed nodes. This runs in every gossip round, so it does not sort. */
function livePeersOf({ host }: AgentContext, { network, remotes }: AgentState): readonly string[] {
  const peers = network.liveMembers.slice();
  for (const manager of remotes.keys()) {
    if (manager !== host && !network.nodes.has(manager)) insertSorted(peers, manager);
  }
  return peers;
}

function insertSorted(hosts: string[], host: string): void {
  let low = 0;
  for (let high = hosts.length; low < high; ) {
    const middle = (low + high) >>> 1;
    if ((hosts[middle] ?? host) < host) low = middle + 1;
    else high = middle;
  }
  hosts.splice(low, 0, host);
}

/** Starts a full state sync with each host. */
export function syncWith(context: AgentContext, state: AgentState, hosts: readonly string[]): void {
  if (hosts.length === 0) return;
  const records = recordsOf(state);
  for (const host of hosts) context.send(host, { kind: 'gossip.sync', records });
}

export function recordsOf(state: AgentState): readonly NodeEndpoints[] {
  return [...state.network.nodes.values()];
}

/** Merges a record from a peer. If it is new to this node, it is relayed. */
export function mergeRecord(context: AgentContext, state: AgentState, record: NodeEndpoints): void {
  const known = state.network.nodes.get(record.host);
  // Most records are retransmissions of the very object that this node holds.
  if (record === known) return;
  if (record.host === context.host) {
    const isAccurate = record.state === 'alive' && equalData(record.endpoints, known?.endpoints ?? []);
    if (record.version > (known?.version ?? 0) || !isAccurate) refute(context, state, record.version);
  } else if (known === undefined || record.version > known.version || isNewFailure(record, known)) {
    storeRecord(context, state, record);
  }
}

function isNewFailure(record: NodeEndpoints, known: NodeEndpoints): boolean {
  return record.version === known.version && record.state === 'failed' && known.state === 'alive';
}

/** Refutes a wrong or outdated claim about this node by announcing a higher version. */
export function refute(context: AgentContext, state: AgentState, version: number): void {
  const own = state.network.nodes.get(context.host);
  if (version < (own?.version ?? 0)) return;
  storeRecord(context, state, ownRecord(context, version + 1, own?.endpoints ?? []));
}

/** Stores a node's record, updates the balancers, and queues the record for gossip. */
export function storeRecord(context: AgentContext, state: AgentState, record: NodeEndpoints): void {
  const { nodes, liveMembers, news, watch } = state.network;
  const { host } = record;
  const before = nodes.get(host);
  nodes.set(host, record);
  if (record.state !== before?.state && host !== context.host) {
    if (record.state === 'alive') insertSorted(liveMembers, host);
    else if (before !== undefined) liveMembers.splice(liveMembers.indexOf(host), 1);
  }
  if (record.state === 'failed') watch?.failed.set(host, context.now());
  rebind(state.network, host, liveEndpoints(before), liveEndpoints(record));
  news.set(host, { record, rounds: retransmitRounds(state) });
  startRounds(context, state);
}

/** The endpoints of a failed node are ignored. */
function liveEndpoints(record: NodeEndpoints | undefined): readonly ServiceEndpoint[] {
  return record === undefined || record.state === 'failed' ? noEndpoints : record.endpoints;
}

export function spreadSuspicion(context: AgentContext, state: AgentState, suspicion: Suspicion): void {
  state.network.suspicions.set(suspicion.host, { suspicion, rounds: retransmitRounds(state) });
  startRounds(context, state);
}

function retransmitRounds({ network }: AgentState): number {
  return roundsPerDigit * String(network.nodes.size).length;
}

function startRounds(context: AgentContext, { network }: AgentState): void {
  network.newsTimer ??= context.later(gossipInterval, { kind: 'agent.network', what: 'news' });
}

/** Runs one gossip round: sends all queued updates to a few random peers. */
export function gossipRound(context: AgentContext, state: AgentState): void {
  const { network } = state;
  network.newsTimer = undefined;
  const records: NodeEndpoints[] = [];
  for (const update of network.news.values()) {
    records.push(update.record);
    update.rounds -= 1;
    if (update.rounds === 0) network.news.delete(update.record.host);
  }
  const suspicions: Suspicion[] = [];
  for (const [host, { suspicion, rounds }] of network.suspicions) {
    suspicions.push(suspicion);
    if (rounds > 1) network.suspicions.set(host, { suspicion, rounds: rounds - 1 });
    else network.suspicions.delete(host);
  }
  const message: GossipMessage = { kind: 'gossip.news', records, suspicions };
  for (const host of sampleHosts(context, livePeersOf(context, state), fanOut)) context.send(host, message);
  if (network.news.size > 0 || network.suspicions.size > 0) startRounds(context, state);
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
