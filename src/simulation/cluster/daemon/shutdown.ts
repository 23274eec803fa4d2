// How a daemon ends on a machine that has power.
//
// In an orderly shutdown (moby: cmd/dockerd/daemon.go) the API closes, the agent drops its tasks, and the swarm
// components stop without waiting for them. Then all containers get their stop signal, and the process exits
// about 1.5 s after the last of them.
//
// A killed daemon leaves its containers running, and the kernel goes on routing requests to them. Nothing checks
// their health. The next daemon stops them before it does anything else (moby: daemon/daemon.go, restore).
//
// The leader is never told: it misses the node's heartbeats. A manager's connections close, however.

import { dropTasksAtShutdown, removeDrained, stopAgent, withContainer } from '../../agent/agent.ts';
import { isUp } from '../../agent/container.ts';
import type { NetworkTimer } from '../../agent/context.ts';
import { stopForShutdown } from '../../agent/lifecycle.ts';
import { stopProbes } from '../../agent/program.ts';
import { millisecond, second } from '../../model/duration.ts';
import { randomDuration } from '../../model/images/image-behaviour.ts';
import {
  containerRemovalTime,
  daemonStartTime,
  daemonStopTime,
  leastContainerStopTime,
} from '../../model/measured.ts';
import { breakStaleStreams } from '../logs.ts';
import { daemonContext, type NodeContext, stopManager, withAgent } from '../membership/identity.ts';
import { refuseConnection } from '../membership/join.ts';
import { refuse } from '../traffic/requests.ts';
import type { NodeConfig, NodeMemory, SwarmTypes } from '../types.ts';

/** Why a daemon ends, and what follows. */
export interface StopRequest {
  /** Whether the daemon, or its machine, starts again. */
  readonly restart: boolean;
  /** Set if the daemon got a signal that systemd did not send. It restarts only after `RestartSec`. */
  readonly signal?: 'TERM' | 'KILL';
  /** The whole machine shuts down. */
  readonly machine?: true;
  /** How systemd leaves the unit: `docker.socket` still listens, or it refuses the next start. The node ignores it. */
  readonly leaves?: 'socket' | 'start limit';
}

/** A shutdown in progress. */
export interface Shutdown {
  /** The daemon drops its tasks, waits for its containers, exits, or was killed and awaits its successor. */
  phase: 'tasks' | 'containers' | 'exit' | 'successor';
  /**
   * When an orderly shutdown in a swarm began, by this host's clock. Absent for any other shutdown, which
   * ends as soon as the containers have stopped.
   */
  beganAt?: number;
  /** When it stops waiting, by this host's clock. */
  deadline: number;
  restart: boolean;
  /** The signal that ends the daemon, unless systemd sent it. */
  signal?: 'TERM' | 'KILL';
  /** The whole machine shuts down. */
  machine?: true;
}

/** systemd's default `TimeoutStopSec`, after which it kills what is left. */
const stopTimeout = 90 * second;
/** `RestartSec` (moby: contrib/init/systemd/docker.service). */
const restartDelay = 2 * second;
const pollInterval = 100 * millisecond;
/** The default time that a machine is off during a reboot, typical of a small server. */
export const bootTime = 30 * second;

/**
 * Starts a shutdown, or merges a further request into the one in progress, as when `kill -9` follows
 * `systemctl stop`. `beganAt` is set only for the orderly stop of a swarm node, which has recorded timings.
 */
export function beginShutdown(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  { restart, signal, machine }: StopRequest,
): void {
  const isFirst = memory.shutdown === undefined;
  const shutdown = memory.shutdown ?? { phase: 'tasks', deadline: context.now() + stopTimeout, restart };
  memory.shutdown = shutdown;
  // On whether to restart, a machine shutdown overrides `systemctl`, and a signal overrides neither.
  if (machine || (signal === undefined && !shutdown.machine)) shutdown.restart = restart;
  if (machine) shutdown.machine = true;
  if (signal === 'KILL' || (signal !== undefined && isFirst)) shutdown.signal = signal;
  if (signal === 'KILL') delete shutdown.beganAt;
  else if (isFirst && memory.agent !== undefined) shutdown.beganAt = context.now();
  memory.daemon.shuttingDown = true;
  if (isFirst && signal !== 'KILL')
    dropTasksAtShutdown(daemonContext(context, config, memory), memory.daemon);
  if (signal === 'KILL') {
    shutdown.phase = 'successor';
    shutdown.deadline = context.now() + restartDelay;
    stopManager(context, memory);
  }
  if (isFirst) continueShutdown(context, config, memory);
}

