// Failure detection, modelled on memberlist (SWIM with Lifeguard's suspicion timeouts). Each node probes one
// peer per second. A peer that does not respond is suspected, and declared failed unless it refutes in time.
// The timeout is short if others confirm the suspicion and long if none do, so that a node that is itself cut
// off does not declare all others failed at once (R-N2, R-N3). A node probes only while some peer has
// endpoints (addresses of containers on overlays). The detector's state is `network.watch`.

import { hour, millisecond, second } from '../../model/duration.ts';
import type { GossipMessage, NodeEndpoints, Suspicion } from '../../model/networking/traffic.ts';
import type { AgentContext } from '../context.ts';
import type { AgentState } from '../state.ts';
import {
  deleteRecord,
  join,
  mergeNews,
  mergeRecord,
  refute,
  spreadSuspicion,
  stopJoinRetries,
  storeRecord,
  syncWith,
} from './gossip.ts';
import { contactsAmong, countMembers, sampleHosts } from './peers.ts';
import { recordOf, recordsOf, type Suspected, type Watch } from './state.ts';

export const probeInterval = second;
/** After this long without a response, indirect probes are sent. */
const probeTimeout = 500 * millisecond;
/** How many peers are asked for an indirect probe. */
const indirectProbes = 3;
/** The minimum suspicion timeout in probe intervals. It grows in swarms of more than ten nodes. */
const suspicionMultiplier = 4;
/** The maximum suspicion timeout, without confirmations, as a multiple of the minimum. */
const maxSuspicionMultiplier = 6;
/** A full state sync accompanies every Nth probe. */
export const probesPerSync = 30;
/** A failed node is removed after this long (R-N4). */
const reapTime = 24 * hour;

const probeStreams = new Map<string, string>();

/** The name of a node's random stream. Every probe needs it, and looking up a newly built string is slow. */
function probeStream({ host }: AgentContext): string {
  let name = probeStreams.get(host);
  if (name === undefined) {
    name = `probe/${host}`;
    probeStreams.set(host, name);
  }
  return name;
}

/** Starts probing if any peer has endpoints. Call it after every gossip message. */
export function startProbing(context: AgentContext, state: AgentState): void {
  const { network } = state;
  if (network.watch !== undefined || !peersHaveEndpoints(context, state)) return;
  network.watch = {
    turns: [],
    probed: undefined,
    count: context.random(probeStream(context), probesPerSync),
    suspected: new Map(),
    failed: new Map(),
  };
  const stagger = context.random(probeStream(context), probeInterval);
  context.later(stagger, { kind: 'agent.network', what: 'probe' });
}

function peersHaveEndpoints({ host }: AgentContext, { network }: AgentState): boolean {
  return network.records.some(
    (record) => record !== undefined && record.host !== host && record.endpoints.length > 0,
  );
}

/** Runs once per probe interval: suspects the last target if it has not responded, and probes the next one. */
export function probe(context: AgentContext, state: AgentState): void {
  const { network } = state;
  const { watch } = network;
  if (watch === undefined) return;
  const unresponsive = watch.probed?.host;
  watch.probed = undefined;
  if (unresponsive !== undefined) {
    const version = recordOf(network, unresponsive)?.version ?? 0;
    suspect(context, state, { host: unresponsive, version, from: context.host });
  }
  reapFailed(context, state, watch);
  if (!peersHaveEndpoints(context, state)) {
    for (const { timer } of watch.suspected.values()) context.cancel(timer);
    network.watch = undefined;
    return;
  }
  context.later(probeInterval, { kind: 'agent.network', what: 'probe' });
  watch.count += 1;
  const host = nextProbeTarget(context, state, watch);
  if (host !== undefined) {
    const timer = context.later(probeTimeout, { kind: 'agent.network', what: 'silence' });
    watch.probed = { host, timer };
    // A suspected node is told so in the probe, so that it can refute.
    const suspected = watch.suspected.get(host)?.version;
    const ping = { kind: 'gossip.ping', for: context.host } as const;
    context.send(host, suspected === undefined ? ping : { ...ping, suspected });
    if (watch.count % probesPerSync === 0) syncWith(context, state, [host]);
  }
  if (watch.failed.size > 0) syncWith(context, state, sampleHosts(context, [...watch.failed.keys()], 1));
}

