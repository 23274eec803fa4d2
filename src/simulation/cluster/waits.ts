// Asks the components of a swarm what a task waits for, and why it was stopped, so that observers need not guess from
// specs and states. A leader's answers are lost with its leadership. The components keep these answers in their state
// rather than in notes, so that a clone and a loaded session have them too.

import { type AgentWait, waitOfTask } from '../agent/waits.ts';
import { instanceOf, type RestartRefusal } from '../manager/orchestrator/history.ts';
import type { Orchestrator, StopReason } from '../manager/orchestrator/orchestrator.ts';
import type { RestartSupervisor } from '../manager/orchestrator/restart.ts';
import {
  type CountedFailure,
  type FailureLimit,
  type UpdateVerdict,
  verdictOf,
} from '../manager/orchestrator/update-verdict.ts';
import { defaultUpdateMonitor } from '../model/defaults.ts';
import type { Task } from '../model/objects.ts';
import { readClock } from '../sim/clock.ts';
import type { SwarmState } from './swarm-view.ts';

export { missedDependency, wasKilled, wouldHavePassed } from '../agent/waits.ts';
export type { Grace } from '../manager/dispatcher/nodes.ts';
export type { CountedFailure, FailureLimit, RestartRefusal, UpdateVerdict };

/** A wait that a timer ends. */
export interface TimedWait {
  /** The value of the setting that has decided the length of the wait, in microseconds. */
  readonly setting: number;
  /** The timer's ID, for `World.timerDueAt`. */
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

function supervisorsOf(swarm: SwarmState): readonly RestartSupervisor[] {
  const planners = [...orchestratorsOf(swarm), swarm.leadership()?.reactors?.jobs];
  return planners.flatMap((each) => each?.supervisor ?? []);
}

/** Why the restart supervisor has refused to replace the task. Undefined if it has not refused. */
export function restartRefusalOf(swarm: SwarmState, task: Task): RestartRefusal | undefined {
  return supervisorsOf(swarm)
    .map(({ history }) => history.refusals?.get(task.serviceId)?.get(instanceOf(history, task)))
    .find((refusal) => refusal?.taskId === task.id);
}

export function startWaitsOf(swarm: SwarmState, taskId: string): StartWaits {
  const [start] = supervisorsOf(swarm).flatMap(({ starts }) => starts.parked.get(taskId) ?? []);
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
  /** The setting that decides the length. An update delay that reaches the monitor period extends that period. */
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

/** What the updater has decided about the failures of the service's last update. */
export function updateVerdictOf(swarm: SwarmState, serviceId: string): UpdateVerdict | undefined {
  return orchestratorsOf(swarm).flatMap(({ updates: { active, verdicts } }) => {
    const update = active.get(serviceId);
    const present = update && verdictOf(update);
    return (
      (update === undefined || update.rollingBack ? (present ?? verdicts?.get(serviceId)) : present) ?? []
    );
  })[0];
}
