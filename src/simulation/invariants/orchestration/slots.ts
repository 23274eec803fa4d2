// Helpers for the orchestration invariants. For a global service, a task's node serves as its slot.

import type { Node, Task } from '../../model/objects.ts';
import { TaskState } from '../../model/state.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { Reader } from '../../store/reader.ts';

/** A key shared by all tasks of one slot. */
export function slotKey(state: Reader, task: Task): string {
  return `${task.serviceId}/${isGlobal(state, task) ? task.nodeId : task.slot}`;
}

/** All tasks in the slot of `task`, including old ones. */
export function tasksInSlot(state: Reader, task: Task): readonly Task[] {
  if (!isGlobal(state, task)) return state.tasksOfSlot(task.serviceId, task.slot);
  return state.tasksOfNode(task.nodeId).filter(({ serviceId }) => serviceId === task.serviceId);
}

function isGlobal(state: Reader, { slot, serviceId }: Task): boolean {
  return slot === 0 && state.get('service', serviceId)?.spec.mode.kind !== 'replicated-job';
}

export function isMeantToRun({ desiredState }: Task): boolean {
  return desiredState <= TaskState.Complete;
}

/** Whether tasks must leave this node (R-O37). */
export function isNodeLost(node: Node | undefined): boolean {
  return node === undefined || node.status.state === 'down' || node.spec.availability === 'drain';
}

/** The tasks of services that these actions create. */
export function createdTasks(actions: readonly StoreEvent[]): readonly Task[] {
  const tasks: Task[] = [];
  for (const action of actions)
    if (action.kind === 'task' && action.action === 'create' && action.after.serviceId !== '')
      tasks.push(action.after);
  return tasks;
}

/** The before and after of each task that these actions update. */
export function updatedTasks(
  actions: readonly StoreEvent[],
): readonly { readonly before: Task; readonly after: Task }[] {
  return actions.filter((action) => action.kind === 'task' && action.action === 'update');
}

/** The tasks that were meant to run and are given `desiredState`, as they were before the update. */
export function stoppedTasks(
  actions: readonly StoreEvent[],
  desiredState: TaskState = TaskState.Shutdown,
): readonly Task[] {
  return updatedTasks(actions)
    .filter(({ before, after }) => isMeantToRun(before) && after.desiredState === desiredState)
    .map(({ before }) => before);
}
