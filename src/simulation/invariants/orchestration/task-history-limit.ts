// The task reaper trims the history of a slot to the cluster's limit, or to what it needs to count restart
// attempts (R-O24 to R-O27). It deletes the oldest tasks first, and none that may still be running (R-O29).

import type { Task } from '../../model/objects.ts';
import { isTerminal, TaskState, taskStateName } from '../../model/state.ts';
import type { Invariant } from '../harness/invariant.ts';
import { createdTasks, tasksInSlot } from './slots.ts';

export const taskHistoryLimit: Invariant = {
  id: 'orchestration/task-history-limit',
  name: "a slot's task history is trimmed to its limit, oldest task first",
  watch: (assert) => ({
    leadership({ state, components: { reaper } }) {
      /**
       * New tasks that may have put their slot over the limit. A changed limit applies from the next new task
       * on (R-O31).
       */
      const added = new Set<Task>();

      function limitOf({ serviceId }: Task): number {
        const attempts = state.get('service', serviceId)?.spec.task.restart?.maxAttempts ?? 0;
        return attempts > 0 ? attempts + 1 : (state.list('cluster')[0]?.spec.taskHistoryLimit ?? 0);
      }

      function checkDeletion(task: Task): void {
        const remaining = tasksInSlot(state, task);
        assert(
          remaining.length >= limitOf(task),
          () => `the reaper deletes task ${task.id} and leaves ${remaining.length} of ${limitOf(task)}`,
        );
        const older = remaining.find((other) => isReapable(other) && timeOf(other) < timeOf(task));
        assert(
          older === undefined,
          () => `the reaper deletes task ${task.id} and keeps the older ${older?.id}`,
        );
      }

      return {
        applied({ reactor, job, actions, isWholeJob }) {
          if (reactor === 'control' || job.kind === 'roll back') added.clear();
          for (const task of createdTasks(actions)) if (task.jobIteration === undefined) added.add(task);
          if (reactor !== 'reaper' || !isWholeJob) return;
          const removed = actions.flatMap((action) =>
            action.kind === 'task' && action.action === 'remove' ? action.before : [],
          );
          for (const { id, status } of removed) {
            // The scheduler may have assigned the task since the reaper saw it unassigned.
            assert(
              status.state < TaskState.Starting || isTerminal(status.state),
              () => `the reaper deletes task ${id}, which is ${taskStateName(status.state)}`,
            );
          }
          // Tasks with desired state `remove` are deleted regardless of the limit, but count toward it in
          // this pass.
          if (removed.some(({ desiredState }) => desiredState === TaskState.Remove)) return;
          // A network attachment is in no slot.
          for (const task of removed) if (task.spec.attachment === undefined) checkDeletion(task);
        },
        idle() {
          if (reaper.timer !== undefined) return;
          for (const task of added) {
            const tasks = tasksInSlot(state, task);
            const limit = limitOf(task);
            // With a limit of 0, the reaper does not come back for the last task of a slot (R-O25).
            if (limit < 1 || tasks.length <= limit) added.delete(task);
            else
              assert(
                !tasks.some(isReapable),
                () => `the slot of task ${task.id} keeps ${tasks.length} tasks, but its limit is ${limit}`,
              );
          }
        },
      };
    },
  }),
};

function isReapable({ status, desiredState }: Task): boolean {
  return isTerminal(status.state) || (status.state < TaskState.Assigned && desiredState > TaskState.Running);
}

/** When the agent last reported the task. It repeats the report of a task that has ended after each change. */
function timeOf({ status, meta }: Task): number {
  return isTerminal(status.state) ? meta.updatedAt : (status.appliedAt ?? status.timestamp);
}
