// Endpoint gossip, modelled on libnetwork's NetworkDB: each node announces its own endpoints, and peers relay
// them in rounds, without any manager. Nothing is sent while there are no updates (R-N1). A node joins the
// gossip with its first networked container, or with the first request that it serves.

import { millisecond, second } from '../../model/duration.ts';
import { equalData } from '../../model/equal.ts';
import type {
  GossipMessage,
  NodeEndpoints,
  ServiceEndpoint,
  Suspicion,
} from '../../model/networking/traffic.ts';
import { assert } from '../../sim/assert.ts';
import type { AgentContext } from '../context.ts';
import type { AgentState } from '../state.ts';
import { balancersAreIdle, rebind } from './balancers.ts';
import { servicesOf } from './endpoint-changes.ts';
import { countMembers, gossipTargets, peersOf, sampleHosts, sortedPosition } from './peers.ts';
import { type NetworkState, recordOf, recordsOf } from './state.ts';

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
  const current = recordOf(state.network, context.host);
  if (current !== undefined && equalData(current.endpoints, endpoints)) return;
  if (current === undefined) join(context, state);
  storeRecord(context, state, ownRecord(context, current, (current?.version ?? 0) + 1, endpoints));
  const { network } = state;
  network.unprobedSince = endpoints.length === 0 ? undefined : (network.unprobedSince ?? context.now());
}

/**
 * Syncs over TCP every 30 s while no peer seems to know this node's endpoints, because the UDP gossip was
 * lost or its peers have restarted (R-N1). While any peer knows them, the syncs accompany its probes
 * (members.ts). This needs no timer of its own: an agent has an event every few seconds.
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
  context: AgentContext,
  previous: NodeEndpoints | undefined,
  version: number,
  endpoints: readonly ServiceEndpoint[],
): NodeEndpoints {
  const index = previous?.index ?? context.hostIndex();
  return {
    host: context.host,
    index,
    version,
    state: 'alive',
    endpoints,
    services: servicesOf(previous, endpoints),
  };
}

/** Starts a full state sync with each host. */
export function syncWith(context: AgentContext, state: AgentState, hosts: readonly string[]): void {
  if (hosts.length === 0) return;
  const records = recordsOf(state.network);
  for (const host of hosts) context.send(host, { kind: 'gossip.sync', records });
}

/** Merges the records of a gossip round. Most are retransmissions of the very objects that this node holds. */
export function mergeNews(context: AgentContext, state: AgentState, news: readonly NodeEndpoints[]): void {
  const { records } = state.network;
  for (const record of news) if (records[record.index] !== record) mergeRecord(context, state, record);
}

/** Merges a record from a peer. If it is new to this node, it is relayed. */
export function mergeRecord(context: AgentContext, state: AgentState, record: NodeEndpoints): void {
  const stored = state.network.records[record.index];
  if (record.host === context.host) {
    const isAccurate = record.state === 'alive' && equalData(record.endpoints, stored?.endpoints ?? []);
    if (record.version > (stored?.version ?? 0) || !isAccurate) refute(context, state, record.version);
  } else if (stored === undefined || record.version > stored.version || isNewFailure(record, stored)) {
    storeRecord(context, state, record);
  }
}

function isNewFailure(record: NodeEndpoints, stored: NodeEndpoints): boolean {
  return record.version === stored.version && record.state === 'failed' && stored.state === 'alive';
}

/** Refutes a wrong or outdated claim about this node by announcing a higher version. */
export function refute(context: AgentContext, state: AgentState, version: number): void {
  const current = recordOf(state.network, context.host);
  if (version < (current?.version ?? 0)) return;
  storeRecord(context, state, ownRecord(context, current, version + 1, current?.endpoints ?? []));
}

/** Stores a node's record, updates the balancers, and queues the record for gossip. */
export function storeRecord(context: AgentContext, state: AgentState, record: NodeEndpoints): void {
  const { members, records, liveMembers, news, roundsLeft, watch } = state.network;
  const { host, index } = record;
  while (records.length <= index) {
    records.push(undefined);
    roundsLeft.push(0);
  }
  const before = records[index];
  records[index] = record;
  if (before === undefined) members.set(host, index);
  if (record.state !== before?.state && host !== context.host) {
    if (record.state === 'alive') liveMembers.splice(sortedPosition(liveMembers, host), 0, host);
    else if (before !== undefined) liveMembers.splice(sortedPosition(liveMembers, host), 1);
  }
  if (record.state === 'failed') watch?.failed.set(host, context.now());
  const keepsServices = before?.state === record.state && before.services === record.services;
  if (!keepsServices || !balancersAreIdle(state.network))
    rebind(state.network, host, liveEndpoints(before), liveEndpoints(record));
  if (roundsLeft[index] === 0) news.push(index);
  roundsLeft[index] = retransmitRounds(context, state);
  startRounds(context, state);
}

/** Forgets a failed node. */
export function deleteRecord(network: NetworkState, { host, index }: NodeEndpoints): void {
  const { members, records, news, roundsLeft } = network;
  members.delete(host);
  records[index] = undefined;
  if (roundsLeft[index] !== 0) news.splice(news.indexOf(index), 1);
  roundsLeft[index] = 0;
}

/** The endpoints of a failed node are ignored. */
function liveEndpoints(record: NodeEndpoints | undefined): readonly ServiceEndpoint[] {
  return record === undefined || record.state === 'failed' ? noEndpoints : record.endpoints;
}

export function spreadSuspicion(context: AgentContext, state: AgentState, suspicion: Suspicion): void {
  state.network.suspicions.set(suspicion.host, { suspicion, rounds: retransmitRounds(context, state) });
  startRounds(context, state);
}

function retransmitRounds(context: AgentContext, state: AgentState): number {
  const members = countMembers(context, state);
  let rounds = roundsPerDigit;
  for (let power = 10; power <= members; power *= 10) rounds += roundsPerDigit;
  return rounds;
}

function startRounds(context: AgentContext, { network }: AgentState): void {
  network.newsTimer ??= context.later(gossipInterval, { kind: 'agent.network', what: 'news' });
}

/** Runs one gossip round: sends all queued updates to a few random peers. */
export function gossipRound(context: AgentContext, state: AgentState): void {
  const { network } = state;
  network.newsTimer = undefined;
  const records = takeNews(network);
  const suspicions: Suspicion[] = [];
  for (const [host, { suspicion, rounds }] of network.suspicions) {
    suspicions.push(suspicion);
    if (rounds > 1) network.suspicions.set(host, { suspicion, rounds: rounds - 1 });
    else network.suspicions.delete(host);
  }
  const message: GossipMessage = { kind: 'gossip.news', records, suspicions };
  for (const host of sampleHosts(context, gossipTargets(context, state), fanOut)) context.send(host, message);
  if (network.news.length > 0 || network.suspicions.size > 0) startRounds(context, state);
}

/** Returns the records of this round, and removes from the queue each record that has had its last round. */
function takeNews({ records, news, roundsLeft }: NetworkState): readonly NodeEndpoints[] {
  let kept = 0;
  const taken = news.map((index) => {
    const record = records[index];
    assert(record !== undefined, 'a gossip update describes a known node');
    const rounds = (roundsLeft[index] ?? 0) - 1;
    roundsLeft[index] = rounds;
    if (rounds > 0) news[kept++] = index;
    return record;
  });
  news.length = kept;
  return taken;
}
