// Helpers for the placement invariants: which tasks a commit assigned, and which tasks occupy a node.

import type { Task } from '../../model/objects.ts';
import { TaskState } from '../../model/state.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { Reader } from '../../store/reader.ts';

/** The tasks that these events assigned to a node, as they are afterwards. */
export function newlyAssigned(events: readonly StoreEvent[]): Task[] {
  const tasks: Task[] = [];
  for (const event of events) {
    if (event.kind !== 'task' || event.action === 'remove' || !occupiesNode(event.after)) continue;
    if (event.action === 'create' || !occupiesNode(event.before)) tasks.push(event.after);
  }
  return tasks;
}

/** A task holds its reserved resources from assignment until it ends, whatever its desired state (R-S17). */
export function occupiesNode({ status, nodeId }: Task): boolean {
  return nodeId !== '' && status.state >= TaskState.Assigned && status.state <= TaskState.Running;
}

/** The tasks that hold resources of a node. */
export function tasksOccupying(state: Reader, nodeId: string): Task[] {
  return state.tasksOfNode(nodeId).filter(occupiesNode);
}
