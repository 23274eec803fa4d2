// The first task group of a scheduler pass. Only this group is placed against the nodes exactly as the store
// has them, so only it can be verified from the store.

import type { Decision } from '../../manager/scheduler/decision.ts';
import { demandOf, passesStaticFilters } from '../../manager/scheduler/filter.ts';
import type { Task } from '../../model/objects.ts';
import { TaskState } from '../../model/state.ts';
import type { LeadershipView, Write } from '../harness/watched-leadership.ts';
import { isSchedulable } from './placement-blockers.ts';

export interface FirstGroup {
  /** The group's first task. The others have the same spec. */
  readonly task: Task;
  readonly placed: readonly Decision[];
  readonly unplaced: readonly Decision[];
}

/**
 * Returns undefined if the write is not a whole scheduler pass, if the scheduler has unread events, or if the
 * tasks need a filter that `findBlocker` does not implement.
 */
export function firstGroup(
  { components: { scheduler }, state }: LeadershipView,
  { reactor, job, isWholeJob }: Write,
): FirstGroup | undefined {
  if (reactor !== 'scheduler' || job.kind !== 'tick' || !isWholeJob || scheduler.inbox.length > 0)
    return undefined;
  const decisions = scheduler.pass?.decisions ?? [];
  const task = decisions[0]?.task;
  if (task === undefined || task.spec.reservations.generic.length > 0) return undefined;
  const demand = demandOf(task, state, scheduler.volumes);
  if (demand.volumes !== undefined) return undefined;
  if (demand.plugins !== undefined || demand.platforms.length > 0) {
    const unconstrained = { ...demand, constraints: [] };
    for (const info of scheduler.nodes.values())
      if (isSchedulable(info.node) && !passesStaticFilters(unconstrained, info)) return undefined;
  }
  const own = decisions.filter(
    (each) => each.task.serviceId === task.serviceId && each.task.specVersion === task.specVersion,
  );
  return {
    task,
    placed: own.filter(({ status }) => status.state === TaskState.Assigned),
    unplaced: own.filter(({ status }) => status.state === TaskState.Pending),
  };
}
