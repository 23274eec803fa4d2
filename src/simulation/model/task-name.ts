// The names of tasks, as docker prints them (R-O11).

import type { Task } from './objects.ts';

type NamedTask = Pick<Task, 'serviceAnnotations' | 'slot' | 'nodeId'>;

/**
 * `web.1`, or `web.<node>` in slot 0, which holds global tasks and the first task of a replicated job.
 * @param node how to name the task's node; default: its ID
 */
export function taskName({ serviceAnnotations, slot, nodeId }: NamedTask, node = nodeId): string {
  return `${serviceAnnotations.name}.${slot === 0 ? node : slot}`;
}

/** `web.1.<task ID>`: the full name of a task, which is also the name of its container. */
export function fullTaskName(task: NamedTask & Pick<Task, 'id'>): string {
  return `${taskName(task)}.${task.id}`;
}
