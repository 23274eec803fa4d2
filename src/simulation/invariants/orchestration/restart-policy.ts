// A task that has ended is replaced if and only if its restart policy allows it (R-O108 to R-O111). Attempts
// are counted per slot and spec version. A new leader counts them from the store (R-O110).

import type { Task } from '../../model/objects.ts';
import { TaskState } from '../../model/state.ts';
import type { Invariant } from '../harness/invariant.ts';
import { createdTasks, slotKey, stoppedTasks, tasksInSlot } from './slots.ts';

/** When the replacements in one slot were created, by the leaders' clocks. */
interface Attempts {
  readonly specVersion: number | undefined;
  readonly times: readonly number[];
}

export const restartPolicy: Invariant = {
  id: 'orchestration/restart-policy',
  name: 'a task is restarted as its restart condition and attempt limit allow',
  watch: (assert) => ({
    leadership({ state, fullyObserved }) {
      if (!fullyObserved) return {};
      const attempts = new Map<string, Attempts>();
      for (const task of state.list('task').filter(hasAttemptLimit))
        attempts.set(slotKey(state, task), attemptsInStore(tasksInSlot(state, task)));

      function timesOf(task: Task): readonly number[] {
        const known = attempts.get(slotKey(state, task));
        // SwarmKit never finds the earlier attempts of a global job (R-O66).
        const isForgotten = state.get('service', task.serviceId)?.spec.mode.kind === 'global-job';
        return known === undefined || known.specVersion !== task.specVersion || isForgotten
          ? []
          : known.times;
      }

      return {
        proposed({ reactor, job, actions }) {
          if (job.kind !== 'tick' || reactor === 'scheduler') return;
          for (const [i, action] of actions.entries()) {
            const [old] = stoppedTasks([action]);
            if (old === undefined) continue;
            const next = createdTasks(actions.slice(i + 1, i + 2)).find(
              ({ desiredState }) => desiredState === TaskState.Ready,
            );
            const blocker = restartBlocker(old, timesOf(old));
            if (next === undefined) {
              // Global services and jobs also stop tasks without replacing them.
              assert(
                reactor !== 'replicated' || blocker !== undefined,
                () => `task ${old.id} is not restarted after ${timesOf(old).length} attempts`,
              );
              continue;
            }
            // Attempts that have left the window once are forgotten, even for a task that ended earlier.
            assert(
              blocker === undefined || blocker === 'window',
              () => `task ${old.id} is restarted despite the ${blocker} of its policy`,
            );
            if (hasAttemptLimit(next))
              attempts.set(slotKey(state, next), {
                specVersion: next.specVersion,
                times: [...timesOf(next), next.meta.createdAt],
              });
          }
        },
      };
    },
  }),
};

function hasAttemptLimit({ spec }: Task): boolean {
  return (spec.restart?.maxAttempts ?? 0) > 0;
}

/** Of the tasks with the highest spec version, all but the first are restart attempts. */
function attemptsInStore(tasks: readonly Task[]): Attempts {
  const specVersion = Math.max(...tasks.map((task) => task.specVersion ?? 0));
  const times = tasks.filter((task) => task.specVersion === specVersion).map(({ meta }) => meta.createdAt);
  return { specVersion, times: times.sort((a, b) => a - b).slice(1) };
}

/** The part of the restart policy that forbids restarting the task, if any. */
function restartBlocker(
  { spec, status }: Task,
  times: readonly number[],
): 'condition' | 'attempts' | 'window' | undefined {
  const { condition, maxAttempts = 0, window = 0 } = spec.restart ?? {};
  if (condition === 'none' || (condition === 'on-failure' && status.state === TaskState.Complete))
    return 'condition';
  if (maxAttempts === 0 || times.length < maxAttempts) return undefined;
  if (window === 0) return 'attempts';
  const end = status.appliedAt ?? status.timestamp;
  return times.filter((at) => at > end - window).length < maxAttempts ? undefined : 'window';
}
