// Finds the node whose loss keeps a task pending. Such a node was once eligible for the service and has room for the
// task, but is now down, drained or paused, or no longer meets the constraints.

import { meetsConstraints } from '../../../simulation/manager/orchestrator/placement.ts';
import { evaluateNodes } from '../../../simulation/manager/scheduler/verdict.ts';
import type { Node, Task } from '../../../simulation/model/objects.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { RunRecord } from '../record.ts';
import { schedulerViewOf } from './scheduler-view.ts';

export interface LostNode {
  readonly node: Node;
  /** A clause, such as `worker1 is drained`. */
  readonly reason: Message;
}

/** Returns the most recently lost node; undefined if the task would be pending even with all lost nodes. */
export function lostNodeOf(record: RunRecord, task: Task): LostNode | undefined {
  const view = schedulerViewOf(record.world);
  if (view === undefined) return undefined;
  const withRoom = evaluateNodes(view.scheduler, task, view.store, view.now)
    .filter(({ nodeId }) => task.nodeId === '' || nodeId === task.nodeId)
    .filter(({ failing }) => failing.every((filter) => filter === 'ready' || filter === 'constraints'));
  if (withRoom.some(({ failing }) => failing.length === 0)) return undefined;
  const isEligible = (node: Node) => exclusionOf(record, node, task) === undefined;
  const [created] = record.historyOf('service', task.serviceId);
  const change = record
    .changesOf('node')
    .filter(
      ({ event, index }) =>
        index > (created?.index ?? 0) && withRoom.some(({ nodeId }) => nodeId === event.id),
    )
    .findLast(
      ({ event }) => event.action === 'update' && isEligible(event.before) && !isEligible(event.after),
    );
  // A machine that has joined again is not lost, although its old entry is down.
  if (change === undefined || record.nodeId(record.nodeName(change.event.id)) !== change.event.id)
    return undefined;
  const node = view.store.get('node', change.event.id);
  const reason = node && exclusionOf(record, node, task);
  return node && reason && { node, reason };
}

function exclusionOf(record: RunRecord, node: Node, task: Task): Message | undefined {
  const host = record.nodeName(node.id);
  if (node.status.state === 'down') return msg('nodeIs', host, msg('state', 'down'));
  if (node.spec.availability === 'drain') return msg('nodeIs', host, msg('state', 'drained'));
  if (node.spec.availability === 'pause') return msg('nodeIs', host, msg('state', 'paused'));
  return meetsConstraints(task.spec.placement.constraints, node)
    ? undefined
    : msg('nodeNoLongerMatches', host);
}
