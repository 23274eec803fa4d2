// What the scheduler remembers is what it would load from the records now (R-S2, R-S3). A task that it counts too often takes room from others until
// the next leader; one that it forgets is put where there is no room.

import type { NodeInfo } from '../manager/scheduler/nodes.ts';
import { loadRecords, type SchedulerState } from '../manager/scheduler/state.ts';
import type { Node, Task } from '../model/objects.ts';
import { TaskState } from '../model/state.ts';
import type { Invariant } from './invariant.ts';
import { haveSameKeys, listText } from './known.ts';

export const schedulerKnowsTheRecords: Invariant = {
  name: 'the scheduler remembers what it would load from the records',
  watch: (hold) => ({
    office: ({ host, state, parts: { scheduler } }) => ({
      settled({ nodes, tasks }) {
        const changedNodes: Node[] = [];
        const concerned: Task[] = [];
        for (const id of nodes) {
          const node = state.get('node', id);
          if (node === undefined) continue;
          changedNodes.push(node);
          for (const task of state.tasksOfNode(id)) concerned.push(task);
        }
        for (const id of tasks) {
          const task = state.get('task', id);
          if (task === undefined) continue;
          if (!nodes.has(task.nodeId) || state.get('node', task.nodeId) === undefined) concerned.push(task);
        }
        for (const [volumeId, { uses }] of scheduler.volumes) {
          const stale = [...uses.keys()].find((id) => !scheduler.known.has(id));
          hold(
            stale === undefined,
            () => `${host} keeps volume ${volumeId} for task ${stale}, which has ended`,
          );
        }
        const fresh = loadRecords(changedNodes, concerned, new Map());
        for (const id of nodes) {
          const [known, recorded] = [scheduler.nodes.get(id), fresh.nodes.get(id)];
          hold(
            isSameNode(known, recorded),
            () =>
              `${host} remembers of node ${id}: ${nodeText(known)}; by the records it has: ${nodeText(recorded)}`,
          );
        }
        for (const id of tasks) {
          const task = state.get('task', id);
          if (isGivenUp(task)) continue;
          // One that is older than the spec of its service leaves the queue, and only the next leader takes it up again (R-S38).
          if (task?.nodeId === '' && !scheduler.queue.has(id)) continue;
          hold(
            isSameTask(scheduler, fresh, id),
            () =>
              `${host} remembers of task ${id}: ${taskText(scheduler, id)}; by the records it is: ${taskText(fresh, id)}`,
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

/** A task that nobody wants any more still waits under this leader; the next one does not load it. */
function isGivenUp(task: Task | undefined): boolean {
  return task?.status.state === TaskState.Pending && task.desiredState > TaskState.Complete;
}

function nodeText(info: NodeInfo | undefined): string {
  if (info === undefined) return 'nothing';
  const { active, activeByService, nanoCpus, memoryBytes, hostPorts, tasks } = info;
  const services = listText([...activeByService].map(([id, count]) => `${count} of ${id}`));
  return `${active} active tasks, ${services}, among ${listText(tasks.keys())}, free ${nanoCpus} nano-CPUs and ${memoryBytes} bytes, ports ${listText(hostPorts)}`;
}

function isSameTask(scheduler: SchedulerState, fresh: SchedulerState, id: string): boolean {
  const known = scheduler.known.get(id);
  const recorded = fresh.known.get(id);
  // A task that is gone stays in the queue until its turn comes (R-S33).
  if (known === undefined || recorded === undefined) return known === recorded;
  return (
    known.nodeId === recorded.nodeId &&
    known.state === recorded.state &&
    placeIn(scheduler, id) === placeIn(fresh, id)
  );
}

function placeIn({ queue, preassigned }: SchedulerState, id: string): string {
  return queue.has(id) ? 'waiting' : preassigned.has(id) ? 'assigned beforehand' : 'placed';
}

function taskText(scheduler: SchedulerState, id: string): string {
  const task = scheduler.known.get(id);
  return task === undefined
    ? 'nothing'
    : `${placeIn(scheduler, id)}, on node "${task.nodeId}" in state ${task.state}`;
}