/** Each pass probes every contact once, in random order. */
function nextProbeTarget(context: AgentContext, state: AgentState, watch: Watch): string | undefined {
  const { network } = state;
  const isAlive = (host: string) => recordOf(network, host)?.state === 'alive';
  if (!watch.turns.some(isAlive))
    watch.turns.splice(0, watch.turns.length, ...contactsAmong(context, state, network.liveMembers));
  while (watch.turns.length > 0) {
    const [host] = watch.turns.splice(context.random(probeStream(context), watch.turns.length), 1);
    if (host !== undefined && isAlive(host)) return host;
  }
  return undefined;
}

function reapFailed(context: AgentContext, { network }: AgentState, { failed }: Watch): void {
  for (const [host, at] of failed) {
    const record = recordOf(network, host);
    if (record?.state !== 'failed') failed.delete(host);
    else if (context.now() - at >= reapTime) {
      failed.delete(host);
      deleteRecord(network, record);
    }
  }
}

/** The direct probe has timed out: asks peers for indirect probes, and tries TCP. */
export function probeIndirectly(context: AgentContext, state: AgentState): void {
  const { liveMembers, watch } = state.network;
  if (watch?.probed === undefined) return;
  const { host: about } = watch.probed;
  const helpers = liveMembers.filter((host) => host !== about && !watch.suspected.has(host));
  for (const helper of sampleHosts(context, helpers, indirectProbes))
    context.send(helper, { kind: 'gossip.ask', about });
  context.send(about, { kind: 'gossip.dial' });
}

/** Ends the pending probe of a host that has responded, directly or indirectly. */
function acknowledgeProbe(context: AgentContext, state: AgentState, host: string): void {
  const { watch } = state.network;
  if (watch?.probed?.host !== host) return;
  context.cancel(watch.probed.timer);
  watch.probed = undefined;
}

/** Records that a peer has probed this node, if the time since the last probe is being tracked. */
function recordProbe(context: AgentContext, { network }: AgentState): void {
  if (network.unprobedSince !== undefined) network.unprobedSince = context.now();
}

export function handleGossip(
  context: AgentContext,
  state: AgentState,
  from: string,
  message: GossipMessage,
): void {
  const hadJoined = state.network.members.has(context.host);
  switch (message.kind) {
    case 'gossip.news':
      mergeNews(context, state, message.records);
      for (const suspicion of message.suspicions) suspect(context, state, suspicion);
      if (!hadJoined) joinIfRefuted(context, state);
      return;
    case 'gossip.sync':
      context.send(from, { kind: 'gossip.synced', records: recordsOf(state.network) });
      mergeFullState(context, state, message.records);
      return;
    case 'gossip.synced':
      stopJoinRetries(context, state);
      mergeFullState(context, state, message.records);
      return;
    case 'gossip.ping':
      recordProbe(context, state);
      context.send(from, { kind: 'gossip.pong', for: message.for });
      if (message.suspected !== undefined) refute(context, state, message.suspected);
      if (hadJoined) return;
      // This node has restarted, and the peer remembers its earlier state.
      syncWith(context, state, [from]);
      joinIfRefuted(context, state);
      return;
    case 'gossip.pong':
      if (message.for === context.host) acknowledgeProbe(context, state, from);
      else context.send(message.for, { kind: 'gossip.alive', about: from });
      return;
    case 'gossip.ask':
      context.send(message.about, { kind: 'gossip.ping', for: from });
      return;
    case 'gossip.alive':
      acknowledgeProbe(context, state, message.about);
      return;
    case 'gossip.dial':
      recordProbe(context, state);
      context.send(from, { kind: 'gossip.dialed' });
      return;
    case 'gossip.dialed':
      acknowledgeProbe(context, state, from);
  }
}

