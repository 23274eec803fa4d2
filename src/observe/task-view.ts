// The view model of a task.

import { shortImage } from '../docker/tasks.ts';
import { defaultRestartDelay } from '../model/defaults.ts';
import { second } from '../model/duration.ts';
import type { Task } from '../model/objects.ts';
import { isTerminal, TaskState } from '../model/state.ts';
import type { TaskStateWord, TaskViewModel } from './view-model.ts';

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

export function isShown({ desiredState, status }: Task, now: number): boolean {
  return (
    !isTerminal(status.state) ||
    desiredState <= TaskState.Running ||
    wholeSeconds(now) - status.timestamp < shownAfterEnd
  );
}

/** `web.1`, or `web` for a global service. */
export function cardName({ serviceAnnotations: { name }, slot }: Task): string {
  return slot === 0 ? name : `${name}.${slot}`;
}

/** @param container `unreachable`: it runs on a machine that the managers cannot tell to stop it */
export function taskView(task: Task, container: 'runs' | 'unreachable' | 'none'): TaskViewModel {
  const { id, serviceId, desiredState, status, spec, meta } = task;
  const wanted = shouldRun(task) ? 'run' : 'stop';
  const isDelayed = status.state === TaskState.Ready && desiredState === TaskState.Ready;
  const running = wanted === 'stop' && container === 'runs' ? 'stopping' : 'running';
  return {
    id,
    name: cardName(task),
    service: serviceId,
    wanted,
    state: container === 'none' ? withoutContainer[status.state] : running,
    since: status.timestamp,
    image: shortImage(spec.container.image),
    ...(status.err !== '' && { error: status.err }),
    ...(isDelayed && { startsAt: meta.createdAt + (spec.restart?.delay ?? defaultRestartDelay) }),
  };
}

const withoutContainer: Readonly<Record<TaskState, TaskStateWord>> = {
  [TaskState.New]: 'new',
  [TaskState.Pending]: 'pending',
  [TaskState.Assigned]: 'assigned',
  [TaskState.Accepted]: 'accepted',
  [TaskState.Preparing]: 'preparing',
  [TaskState.Ready]: 'ready',
  [TaskState.Starting]: 'starting',
  [TaskState.Running]: 'silent',
  [TaskState.Complete]: 'complete',
  [TaskState.Shutdown]: 'shutdown',
  [TaskState.Failed]: 'failed',
  [TaskState.Rejected]: 'rejected',
  [TaskState.Remove]: 'remove',
  [TaskState.Orphaned]: 'orphaned',
};
