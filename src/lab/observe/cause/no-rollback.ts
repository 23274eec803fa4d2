// Determines why an update whose tasks fail is not rolled back, from the conditions of the failure action (R-O88).

import type { Container } from '../../../simulation/agent/container.ts';
import { defaultUpdateConfig, defaultUpdateMonitor } from '../../../simulation/model/defaults.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { containerOf, hasEndedByItself, type ServiceScope, type Slot } from './slots.ts';

/**
 * The condition that is false. `action`: the failure action is not `rollback`. `monitor`: the task failed after
 * the monitor period. `ratio`: too few tasks failed. `unwatched`: a new leader or a later change of the service
 * ended the updater that watched the task (R-O121).
 */
export type NoRollback = 'action' | 'monitor' | 'ratio' | 'unwatched';

export function whyNoRollback(scope: ServiceScope, slots: readonly Slot[]): NoRollback | undefined {
  const { spec, previousSpec, updateStatus } = scope.service;
  if (
    previousSpec === undefined ||
    !['paused', 'completed', 'updating', undefined].includes(updateStatus?.state)
  )
    return undefined;
  const failure = releaseFailure(scope, slots);
  if (failure === undefined) return undefined;
  const {
    failureAction,
    monitor = defaultUpdateMonitor,
    maxFailureRatio,
  } = spec.update ?? defaultUpdateConfig;
  if (updateStatus?.state === 'paused' || failureAction === 'continue') return 'action';
  // Any change of the service clears the status, so nothing shows that there was an update.
  if (updateStatus === undefined && failureAction !== 'rollback') return undefined;
  const { startedAt = 0, finishedAt = 0 } = containerOf(scope, failure) ?? {};
  if (finishedAt - startedAt > monitor) return 'monitor';
  if (maxFailureRatio > 0) return 'ratio';
  return updateStatus?.state === 'completed' ? 'unwatched' : undefined;
}

/** A task of the current spec whose program has failed, and that no signal or lost machine has ended. */
export function releaseFailure(scope: ServiceScope, slots: readonly Slot[]): Task | undefined {
  return slots.flat().find((task) => {
    if (!hasEndedByItself(task) || !equalData(task.spec, scope.service.spec.task)) return false;
    const container = containerOf(scope, task);
    if (container === undefined)
      return task.status.state === TaskState.Rejected && task.status.err.startsWith('No such image');
    return hasCrashed(container);
  });
}

/** Whether a container has ended through a fault of its program, and not by a signal or with its machine. */
export function hasCrashed({ exitCode, outOfMemory, health }: Container): boolean {
  return outOfMemory || health.status === 'unhealthy' || (exitCode > 0 && exitCode < 128);
}
