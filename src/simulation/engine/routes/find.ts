// Looks up services and tasks by ID, name or ID prefix, for the service, task and log routes.

import type { Service, Task } from '../../model/objects.ts';
import { fullTaskName } from '../../model/task-name.ts';
import { find } from '../lookup.ts';

export function findService(key: string, services: readonly Service[]): Service {
  return find('service', key, services, ({ spec }) => spec.name);
}

export function findTask(key: string, tasks: readonly Task[]): Task {
  return find('task', key, tasks, fullTaskName);
}
