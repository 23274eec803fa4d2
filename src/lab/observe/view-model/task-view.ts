// The view model of a task.

import type { Container } from '../../../simulation/agent/container.ts';
import { isProbed } from '../../../simulation/agent/health.ts';
import type { SwarmState } from '../../../simulation/cluster/swarm-view.ts';
import { startWaitsOf } from '../../../simulation/cluster/waits.ts';
import { shortImage } from '../../../simulation/docker/output/tasks.ts';
import { second } from '../../../simulation/model/duration.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState, taskStateName } from '../../../simulation/model/state.ts';
import type { RunningContainer } from '../running.ts';
import type { HealthViewModel, ShortDigest, TaskStateWord, TaskViewModel } from './view-model.ts';

/** How long a task is shown after it has ended. */
const shownAfterEnd = 30 * second;

/** Whether a task should run. The desired state of a job's task is `complete`. */
export function shouldRun({ desiredState }: Task): boolean {
  return desiredState <= TaskState.Complete;
}

/** Ended tasks disappear at whole seconds, so that a view model can be reused in between. */
export function wholeSeconds(time: number): number {
  return time - (time % second);
}

/** Whether a task's status changed so recently that the task is shown even if it has ended. */
export function isRecent({ status }: Task, now: number): boolean {
  return wholeSeconds(now) - status.timestamp < shownAfterEnd;
}

export function isShown(task: Task, now: number): boolean {
  return !isTerminal(task.status.state) || task.desiredState <= TaskState.Running || isRecent(task, now);
}

/** `web.1`, or `web` for a global service. */
export function cardName({ serviceAnnotations: { name }, slot }: Task): string {
  return slot === 0 ? name : `${name}.${slot}`;
}

export function shortDigest(digest: string): ShortDigest {
  return digest.replace('sha256:', '').slice(0, 6);
}

/** The running container of a task. */
export interface LiveContainer extends Pick<RunningContainer, 'container' | 'isHealthy'> {
  /** The digest of the container's image; undefined if the image has been removed. */
  readonly digest: string | undefined;
  readonly isToldToStop: boolean;
}

export function taskView(task: Task, live?: LiveContainer): TaskViewModel {
  const { id, serviceId, status, spec } = task;
  const health = live && healthOf(live.container);
  return {
    id,
    name: cardName(task),
    service: serviceId,
    wanted: shouldRun(task) ? 'run' : 'stop',
    state: live === undefined ? stateWithoutContainer(status.state) : liveState(live),
    since: status.timestamp,
    image: shortImage(spec.container.image),
    ...(live?.digest !== undefined && { digest: shortDigest(live.digest) }),
    ...(health && { health }),
    ...(status.err !== '' && { error: status.err }),
  };
}

export type StartWait = Pick<TaskViewModel, 'startsAt' | 'awaitsOldTask'>;

/** What keeps each prepared task from starting, by its ID. */
export function startWaits(swarm: SwarmState, tasks: readonly Task[]): ReadonlyMap<string, StartWait> {
  const waits = new Map<string, StartWait>();
  for (const { id, desiredState } of tasks) {
    if (desiredState !== TaskState.Ready) continue;
    const { delay, oldTaskId } = startWaitsOf(swarm, id);
    const startsAt = delay && swarm.world.timerDueAt(delay.timer);
    // The end of the delay starts nothing while the old task runs.
    if (oldTaskId !== undefined) waits.set(id, { awaitsOldTask: true });
    else if (startsAt !== undefined) waits.set(id, { startsAt });
  }
  return waits;
}

function liveState({ container, isHealthy, isToldToStop }: LiveContainer): TaskStateWord {
  if (isHealthy) return isToldToStop ? 'stopping' : 'running';
  if (container.paused !== undefined) return 'paused';
  return container.health.status === 'starting' ? 'starting' : 'unhealthy';
}

function healthOf(container: Container): HealthViewModel | undefined {
  const { health, healthCheck } = container;
  if (health.status === 'none' || healthCheck === undefined || !isProbed(healthCheck)) return undefined;
  return { status: health.status, failures: [health.failures, healthCheck.retries] };
}

function stateWithoutContainer(state: TaskState): TaskStateWord {
  return state === TaskState.Running ? 'silent' : taskStateName(state);
}
