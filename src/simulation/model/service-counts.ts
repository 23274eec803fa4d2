// How many tasks of a service run, should run and have completed, as docker counts them (R-O72).

import type { Service, Task } from './objects.ts';
import { TaskState } from './state.ts';

export interface ServiceCounts {
  /** Tasks in state running, with any desired state. */
  readonly running: number;
  readonly desired: number;
  /** Completed tasks in the current iteration of a job; 0 for other services. */
  readonly completed: number;
}

/** @param tasks all tasks of the service, old ones included */
export function countTasks({ spec: { mode }, jobStatus }: Service, tasks: readonly Task[]): ServiceCounts {
  const ofIteration = tasks.filter(({ jobIteration }) => jobIteration === jobStatus?.iteration);
  const isComplete = ({ status }: Task): boolean => status.state === TaskState.Complete;
  // Tasks of an earlier iteration that are still stopping do not count. Only jobs have iterations.
  const running = ofIteration.filter(({ status }) => status.state === TaskState.Running).length;
  const completed = jobStatus === undefined ? 0 : ofIteration.filter(isComplete).length;
  switch (mode.kind) {
    case 'replicated':
      return { running, desired: mode.replicas, completed };
    case 'global': {
      const desired = tasks.filter(({ desiredState }) => desiredState === TaskState.Running).length;
      return { running, desired, completed };
    }
    case 'replicated-job':
      return { running, desired: mode.maxConcurrent, completed };
    case 'global-job': {
      const wanted = ofIteration.filter(({ desiredState }) => desiredState === TaskState.Complete);
      return { running, desired: wanted.filter((task) => !isComplete(task)).length, completed };
    }
  }
}
