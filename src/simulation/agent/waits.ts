// Queries for explanations: what a task that is starting or stopping waits for on its node, and why a container has
// ended. A probe is one run of a container's health check.

import { killSignal } from '../model/signal.ts';
import { TaskState } from '../model/state.ts';
import type { Container } from './container.ts';
import { nextProbeDelay, probeResult } from './health.ts';
import { waitFor } from './network/bulk-sync.ts';
import type { JoinRace } from './network/state.ts';
import { dependencyExitCode } from './program.ts';
import type { AgentState } from './state.ts';

/** What a task waits for on its node. Times are in microseconds. */
export type AgentWait =
  | { readonly kind: 'pull' | 'container start' }
  | { readonly kind: 'overlay join'; readonly race: JoinRace }
  /** `grace` is the stop grace period. It is set only if the program will outlast that period and be killed. */
  | { readonly kind: 'stop'; readonly grace?: number }
  | NextProbe;

/** The next probe of a container that is not healthy yet. */
interface NextProbe {
  readonly kind: 'probe';
  /** How many probes have ended. */
  readonly number: number;
  /** The time between the previous probe, or the start, and this one. */
  readonly interval: number;
  /** Whether `interval` is the one that applies during the start period. */
  readonly isStartInterval: boolean;
  /** The last probe has failed, but the program has become ready since. */
  readonly isReady: boolean;
  /** The container was paused, and no probe has passed since. */
  readonly wasPaused: boolean;
}

/**
 * Returns what a task waits for on this node. Undefined if the agent lacks the task, or only waits for the managers.
 * @param now by the clock of the agent's machine
 */
export function waitOfTask(state: AgentState, taskId: string, now: number): AgentWait | undefined {
  const container = state.containers.get(taskId);
  if (container === undefined) return preparationOf(state, taskId, now);
  const { phase, stopping, timers, grace } = container;
  if (phase === 'starting') return { kind: 'container start' };
  if (phase !== 'running') return undefined;
  if (stopping === undefined) return nextProbeOf(container, now);
  return { kind: 'stop', ...(stopping.killed && timers.has('stopped') && { grace }) };
}

function preparationOf({ tasks, network }: AgentState, taskId: string, now: number): AgentWait | undefined {
  const local = tasks.get(taskId);
  if (typeof local?.pull === 'number') return { kind: 'pull' };
  const networks = local?.task.status.state === TaskState.Preparing ? local.task.networks : [];
  const race = networks
    .map(({ networkId }) => network.joinRaces?.get(networkId))
    .find((each) => waitFor(each, now) > 0);
  return race && { kind: 'overlay join', race };
}

function nextProbeOf(container: Container, now: number): NextProbe | undefined {
  const { healthCheck, health, probes, startedAt, behaviour, lacks, timers } = container;
  const isProbing = probes.begunAt !== undefined;
  if (healthCheck === undefined || health.status !== 'starting' || !(isProbing || timers.has('probe')))
    return undefined;
  const last = probes.log.at(-1);
  const uptime = (last?.end ?? startedAt) - startedAt;
  const passesAt = (time: number): boolean => probeResult(behaviour, health, startedAt, time) === 'passes';
  return {
    kind: 'probe',
    number: probes.count - Number(isProbing),
    interval: nextProbeDelay(healthCheck, container, uptime),
    isStartInterval: !probes.isInterrupted && uptime < healthCheck.startPeriod,
    isReady: last !== undefined && lacks === undefined && !passesAt(last.start) && passesAt(now),
    wasPaused: probes.isInterrupted === true,
  };
}

/** If the program has exited because it could not reach a dependency, returns the name of that dependency. */
export function missedDependency({ phase, lacks, exitCode, behaviour }: Container): string | undefined {
  const hasExited = phase === 'exited' && exitCode === dependencyExitCode;
  return hasExited && behaviour.needs?.without === 'exits' ? lacks : undefined;
}

/** Whether a container that has ended as unhealthy would have passed its health check with more time. */
export function wouldHavePassed({
  behaviour: { health, serves },
  startedAt,
  finishedAt,
  lacks,
}: Container): boolean {
  if (lacks !== undefined) return false;
  const readyAfter =
    health === undefined ? serves?.after : health.kind === 'never' ? undefined : health.after;
  return readyAfter !== undefined && finishedAt > startedAt && readyAfter > finishedAt - startedAt;
}

/** Whether SIGKILL has ended the program, although Swarm was not stopping it. */
export function wasKilled({ signals, stopping, outOfMemory }: Container): boolean {
  return signals.includes(killSignal) && stopping === undefined && !outOfMemory;
}
