// What a question is about, in terms of the swarm. The forecast and the list of faults follow it.

import type { Task } from '../../simulation/model/objects.ts';
import { managerOn, type RunRecord } from './record.ts';
import { findStandalone } from './tasks/container.ts';
import { findTask, isWantedTask } from './tasks/task.ts';

export interface Focus {
  /** An `ended task` has a successor in its slot. */
  readonly kind: 'leader' | 'node' | 'service' | 'slot' | 'ended task' | 'container';
  /** Of the node, service or task; the key of a standalone container. */
  readonly name: string;
  /** Its tasks as they are now. */
  readonly tasks: readonly Task[];
  /** The machines that it is on. For the leader, the managers that run. */
  readonly hosts: readonly string[];
}

/** Undefined if the name is none of these, as for a network or a request. */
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
