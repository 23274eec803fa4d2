// A replacement starts when the restart delay is over and the old task has stopped, for which it waits a minute at most (R-O112, R-O82). There is
// no delay in an update or after a drain (R-O45). Until it starts it is not replaced, even if it fails (R-O113).

import { minute, second } from '../model/duration.ts';
import type { Task } from '../model/objects.ts';
import { isTerminal, TaskState } from '../model/state.ts';
import type { Invariant } from './invariant.ts';
import type { Write } from './office.ts';
import { created, isWanted, placeOf, stopped, tasksAt, updated } from './places.ts';

const usualDelay = 5 * second;
const longestWait = minute;

interface Turn {
  readonly task: Task;
  readonly since: number;
  readonly delay: number;
  /** The task that it replaces, as long as that may run. */
  old: Task | undefined;
  /** The updater goes by what it saw at its start, and may wait for a task that has ended since. */
  readonly isOfUpdate: boolean;
}

export const replacementsWaitTheirTurn: Invariant = {
  name: 'a replacement starts after its delay and the end of the old task, no sooner and no later',
  watch: (hold) => ({
    office(office) {
      const { state } = office;
      /** By the ID of the replacement. */
      const turns = new Map<string, Turn>();
      /** By the ID of the old task, while that may run. */
      const awaited = new Map<string, Turn>();

      function ended(oldId: string): void {
        const turn = awaited.get(oldId);
        if (turn !== undefined) turn.old = undefined;
        awaited.delete(oldId);
      }

      function park(task: Task, old: Task | undefined, isOfUpdate: boolean): void {
        const others = tasksAt(state, task).filter((other) => isWanted(other) && other.id !== old?.id);
        // Where a place has several tasks, an updater may start one of them at any time (R-O79).
        for (const { id } of others) turns.delete(id);
        if (others.length > 0 || old === undefined || task.desiredState !== TaskState.Ready) return;
        const node = state.get('node', old.nodeId);
        const delay =
          isOfUpdate || node?.spec.availability === 'drain' ? 0 : (old.spec.restart?.delay ?? usualDelay);
        const mayRun = !isTerminal(old.status.state) && node?.status.state !== 'down';
        const turn = { task, since: office.now, delay, old: mayRun ? old : undefined, isOfUpdate };
        turns.set(task.id, turn);
        if (mayRun) awaited.set(old.id, turn);
      }

      function unpark({ task, since, delay, old }: Turn, { reactor, job }: Write): void {
        const waited = office.now - since;
        if (job.kind === 'start' && office.steady) {
          hold(
            waited >= delay,
            () => `task ${task.id} starts after ${waited} us, and has a delay of ${delay} us`,
          );
          hold(
            old === undefined || waited >= longestWait,
            () => `task ${task.id} starts while task ${old?.id} may run`,
          );
        }
        hold(
          reactor !== 'replicated' || job.kind !== 'tick',
          () => `task ${task.id} is replaced before its start`,
        );
      }

      return {
        proposed(write) {
          const { reactor, job, actions } = write;
          if (reactor !== 'replicated' && reactor !== 'global' && reactor !== 'jobs') return;
          for (const { after } of updated(actions)) {
            const turn = turns.get(after.id);
            turns.delete(after.id);
            if (turn !== undefined && after.desiredState !== TaskState.Remove) unpark(turn, write);
          }
          const replaced = new Map(stopped(actions).map((task) => [placeOf(state, task), task]));
          for (const task of created(actions))
            park(task, replaced.get(placeOf(state, task)), job.kind !== 'tick');
        },
        applied({ actions }) {
          if (turns.size === 0) {
            awaited.clear();
            return;
          }
          for (const action of actions) {
            const { id } = action;
            const isGone = action.action === 'remove';
            if (action.kind === 'task') {
              if (isGone || action.after.desiredState !== TaskState.Ready) turns.delete(id);
              // The deletion of its record does not say that a task runs no more.
              if (!isGone && isTerminal(action.after.status.state)) ended(id);
            } else if (action.kind === 'node' && (isGone || action.after.status.state === 'down')) {
              for (const [oldId, { old }] of awaited) if (old?.nodeId === id) ended(oldId);
            }
          }
        },
        idle() {
          for (const { task, since, delay, old, isOfUpdate } of turns.values()) {
            const longest = Math.max(delay, old !== undefined || isOfUpdate ? longestWait : 0);
            hold(
              !office.steady || office.now - since <= longest,
              () => `task ${task.id} has waited for its start for ${office.now - since} us`,
            );
          }
        },
      };
    },
  }),
};
