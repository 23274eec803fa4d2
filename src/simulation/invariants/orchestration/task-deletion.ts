// SwarmKit needs a task's record to track and stop its container. It deletes the record of a task whose
// container may still be running in only two cases: when reconciliation finds a slot that is no longer wanted
// (R-O38), and when a new leader finds tasks of a deleted service (R-O107).

import type { Task } from '../../model/objects.ts';
import { isTerminal, TaskState, taskStateName } from '../../model/state.ts';
import type { Reader } from '../../store/reader.ts';
import type { Invariant } from '../harness/invariant.ts';

export const taskDeletion: Invariant = {
  id: 'orchestration/task-deletion',
  name: "a task's record is deleted only if the task has ended or never ran",
  watch(assert, { history }) {
    /** By service, the term in which it was removed. */
    const removedIn = new Map<string, number>();
    return {
      committed({ index, entry, events }) {
        if (entry === undefined) return;
        for (const event of events)
          if (event.action === 'remove' && event.kind === 'service') removedIn.set(event.id, entry.term);
        for (const event of events) {
          if (event.action !== 'remove' || event.kind !== 'task' || !mayRun(event.before)) continue;
          const { serviceId, status } = event.before;
          const term = removedIn.get(serviceId);
          // The history that `--force-new-cluster` begins lacks the earlier removals.
          const inherited =
            term === undefined ? history.state.get('service', serviceId) === undefined : entry.term > term;
          assert(
            inherited || isInDeadSlot(history.state, event.before),
            () => `entry ${index} removes task ${event.id}, which is ${taskStateName(status.state)}`,
          );
        }
      },
    };
  },
};

/** Whether its container has been started and has not been seen to end. A network attachment runs none. */
function mayRun({ status, spec }: Task): boolean {
  return spec.attachment === undefined && status.state >= TaskState.Starting && !isTerminal(status.state);
}

/** Whether neither the task nor any other task of its slot is meant to run. */
function isInDeadSlot(state: Reader, { serviceId, slot, desiredState }: Task): boolean {
  if (state.get('service', serviceId)?.spec.mode.kind !== 'replicated') return false;
  return [desiredState, ...state.tasksOfSlot(serviceId, slot).map((task) => task.desiredState)].every(
    (desired) => desired > TaskState.Running,
  );
}
