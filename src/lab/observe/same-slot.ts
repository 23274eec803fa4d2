// Compares the slots of tasks. For a global service, a task's node serves as its slot.

import type { Task } from '../../simulation/model/objects.ts';

/** Whether two tasks belong to the same service and slot. */
export function isSameSlot(a: Task, b: Task): boolean {
  return a.serviceId === b.serviceId && (a.slot === 0 ? a.nodeId === b.nodeId : a.slot === b.slot);
}
