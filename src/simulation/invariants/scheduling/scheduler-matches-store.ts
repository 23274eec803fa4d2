// The scheduler's in-memory state matches what it would load from the store now (R-S2, R-S3). A task that it
// counts twice takes capacity from others until the next leader; if it forgets a task, it overcommits the
// node.

import type { NodeInfo } from '../../manager/scheduler/nodes.ts';
import { loadRecords, type SchedulerState } from '../../manager/scheduler/state.ts';
import type { Node, Task } from '../../model/objects.ts';
import { TaskState } from '../../model/state.ts';
import type { Invariant } from '../harness/invariant.ts';
import { formatList, haveSameKeys } from '../harness/key-sets.ts';

export const schedulerMatchesStore: Invariant = {
  id: 'scheduling/scheduler-matches-store',
  name: "the scheduler's in-memory state matches what it would load from the store",
  watch: (assert) => ({
    leadership: ({ host, state, components: { scheduler } }) => ({
      settled({ nodes, tasks }) {
        const changedNodes: Node[] = [];
        const affected: Task[] = [];
        for (const id of nodes) {
          const node = state.get('node', id);
          if (node === undefined) continue;
          changedNodes.push(node);
          for (const task of state.tasksOfNode(id)) affected.push(task);
        }
        for (const id of tasks) {
          const task = state.get('task', id);
          if (task === undefined) continue;
          if (!nodes.has(task.nodeId) || state.get('node', task.nodeId) === undefined) affected.push(task);
        }
        for (const [volumeId, { uses }] of scheduler.volumes) {
          const stale = [...uses.keys()].find((id) => !scheduler.known.has(id));
          assert(
            stale === undefined,
            () => `${host} keeps volume ${volumeId} for task ${stale}, which has ended`,
          );
        }
        const reloaded = loadRecords(changedNodes, affected, new Map());
        for (const id of nodes) {
          const [known, recorded] = [scheduler.nodes.get(id), reloaded.nodes.get(id)];
          assert(
            isSameNode(known, recorded),
            () =>
              `${host} has this for node ${id}: ${describeNode(known)}; the store has: ${describeNode(recorded)}`,
          );
        }
        for (const id of tasks) {
          const task = state.get('task', id);
          if (isAbandoned(task)) continue;
          // A task older than its service's spec leaves the queue, and only the next leader picks it up again
          // (R-S38).
          if (task?.nodeId === '' && !scheduler.queue.has(id)) continue;
          assert(
            isSameTask(scheduler, reloaded, id),
            () =>
              `${host} has this for task ${id}: ${describeTask(scheduler, id)}; the store has: ${describeTask(reloaded, id)}`,
          );
        }
      },
    }),
  }),
};

function isSameNode(known: NodeInfo | undefined, recorded: NodeInfo | undefined): boolean {
  if (known === undefined || recorded === undefined) return known === recorded;
  for (const [id, count] of known.activeByService)
    if (recorded.activeByService.get(id) !== count) return false;
  return (
    known.active === recorded.active &&
    known.activeByService.size === recorded.activeByService.size &&
    known.nanoCpus === recorded.nanoCpus &&
    known.memoryBytes === recorded.memoryBytes &&
    haveSameKeys(known.tasks, recorded.tasks) &&
    haveSameKeys(known.hostPorts, recorded.hostPorts)
  );
}

/**
 * A pending task that is no longer meant to run stays queued under this leader; the next does not load it.
 */
function isAbandoned(task: Task | undefined): boolean {
  return task?.status.state === TaskState.Pending && task.desiredState > TaskState.Complete;
}

function describeNode(info: NodeInfo | undefined): string {
  if (info === undefined) return 'nothing';
  const { active, activeByService, nanoCpus, memoryBytes, hostPorts, tasks } = info;
  const services = formatList([...activeByService].map(([id, count]) => `${count} of ${id}`));
  return `${active} active tasks, ${services}, among ${formatList(tasks.keys())}, free ${nanoCpus} nano-CPUs and ${memoryBytes} bytes, ports ${formatList(hostPorts)}`;
}

function isSameTask(scheduler: SchedulerState, reloaded: SchedulerState, id: string): boolean {
  const known = scheduler.known.get(id);
  const recorded = reloaded.known.get(id);
  // A deleted task stays in the queue until the scheduler reaches it (R-S33).
  if (known === undefined || recorded === undefined) return known === recorded;
  return (
    known.nodeId === recorded.nodeId &&
    known.state === recorded.state &&
    schedulingStage(scheduler, id) === schedulingStage(reloaded, id)
  );
}

function schedulingStage({ queue, preassigned }: SchedulerState, id: string): string {
  return queue.has(id) ? 'queued' : preassigned.has(id) ? 'preassigned' : 'placed';
}

function describeTask(scheduler: SchedulerState, id: string): string {
  const task = scheduler.known.get(id);
  return task === undefined
    ? 'nothing'
    : `${schedulingStage(scheduler, id)}, on node "${task.nodeId}" in state ${task.state}`;
}