/**
 * Fetches the state of the peers if this restarted node has announced itself by refuting a claim about its
 * earlier run. A real node fetches it when its engine starts (memberlist: `Join`; NetworkDB: `JoinNetwork`).
 */
function joinIfRefuted(context: AgentContext, state: AgentState): void {
  if (state.network.members.has(context.host)) join(context, state);
}

/** Merges the records of a full sync. They may be stale, so a node that the peer considers failed is only suspected. */
export function mergeFullState(
  context: AgentContext,
  state: AgentState,
  records: readonly NodeEndpoints[],
): void {
  for (const record of records) {
    const { host, version } = record;
    if (host === context.host || record.state === 'alive') mergeRecord(context, state, record);
    else if (recordOf(state.network, host)?.state === 'alive') {
      mergeRecord(context, state, { ...record, state: 'alive' });
      suspect(context, state, { host, version, from: context.host });
    }
  }
}

function suspect(context: AgentContext, state: AgentState, suspicion: Suspicion): void {
  const { network } = state;
  const { host, version, from } = suspicion;
  if (host === context.host) {
    refute(context, state, version);
    return;
  }
  const record = recordOf(network, host);
  const { watch } = network;
  if (watch === undefined || record === undefined || record.state === 'failed' || version < record.version)
    return;
  const old = watch.suspected.get(host);
  if (old !== undefined && old.version >= version) {
    // `by` has the first accuser and each node that has confirmed. Only `wanted` confirmations count.
    if (old.by.size > old.wanted || old.by.has(from)) return;
    old.by.add(from);
    context.cancel(old.timer);
    old.timer = startSuspicionTimer(context, state, host, old);
  } else {
    if (old !== undefined) context.cancel(old.timer);
    // Two confirmations are expected if there are two other nodes to give them.
    const wanted = countMembers(context, state) - 2 < 2 ? 0 : 2;
    const suspected = { version, since: context.now(), by: new Set([from]), wanted, timer: 0 };
    suspected.timer = startSuspicionTimer(context, state, host, suspected);
    watch.suspected.set(host, suspected);
  }
  spreadSuspicion(context, state, suspicion);
}

/** How far n of two confirmations move the timeout from its maximum to its minimum: log(n + 1) / log(3). */
const confirmationShares = [0, 0.6309, 1];

function startSuspicionTimer(
  context: AgentContext,
  state: AgentState,
  host: string,
  suspected: Suspected,
): number {
  const min =
    suspicionMultiplier * Math.max(1, decimalLogarithm(countMembers(context, state))) * probeInterval;
  const max = maxSuspicionMultiplier * min;
  const share = suspected.wanted === 0 ? 1 : (confirmationShares[suspected.by.size - 1] ?? 1);
  const wait = Math.round(max - share * (max - min));
  const remaining = Math.max(0, suspected.since + wait - context.now());
  return context.later(remaining, { kind: 'agent.network', what: 'given-up', host });
}

/** log10 to three digits, with basic arithmetic only, because engines may round `Math.log10` differently. */
function decimalLogarithm(number: number): number {
  let rest = number;
  let logarithm = 0;
  for (; rest >= 10; rest /= 10) logarithm += 1;
  for (let bit = 0.5; bit > 0.0005; bit /= 2) {
    rest *= rest;
    if (rest >= 10) {
      rest /= 10;
      logarithm += bit;
    }
  }
  return logarithm;
}

/** Declares a suspected node failed when its suspicion times out. */
export function declareFailed(context: AgentContext, state: AgentState, host: string): void {
  const { watch } = state.network;
  const record = recordOf(state.network, host);
  const suspected = watch?.suspected.get(host);
  watch?.suspected.delete(host);
  if (record === undefined || suspected === undefined) return;
  // The node has refuted the suspicion, or a peer has declared it failed already.
  if (record.version > suspected.version || record.state === 'failed') return;
  context.note({ kind: 'network.gave-up', node: host });
  storeRecord(context, state, { ...record, state: 'failed' });
}
