// Slots: all tasks with the same slot number of a replicated service, or on the same node of a global one
// (R-O20). Pure functions.

import type { Task } from '../../model/objects.ts';
import { TaskState } from '../../model/state.ts';

/** Tasks in ascending ID order; never empty. */
export type Slot = readonly Task[];

/** Groups tasks by key, keys in order of first appearance. */
export function groupTasks<Key>(tasks: readonly Task[], keyOf: (task: Task) => Key): Map<Key, Task[]> {
  const groups = new Map<Key, Task[]>();
  for (const task of tasks) {
    const key = keyOf(task);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [task]);
    else group.push(task);
  }
  return groups;
}

/** When a manager stored the agent's last report of the task, else when its status was written. */
export function statusTime(task: Task): number {
  return task.status.appliedAt ?? task.status.timestamp;
}

/**
 * Sorts tasks from the oldest to the newest by status (R-O21, R-O24). In virtual time two can have the same
 * timestamp; then the one created later is newer.
 */
export function byAge(a: Task, b: Task): number {
  return statusTime(a) - statusTime(b) || a.meta.createdAt - b.meta.createdAt;
}

/** The newest task of a slot; the first of several equally new ones. */
export function newest(slot: Slot): Task | undefined {
  let found = slot[0];
  for (const task of slot) {
    if (found !== undefined && byAge(found, task) < 0) found = task;
  }
  return found;
}

/** The tasks of a slot whose desired state is running or an earlier one. */
export function runnable(slot: Slot): Task[] {
  return slot.filter((task) => task.desiredState <= TaskState.Running);
}

/**
 * The order in which slots survive a scale-down: the first ones stay, the last ones are removed (R-O40).
 * Running slots come before others; among them the first replica on each node comes before the second; slots
 * without a node or with several tasks come last.
 * @param slots in ascending order of slot number
 */
export function scaleDownOrder(slots: readonly Slot[]): Slot[] {
  const runs = (slot: Slot) => slot.some((task) => task.status.state === TaskState.Running);
  const byState = [...slots.filter(runs), ...slots.filter((slot) => !runs(slot))];
  const replicasByNode = new Map<string, number>();
  const ranked = byState.map((slot) => {
    const [task] = slot;
    if (task === undefined || slot.length > 1 || task.nodeId === '') return { slot, ordinal: Infinity };
    const ordinal = (replicasByNode.get(task.nodeId) ?? 0) + 1;
    replicasByNode.set(task.nodeId, ordinal);
    return { slot, ordinal };
  });
  // `sort` is stable. Two infinities are equal, although their difference is not a number.
  return ranked.sort((a, b) => (a.ordinal === b.ordinal ? 0 : a.ordinal - b.ordinal)).map(({ slot }) => slot);
}
