// Gives each periodic timer of a swarm a random phase, as if the machines had joined at unrelated moments long ago.
// No virtual time passes, so the times in a script or plan mean the same with every seed.
//
// Some timers are two ends of one exchange, and move together. For example, if a node's last heartbeat is now taken
// to be 2 s old, its agent sends the next one 2 s sooner, and the dispatcher's grace period also ends 2 s sooner.
// An exchange that a fault has already interrupted keeps its timers, because its last message lies in the past.

import { probeInterval, probesPerSync } from '../agent/network/members.ts';
import { descriptionInterval } from '../agent/session.ts';
import type { AgentState } from '../agent/state.ts';
import { batchInterval } from '../manager/dispatcher/batch.ts';
import { graceNormal, periodJitter } from '../manager/dispatcher/nodes.ts';
import type { DispatcherState } from '../manager/dispatcher/state.ts';
import { tickInterval } from '../manager/manager.ts';
import type { ManagerState } from '../manager/state.ts';
import { NONE } from '../raft/index.ts';
import { readClock } from '../sim/clock.ts';
import type { PhaseContext, TimerMove } from '../sim/context.ts';
import { canCall } from './ports.ts';
import type { NodeMemory, SwarmTypes } from './types.ts';

type Context = PhaseContext<SwarmTypes>;

/** The nodes that run and are not frozen, by host. */
type Nodes = ReadonlyMap<string, NodeMemory>;

export function drawPhases(context: Context): TimerMove<SwarmTypes> {
  const { world } = context;
  const nodes = new Map<string, NodeMemory>();
  for (const host of world.hostNames()) {
    const memory = world.stateOf(host);
    if (memory?.role === 'node' && !world.isPaused(host)) nodes.set(host, memory);
  }
  /** By manager, how long ago its last tick was. */
  const tickAges = new Map<string, number>();
  for (const [host, { manager }] of nodes)
    if (manager !== undefined) tickAges.set(host, draw(context, host, tickInterval));
  /** By timer ID, the time until it is due. */
  const delays = new Map<number, number>();
  for (const [host, { manager }] of nodes) {
    const dispatcher = manager?.leadership?.reactors?.dispatcher;
    if (manager === undefined || dispatcher === undefined) continue;
    drawRaftCounters(context, manager, nodes, tickAges);
    drawHeartbeats(context, dispatcher, host, nodes, delays);
    if (context.isIdle) dispatcher.batch.wroteAt -= draw(context, host, batchInterval);
  }
  return ({ to: host, seq, body }) => {
    const memory = nodes.get(host);
    if (memory === undefined) return undefined;
    if (body.kind === 'manager.tick') return tickInterval - (tickAges.get(host) ?? 0);
    if (body.kind === 'agent.description') return 1 + draw(context, host, descriptionInterval);
    if (body.kind === 'agent.network' && body.what === 'probe') return drawProbe(context, host, memory.agent);
    return delays.get(seq);
  };
}

function draw(context: Context, host: string, bound: number): number {
  return context.random(`phase/${host}`, bound);
}

/**
 * Picks the number of ticks since the leader's last heartbeat and quorum check at random, and sets the election timers
 * of its followers to match. Does nothing during a leadership transfer, or if the leader reaches no majority.
 */
function drawRaftCounters(
  context: Context,
  { raft, self: { host }, leadership }: ManagerState,
  nodes: Nodes,
  tickAges: ReadonlyMap<string, number>,
): void {
  const { heartbeatInterval, electionTimeout } = raft.config;
  const followers = [...nodes.values()].flatMap(({ manager }) =>
    manager?.raft.role === 'follower' &&
    manager.raft.leader === raft.id &&
    manager.raft.electionElapsed <= heartbeatInterval &&
    canCall(context.world, host, manager.self.host) &&
    canCall(context.world, manager.self.host, host)
      ? manager
      : [],
  );
  if (raft.transferTarget !== NONE || 2 * (followers.length + 1) <= raft.configuration.voters.length) return;
  raft.electionElapsed = draw(context, host, electionTimeout);
  raft.heartbeatElapsed = draw(context, host, heartbeatInterval);
  // Mark the followers as active, because the next quorum check may now come before their next response.
  for (const member of raft.progress)
    if (followers.some((follower) => follower.raft.id === member.id)) member.recentlyActive = true;

  // A write resets the followers' election timers as a heartbeat does.
  if (context.isIdle && leadership !== undefined) leadership.proposedAt = undefined;
  const now = readClock(context.world.hostOf(host).clock, context.now);
  const sinceWrite = now - (leadership?.proposedAt ?? Number.NEGATIVE_INFINITY);
  const silence = Math.min(sinceWrite, raft.heartbeatElapsed * tickInterval + (tickAges.get(host) ?? 0));
  for (const follower of followers) {
    const untilLastTick = silence - (tickAges.get(follower.self.host) ?? 0);
    const ticks = Math.max(0, Math.ceil(untilLastTick / tickInterval));
    follower.raft.electionElapsed = Math.min(ticks, follower.raft.randomizedElectionTimeout - 1);
  }
}

/**
 * For each node with a working session, picks the heartbeat period and the age of the last heartbeat at random. Adds
 * the resulting delays of the agent's heartbeat timer and the dispatcher's grace timer to `delays`.
 */
function drawHeartbeats(
  context: Context,
  dispatcher: DispatcherState,
  leader: string,
  nodes: Nodes,
  delays: Map<number, number>,
): void {
  for (const [host, { agent, identity }] of nodes) {
    const known = identity && dispatcher.nodes.get(identity.nodeId);
    if (agent?.session.phase !== 'open' || known?.timer === undefined) continue;
    const { manager, heartbeat } = agent.session;
    const isWorking =
      known.session?.id === agent.sessionId &&
      nodes.has(manager) &&
      canCall(context.world, host, manager) &&
      canCall(context.world, manager, leader);
    if (!isWorking || 'call' in heartbeat) continue;
    // If the age exceeds the period, pick both again: a random moment is more likely to fall into a long period.
    let [period, age] = [0, 0];
    while (age >= period) {
      period = dispatcher.period - periodJitter + draw(context, host, 2 * periodJitter);
      age = draw(context, host, dispatcher.period + periodJitter);
    }
    delays.set(heartbeat.timer, period - age);
    delays.set(known.timer, graceNormal * period - age);
  }
}

/** Returns a random delay for a node's next gossip probe. Undefined keeps the timer, as while a probe is in flight. */
function drawProbe(context: Context, host: string, agent: AgentState | undefined): number | undefined {
  const watch = agent?.network.watch;
  if (watch === undefined || watch.probed !== undefined) return undefined;
  watch.count = draw(context, host, probesPerSync);
  return 1 + draw(context, host, probeInterval);
}
