// Explains task rejections that involve the completed tasks of jobs. Before Docker 29.6, the constraint enforcer checks
// those tasks too, so it can reject them, and their reservations can evict a running task (O-E59).

import { meetsConstraints } from '../../../simulation/manager/orchestrator/placement.ts';
import { changedIn } from '../../../simulation/model/engine-versions.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState } from '../../../simulation/model/state.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { list } from '../phrases.ts';
import type { Change, RunRecord } from '../record.ts';

/**
 * Returns a sentence to add after the description of a rejection, or none if no completed task is involved.
 * @param task the rejected task, as it was before `rejection`
 */
export function finishedJobRemark(record: RunRecord, task: Task, rejection: Change): readonly Message[] {
  if (task.status.state === TaskState.Complete) return [msg('completedTaskRejected', changedIn.jobEviction)];
  const node = record.nodeBefore(task.nodeId, rejection.seq);
  const { placement } = record.serviceBefore(task.serviceId, rejection.seq)?.spec.task ?? task.spec;
  if (node?.description === undefined || !meetsConstraints(placement.constraints, node)) return [];
  const { resources } = node.description;
  const tasks = wantedTasks(record, node.id, rejection.seq);
  const unfinished = tasks.filter(({ status }) => !isTerminal(status.state));
  const completed = tasks.filter(({ status }) => status.state === TaskState.Complete);
  const haveRoom = (some: readonly Task[]): boolean =>
    (['nanoCpus', 'memoryBytes'] as const).every(
      (key) => some.reduce((sum, { spec }) => sum + spec.reservations[key], 0) <= resources[key],
    );
  if (!haveRoom(unfinished) || haveRoom([...unfinished, ...completed])) return [];
  const jobs = completed
    .filter(({ spec: { reservations } }) => reservations.nanoCpus + reservations.memoryBytes > 0)
    .map(({ serviceAnnotations }) => serviceAnnotations.name);
  return [msg('completedTasksReserve', list([...new Set(jobs)]), changedIn.jobEviction)];
}

/** The tasks of a node that were not told to stop before event `seq`. */
function wantedTasks(record: RunRecord, nodeId: string, seq: number): readonly Task[] {
  const tasks = new Map<string, Task>();
  for (const change of record.changesOf('task')) {
    if (!record.isBefore(change.seq, seq)) break;
    if (change.event.action === 'remove') tasks.delete(change.event.id);
    else tasks.set(change.event.id, change.event.after);
  }
  return [...tasks.values()].filter(
    (task) => task.nodeId === nodeId && task.desiredState <= TaskState.Complete,
  );
}
