// Resolves the subject of `lab explain`, such as `web.3`, to its tasks and machines. They decide which predicted
// changes and which active faults the explanation mentions.

import type { Task } from '../../simulation/model/objects.ts';
import { managerOn, type RunRecord } from './record.ts';
import { findStandalone } from './tasks/container.ts';
import { findTask, isWantedTask } from './tasks/task.ts';

export interface Focus {
  /** An `ended task` has a successor in its slot. */
  readonly kind: 'leader' | 'node' | 'service' | 'slot' | 'ended task' | 'container';
  /** The name of the node, service or task, or the key of a standalone container. */
  readonly name: string;
  /** The subject's tasks in their current state. */
  readonly tasks: readonly Task[];
  /** The machines that the subject is on. For the leader, all running managers. */
  readonly hosts: readonly string[];
}

/** Resolves a subject. Returns undefined if it has none of the kinds of `Focus`, as for a network or a request. */
export function focusOf(record: RunRecord, name: string): Focus | undefined {
  const { world } = record;
  const state = record.state();
  const withTasks = (kind: Focus['kind'], tasks: readonly Task[]): Focus => ({
    kind,
    name,
    tasks,
    hosts: tasks.flatMap(({ nodeId }) => (nodeId === '' ? [] : record.nodeName(nodeId))),
  });
  if (name === 'leader' || name === 'election')
    return {
      kind: 'leader',
      name,
      tasks: [],
      hosts: world.hostNames().filter((host) => managerOn(world, host)),
    };
  if (world.hostNames().includes(name)) {
    const tasks = state?.tasksOfNode(record.nodeId(name) ?? '').filter(isWantedTask) ?? [];
    return { kind: 'node', name, tasks, hosts: [name] };
  }
  const service = state?.findByName('service', name);
  if (service !== undefined)
    return withTasks('service', state?.tasksOfService(service.id).filter(isWantedTask) ?? []);
  const last = findTask(record, name).at(-1)?.event;
  if (last !== undefined) {
    const task = last.action === 'remove' ? last.before : last.after;
    const isLatest = findTask(record, record.taskName(task))[0]?.event.id === task.id;
    return withTasks(isLatest ? 'slot' : 'ended task', [task]);
  }
  const standalone = findStandalone(record, name);
  if (standalone !== undefined)
    return { kind: 'container', name: standalone.container.key, tasks: [], hosts: [standalone.host] };
  const wasService = record
    .changesOf('service')
    .some(({ event }) => (event.action === 'remove' ? event.before : event.after).spec.name === name);
  return wasService ? withTasks('service', []) : undefined;
}
