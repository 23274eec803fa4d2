// Each iteration of a job runs once per slot or per schedulable node, within its concurrency limit, until all
// tasks are complete (R-O58 to R-O68). Tasks of earlier iterations are stopped.

import type { Service, Task } from '../../model/objects.ts';
import { isTerminal, TaskState } from '../../model/state.ts';
import type { Invariant } from '../harness/invariant.ts';
import { isSchedulable } from '../scheduling/placement-blockers.ts';
import { createdTasks, isMeantToRun, tasksInSlot } from './slots.ts';

export const jobCompletions: Invariant = {
  name: 'a job runs once in each of its places, as many at a time as it allows',
  watch: (assert) => ({
    leadership: ({ state }) => ({
      applied({ reactor, actions, isWholeJob }) {
        if (reactor !== 'jobs' || !isWholeJob) return;
        for (const task of createdTasks(actions)) {
          if (task.desiredState !== TaskState.Complete) continue;
          const other = tasksInSlot(state, task).find(
            (each) => each.id !== task.id && each.jobIteration === task.jobIteration && isMeantToRun(each),
          );
          assert(other === undefined, () => `task ${task.id} is created in the slot of task ${other?.id}`);
          const node = state.get('node', task.nodeId);
          assert(
            node === undefined || isSchedulable(node),
            () => `task ${task.id} is created for node ${task.nodeId}, which is not schedulable`,
          );
        }
      },
      settled({ services }) {
        for (const id of services) {
          const service = state.get('service', id);
          if (service?.jobStatus === undefined) continue;
          const violation = findViolation(service, state.tasksOfService(id));
          assert(violation === undefined, () => `job ${service.spec.name} ${violation}`);
        }
      },
    }),
  }),
};

function findViolation({ spec: { mode }, jobStatus }: Service, tasks: readonly Task[]): string | undefined {
  const isCurrent = ({ jobIteration }: Task): boolean => jobIteration === jobStatus?.iteration;
  const old = tasks.find((task) => !isCurrent(task) && isMeantToRun(task) && !isTerminal(task.status.state));
  if (old !== undefined) return `keeps task ${old.id} of an earlier iteration`;
  const current = tasks.filter(isCurrent);
  const failed = current.find(
    ({ desiredState, status }) => desiredState === TaskState.Complete && status.state > TaskState.Complete,
  );
  if (failed !== undefined) return `has not handled the failure of task ${failed.id}`;
  if (mode.kind !== 'replicated-job') return undefined;
  const complete = current.filter(({ status }) => status.state === TaskState.Complete).length;
  const active = current.filter(
    (task) => isMeantToRun(task) && task.status.state !== TaskState.Complete,
  ).length;
  const wanted = Math.min(mode.maxConcurrent, mode.totalCompletions - complete);
  // The slot of a task that has failed permanently stays empty until another task ends (R-O63).
  const isCorrect = current.every(isMeantToRun) ? active === wanted : active <= wanted;
  return isCorrect ? undefined : `runs ${active} tasks, not ${wanted}`;
}
