// A simulated node joins the gossip only when it first needs it, whereas a real one joins when its engine starts. So
// its first requests wait for an initial sync, which the state calls `introduction`:
//
//   1. The node announces itself to the managers, and waits for their endpoints.
//   2. Without an answer after 100 ms, it asks other machines instead (`recall`).
//   3. With the first answer, or after 1 s, it routes the waiting requests with what it knows.
//
// A probe must not change the run, so it starts no sync. It is routed with what a peer knows (`networkForProbe`).

import { millisecond, second } from '../../model/duration.ts';
import type { AgentContext } from '../context.ts';
import type { AgentState } from '../state.ts';
import { balance } from './forward.ts';
import { announce } from './gossip.ts';
import { peersOf, sampleHosts } from './peers.ts';
import { largeSwarm, type Waiting } from './state.ts';

const initialSyncTimeout = second;
const managersTimeout = 100 * millisecond;
/** Step 2 asks at most this many machines, which is all of them unless the swarm is large. */
const maxRecalled = largeSwarm;

/** Sends a request to a service, at once or after the initial sync. */
export function sendToService(context: AgentContext, state: AgentState, waiting: Waiting): void {
  const { network } = state;
  if (waiting.probe === undefined && !network.members.has(context.host)) beginInitialSync(context, state);
  if (waiting.probe !== undefined || network.introduction === undefined) balance(context, state, waiting);
  else network.introduction.waiting.push(waiting);
}

/** Step 1: joins the gossip without endpoints. */
export function beginInitialSync(context: AgentContext, state: AgentState): void {
  const { network } = state;
  const needsSync = network.members.size === 0 && peersOf(context, state).length > 0;
  announce(context, state, []);
  if (!needsSync) return;
  const timer = context.later(managersTimeout, { kind: 'agent.network', what: 'recall' });
  network.introduction = { timer, waiting: [] };
}

/**
 * Step 2: asks the other machines. A real node has known them since its first session, and routes requests without any
 * manager (R-N1).
 */
export function recallPeers(context: AgentContext, state: AgentState): void {
  const { network, remotes: managers, sessionId } = state;
  if (network.introduction === undefined) return;
  const timer = context.later(initialSyncTimeout - managersTimeout, {
    kind: 'agent.network',
    what: 'introduction',
  });
  network.introduction = { ...network.introduction, timer };
  const hasHadSession = sessionId !== '';
  if (!hasHadSession) return;
  const others = context.hosts().filter((host) => host !== context.host && !managers.has(host));
  for (const host of sampleHosts(context, others, maxRecalled)) context.send(host, { kind: 'gossip.recall' });
}

/** Step 3: routes the waiting requests. */
export function endInitialSync(context: AgentContext, state: AgentState): void {
  const { introduction } = state.network;
  if (introduction === undefined) return;
  state.network.introduction = undefined;
  context.cancel(introduction.timer);
  for (const waiting of introduction.waiting) balance(context, state, waiting);
}
