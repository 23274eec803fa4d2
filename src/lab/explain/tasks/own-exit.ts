// Recognizes a task whose program has exited with code 0 by itself. That is the normal end of a one-shot service,
// such as a migration, and a failure of a server.

import { equalData } from '../../../simulation/model/equal.ts';
import { isJob } from '../../../simulation/model/job.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { slotsOf } from '../../observe/cause/slots.ts';
import { causesOf } from '../origins/causes.ts';
import { changeThatMade } from '../origins/spec-origins.ts';
import type { RunRecord } from '../record.ts';

/**
 * Whether a task has exited with code 0 by itself. An exit after a command or fault, such as a reboot, does not count.
 */
function hasExitedCleanly(record: RunRecord, { id, status }: Task): boolean {
  if (status.state !== TaskState.Complete) return false;
  const changes = record.historyOf('task', id);
  const end = changeThatMade(changes, (task) => task.status.state === TaskState.Complete);
  const createdAt = changes[0]?.at ?? 0;
  return (
    end === undefined ||
    causesOf(record, end).every(({ root, at }) => (root !== 'command' && root !== 'fault') || at <= createdAt)
  );
}

/** Whether a task of the service's current spec has exited with code 0 by itself. */
export function releaseExitsCleanly(record: RunRecord, { id, spec }: Service): boolean {
  const tasks = record.state()?.tasksOfService(id) ?? [];
  return tasks.some((task) => equalData(task.spec, spec.task) && hasExitedCleanly(record, task));
}

/** Whether every slot has run to its end, and the restart policy asks for no further run. */
export function isFinishedOneShot(record: RunRecord, service: Service): boolean {
  const state = record.state();
  const { mode, task } = service.spec;
  if (state === undefined || isJob(mode) || (task.restart?.condition ?? 'any') === 'any') return false;
  const slots = slotsOf({ swarm: record.swarm, state, service }).filter(
    ([{ desiredState }]) => desiredState !== TaskState.Remove,
  );
  return slots.length > 0 && slots.every(([newest]) => hasExitedCleanly(record, newest));
}
