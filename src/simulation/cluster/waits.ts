// What the components of a swarm say about a task: what it waits for, and why it was stopped. Observers ask here, so
// that they need not guess from specs and states. What a leader knows is lost with its leadership.

import { type AgentWait, waitOfTask } from '../agent/waits.ts';
import type { Orchestrator, StopReason } from '../manager/orchestrator/orchestrator.ts';
import type { UpdateFailure } from '../manager/orchestrator/update.ts';
import { defaultUpdateMonitor } from '../model/defaults.ts';
import { readClock } from '../sim/clock.ts';
import type { SwarmState } from './swarm-view.ts';

export { missedDependency, wasKilled, wouldHavePassed } from '../agent/waits.ts';
export type { UpdateFailure };

/** A wait that a timer ends. */
export interface TimedWait {
  /** The setting that has decided its length, in microseconds. */
  readonly setting: number;
  /** For `World.timerDueAt`. */
  readonly timer: number;
}

/** Why the restart supervisor keeps a task from starting. Both waits run at the same time. */
export interface StartWaits {
  readonly delay?: TimedWait;
  /** The ID of the task that has to stop first. */
  readonly oldTaskId?: string;
}

function orchestratorsOf(swarm: SwarmState): readonly Orchestrator[] {
  const reactors = swarm.leadership()?.reactors;
  return reactors === undefined ? [] : [reactors.replicated, reactors.global];
}

export function startWaitsOf(swarm: SwarmState, taskId: string): StartWaits {
  const planners = [...orchestratorsOf(swarm), swarm.leadership()?.reactors?.jobs];
  const [start] = planners.flatMap((each) => each?.supervisor.starts.parked.get(taskId) ?? []);
  const { delayTimer: timer, delay: setting = 0, old } = start ?? {};
  return { ...(timer !== undefined && { delay: { setting, timer } }), ...(old && { oldTaskId: old.taskId }) };
}

/** The dispatcher's wait for a heartbeat, after which it marks the node down. The setting is the heartbeat period. */
export function heartbeatWaitOf(swarm: SwarmState, nodeId: string): TimedWait | undefined {
  const dispatcher = swarm.leadership()?.reactors?.dispatcher;
  const timer = dispatcher?.nodes.get(nodeId)?.timer;
  return dispatcher && timer !== undefined ? { setting: dispatcher.period, timer } : undefined;
}

/** The updater's own pause: between two slots, or at its end, when it monitors the new tasks. */
export interface UpdaterWait {
  readonly kind: 'delay' | 'monitor';
  /** A delay that is at least as long as the monitor period prolongs that period. */
  readonly decidedBy: 'delay' | 'monitor';
  /** The value of that setting, in microseconds. */
  readonly setting: number;
  readonly isRollback: boolean;
}

export function updaterWaitOf(swarm: SwarmState, serviceId: string): UpdaterWait | undefined {
  const [update] = orchestratorsOf(swarm).flatMap(({ updates }) => updates.active.get(serviceId) ?? []);
  if (update === undefined) return undefined;
  const { phase, lanes, config, monitoringPeriod, rollingBack: isRollback } = update;
  const byDelay = { decidedBy: 'delay', setting: config.delay, isRollback } as const;
  if (phase === 'monitoring')
    return monitoringPeriod === (config.monitor ?? defaultUpdateMonitor)
      ? { kind: 'monitor', decidedBy: 'monitor', setting: monitoringPeriod, isRollback }
      : { kind: 'monitor', ...byDelay };
  return [...lanes.values()].some((lane) => lane.phase === 'delaying')
    ? { kind: 'delay', ...byDelay }
    : undefined;
}

export function agentWaitOf(swarm: SwarmState, machine: string, taskId: string): AgentWait | undefined {
  const { world } = swarm;
  const agent = world.hasHost(machine) ? swarm.memoryOf(machine)?.agent : undefined;
  return agent && waitOfTask(agent, taskId, readClock(world.hostOf(machine).clock, world.now));
}

export function stopReasonOf(swarm: SwarmState, taskId: string): StopReason | undefined {
  return orchestratorsOf(swarm).flatMap(({ stops }) => stops?.get(taskId) ?? [])[0];
}

/** Why the updater has paused the last update of a service, or rolled it back. */
export function updateFailureOf(swarm: SwarmState, serviceId: string): UpdateFailure | undefined {
  return orchestratorsOf(swarm).flatMap(({ updates }) => updates.failures?.get(serviceId) ?? [])[0];
}