/** Takes the next step of a shutdown, if what it waits for has happened. */
export function continueShutdown(context: NodeContext, config: NodeConfig, memory: NodeMemory): void {
  const { shutdown, daemon } = memory;
  if (shutdown === undefined) return;
  const agentContext = daemonContext(context, config, memory);
  const hasContainers = (): boolean => [...daemon.containers.values()].some(isUp);
  const isWaiting = (): boolean =>
    context.now() < shutdown.deadline && (shutdown.phase !== 'containers' || hasContainers());
  if (isKilled(memory)) {
    for (const container of daemon.containers.values()) stopProbes(agentContext, container);
  }
  if (shutdown.phase === 'successor' && !isWaiting()) {
    shutdown.phase = 'containers';
    // The next daemon stops the containers while it starts, and systemd sets no time limit for a start.
    shutdown.deadline = shutdown.machine ? context.now() + stopTimeout : Number.MAX_SAFE_INTEGER;
  } else if (shutdown.phase === 'tasks') {
    shutdown.phase = 'containers';
    stopManager(context, memory);
    breakStaleStreams(context, memory);
    withAgent(context, config, memory, stopAgent);
  }
  if (shutdown.phase === 'containers') {
    for (const key of [...daemon.containers.keys()]) {
      withContainer(agentContext, daemon, key, (container) => stopForShutdown(agentContext, container));
    }
  }
  const { beganAt } = shutdown;
  if (beganAt !== undefined) {
    if (shutdown.phase === 'containers' && !hasContainers()) {
      shutdown.phase = 'exit';
      const exitTime = randomDuration(daemonStopTime, (bound) =>
        context.random(`shutdown/${context.host}`, bound),
      );
      shutdown.deadline = Math.max(context.now(), beganAt + leastContainerStopTime) + exitTime;
    }
    if (context.now() > beganAt + containerRemovalTime) removeDrained(agentContext, daemon);
  }
  if (isWaiting())
    context.later(Math.min(pollInterval, shutdown.deadline - context.now()), { kind: 'node.shutdown' });
  else {
    context.exit({
      ...(shutdown.restart && { restartAfter: downtime(context, config, shutdown) }),
      ...(shutdown.machine && { powerOff: true }),
    });
  }
}

function downtime(context: NodeContext, config: NodeConfig, { machine, signal }: Shutdown): number {
  const start = randomDuration(daemonStartTime, (bound) => context.random(`startup/${context.host}`, bound));
  if (machine) return bootTimeOf(config) + start;
  // After `KILL`, the restart delay has already passed in the phase `successor`.
  return start + (signal === 'TERM' ? restartDelay : 0);
}

export function bootTimeOf(config: SwarmTypes['config']): number {
  return (config.role === 'node' ? config.bootTime : undefined) ?? bootTime;
}

/** Whether only the containers of a killed daemon are left. */
export function isKilled({ shutdown }: NodeMemory): boolean {
  return shutdown?.signal === 'KILL';
}

/** The timers of gossip. Without them, the kernel keeps the routes that the daemon has last given it. */
const gossipTimers: readonly NetworkTimer['what'][] = ['news', 'probe', 'silence', 'given-up', 'join'];

/** Whether an event belongs to the daemon's process, and not to the kernel or a container. */
export function needsDaemon(body: SwarmTypes['body']): boolean {
  if (body.kind === 'agent.network') return gossipTimers.includes(body.what);
  return body.kind === 'call' || body.kind === 'reply' || /^(?:raft|gossip|registry)/.test(body.kind);
}

/** What the kernel of a machine without a daemon does with a message: it refuses TCP connections. */
export function refuseMessage(context: NodeContext, config: NodeConfig, body: SwarmTypes['body']): void {
  if (body.kind === 'request') refuse(context, body);
  else if (body.kind === 'call') refuseConnection(context, config, body);
  else if (body.kind === 'raft.probe')
    context.send(context.from, { ...body, kind: 'raft.probed', listening: false });
  else if (body.kind === 'raft.check' && body.purpose === 'join')
    context.send(context.from, { ...body, kind: 'raft.healthy', refused: true });
}
