// Finds duplicate job tasks in the store. SwarmKit does not stop the job orchestrator when a leadership ends, so a
// manager that leads again runs several, and each creates the missing tasks (R-O133). `jobCompletions` checks that
// duplicates have no other cause.

import type { Service, Task } from '../../model/objects.ts';
import { TaskState } from '../../model/state.ts';
import type { Reader } from '../../store/reader.ts';
import { isMeantToRun, slotKey } from './slots.ts';

/** The tasks of a job's current iteration that are complete or still meant to complete. */
export function countedTasks(state: Reader, { id, jobStatus }: Service): readonly Task[] {
  return state
    .tasksOfService(id)
    .filter(
      (task) =>
        task.jobIteration === jobStatus?.iteration &&
        (isMeantToRun(task) || task.status.state === TaskState.Complete),
    );
}

/** The `countedTasks` of a job that are meant to run and share their slot or node with another such task. */
export function duplicateTasks(state: Reader, service: Service): readonly Task[] {
  const tasks = countedTasks(state, service).filter(isMeantToRun);
  const counts = new Map<string, number>();
  for (const task of tasks) counts.set(slotKey(state, task), (counts.get(slotKey(state, task)) ?? 0) + 1);
  return tasks.filter((task) => counts.get(slotKey(state, task)) !== 1);
}

/**
 * Whether a replicated job has more tasks than completions. Such a job starts new tasks forever, unless its maximum
 * concurrency exceeds its total completions (R-O134).
 */
export function hasOvershot(state: Reader, service: Service): boolean {
  const { mode } = service.spec;
  return mode.kind === 'replicated-job' && countedTasks(state, service).length > mode.totalCompletions;
}
