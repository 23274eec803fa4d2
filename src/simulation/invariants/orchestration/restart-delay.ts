// A replacement task starts once the restart delay has passed and the old task has stopped. The replacement waits at
// most one minute for the old task (R-O112, R-O82). There is no delay during an update or after a drain (R-O45). A
// replacement is not itself replaced before it starts, even if it fails (R-O113).

import { minute, second } from '../../model/duration.ts';
import type { Task } from '../../model/objects.ts';
import { isTerminal, TaskState } from '../../model/state.ts';
import type { Invariant } from '../harness/invariant.ts';
import type { Write } from '../harness/watched-leadership.ts';
import { createdTasks, isMeantToRun, slotKey, stoppedTasks, tasksInSlot, updatedTasks } from './slots.ts';

const defaultDelay = 5 * second;
const maxWait = minute;

interface DelayedStart {
  readonly task: Task;
  readonly since: number;
  readonly delay: number;
  /** The task that it replaces, as long as that task may be running. */
  old: Task | undefined;
  /**
   * Whether an updater created the task. An updater uses the state that it read when it started, so it may wait for an
   * old task that has since ended.
   */
  readonly isUpdate: boolean;
}

export const restartDelay: Invariant = {
  id: 'orchestration/restart-delay',
  name: 'a replacement starts when its delay has passed and the old task has ended, no sooner and no later',
  watch: (assert) => ({
    leadership(leader) {
      const { state } = leader;
      /** The pending starts, by the ID of the replacement. */
      const delayedStarts = new Map<string, DelayedStart>();
      /** The same starts by the ID of the old task, as long as the old task may be running. */
      const awaited = new Map<string, DelayedStart>();

      function markEnded(oldId: string): void {
        const start = awaited.get(oldId);
        if (start !== undefined) start.old = undefined;
        awaited.delete(oldId);
      }

      function trackStart(task: Task, old: Task | undefined, isUpdate: boolean): void {
        const others = tasksInSlot(state, task).filter(
          (other) => isMeantToRun(other) && other.id !== old?.id,
        );
        // If a slot has several tasks, an updater may start one of them at any time (R-O79).
        for (const { id } of others) delayedStarts.delete(id);
        if (others.length > 0 || old === undefined || task.desiredState !== TaskState.Ready) return;
        const node = state.get('node', old.nodeId);
        const delay =
          isUpdate || node?.spec.availability === 'drain' ? 0 : (old.spec.restart?.delay ?? defaultDelay);
        const mayRun = !isTerminal(old.status.state) && node?.status.state !== 'down';
        const start = { task, since: leader.now, delay, old: mayRun ? old : undefined, isUpdate };
        delayedStarts.set(task.id, start);
        if (mayRun) awaited.set(old.id, start);
      }

      function checkStart({ task, since, delay, old }: DelayedStart, { reactor, job }: Write): void {
        const waited = leader.now - since;
        if (job.kind === 'start' && leader.isSteadySince(since)) {
          assert(
            waited >= delay,
            () => `task ${task.id} starts after ${waited} us, but its delay is ${delay} us`,
          );
          assert(
            old === undefined || waited >= maxWait,
            () => `task ${task.id} starts while task ${old?.id} may still be running`,
          );
        }
        assert(
          reactor !== 'replicated' || job.kind !== 'tick',
          () => `task ${task.id} is replaced before it has started`,
        );
      }

      return {
        proposed(write) {
          const { reactor, job, actions } = write;
          if (reactor !== 'replicated' && reactor !== 'global' && reactor !== 'jobs') return;
          for (const { after } of updatedTasks(actions)) {
            const start = delayedStarts.get(after.id);
            delayedStarts.delete(after.id);
            if (start !== undefined && after.desiredState !== TaskState.Remove) checkStart(start, write);
          }
          const replaced = new Map(stoppedTasks(actions).map((task) => [slotKey(state, task), task]));
          for (const task of createdTasks(actions))
            trackStart(task, replaced.get(slotKey(state, task)), job.kind !== 'tick');
        },
        applied({ actions }) {
          if (delayedStarts.size === 0) {
            awaited.clear();
            return;
          }
          for (const action of actions) {
            const { id } = action;
            const isGone = action.action === 'remove';
            if (action.kind === 'task') {
              if (isGone || action.after.desiredState !== TaskState.Ready) delayedStarts.delete(id);
              // Deleting a task's record does not mean that the task has stopped.
              if (!isGone && isTerminal(action.after.status.state)) markEnded(id);
            } else if (action.kind === 'node' && (isGone || action.after.status.state === 'down')) {
              for (const [oldId, { old }] of awaited) if (old?.nodeId === id) markEnded(oldId);
            }
          }
        },
        idle() {
          for (const { task, since, delay, old, isUpdate } of delayedStarts.values()) {
            const longest = Math.max(delay, old !== undefined || isUpdate ? maxWait : 0);
            assert(
              !leader.isSteadySince(since) || leader.now - since <= longest,
              () => `task ${task.id} has waited to start for ${leader.now - since} us`,
            );
          }
        },
      };
    },
  }),
};
