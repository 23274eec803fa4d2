// Finds out why an update whose tasks fail is not rolled back. The reason is the updater's own "verdict", for example
// that the failure came after the monitor period (simulation/cluster/waits.ts).

import type { Container } from '../../../simulation/agent/container.ts';
import { type UpdateVerdict, updateVerdictOf } from '../../../simulation/cluster/waits.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { containerOf, hasEndedByItself, type ServiceScope, type Slot } from './slots.ts';

/**
 * Returns the verdict that has prevented a rollback. Undefined if no task of the current spec has failed, if the update
 * is rolled back, or if the reason is unknown, as after a change of leader.
 */
export function whyNoRollback(scope: ServiceScope, slots: readonly Slot[]): UpdateVerdict | undefined {
  const verdict = updateVerdictOf(scope.swarm, scope.service.id);
  const isRollback = scope.service.updateStatus?.state.startsWith('rollback') === true;
  if (verdict === undefined || isRollback || (verdict.kind === 'exceeded' && verdict.action === 'rollback'))
    return undefined;
  const failure = releaseFailure(scope, slots);
  const { startedAt = 0, finishedAt = 0 } = (failure && containerOf(scope, failure)) ?? {};
  // No updater saw the failure. But it came after the monitor period, so an updater might have ignored it anyway.
  if (verdict.kind === 'unwatched' && finishedAt - startedAt > verdict.monitor) return undefined;
  return failure && verdict;
}

/** A task of the current spec that has failed by its own fault. */
export function releaseFailure(scope: ServiceScope, slots: readonly Slot[]): Task | undefined {
  return slots
    .flat()
    .find((task) => hasFailedByOwnFault(scope, task) && equalData(task.spec, scope.service.spec.task));
}

/** Whether the program of a task has failed, or its image is missing. A signal or a lost machine does not count. */
export function hasFailedByOwnFault(scope: ServiceScope, task: Task): boolean {
  if (!hasEndedByItself(task)) return false;
  const container = containerOf(scope, task);
  if (container !== undefined) return hasCrashed(container);
  return task.status.state === TaskState.Rejected && task.status.err.startsWith('No such image');
}

/** Whether a container has ended through a fault of its program, and not by a signal or with its machine. */
export function hasCrashed({ exitCode, outOfMemory, health }: Container): boolean {
  return outOfMemory || health.status === 'unhealthy' || (exitCode > 0 && exitCode < 128);
}
