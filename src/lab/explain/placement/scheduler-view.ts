// Read access to the scheduler's state: the nodes, their free resources, and the tasks that hold them.

import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import { type NodeInfo, untrackTask } from '../../../simulation/manager/scheduler/nodes.ts';
import type { SchedulerState } from '../../../simulation/manager/scheduler/state.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import { reader } from '../../../simulation/store/store.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { isOldEntry } from '../origins/availability.ts';
import { leaderOf, managerOn, type RunRecord } from '../record.ts';
import { cpuUnit, decimal, memoryUnit } from './filter-findings.ts';

/** The scheduler's state and the store at one moment. */
export interface SchedulerView {
  readonly scheduler: SchedulerState;
  readonly store: Reader;
  readonly now: number;
}

/**
 * Undefined if no scheduler runs on `host`. The view omits the old node entries of machines that have joined again.
 * @param host default: the leader
 */
export function schedulerViewOf(world: SwarmWorld, host = leaderOf(world)?.[0]): SchedulerView | undefined {
  const manager = host === undefined ? undefined : managerOn(world, host);
  const scheduler = manager?.leadership?.reactors?.scheduler;
  if (manager === undefined || scheduler === undefined) return undefined;
  const store = reader(manager.store);
  const nodes = new Map(scheduler.nodes);
  for (const [id, info] of scheduler.nodes) {
    if (isOldEntry(store, info.node)) nodes.delete(id);
    else if (info.node.status.state === 'down') nodes.set(id, afterReturn(info));
  }
  return { scheduler: { ...scheduler, nodes }, store, now: world.now };
}

/** A copy of a down node without the reservations and ports of its lost tasks, which it releases when it returns. */
function afterReturn(down: NodeInfo): NodeInfo {
  const info = { ...down, tasks: new Map(down.tasks), hostPorts: new Set(down.hostPorts) };
  for (const [id, { active }] of down.tasks) if (!active) untrackTask(info, id);
  return info;
}

/** Describes the tasks that reserve CPU or memory on a node, with the amounts. */
export function reservationHolders(
  record: RunRecord,
  { scheduler, store }: SchedulerView,
  nodeId: string,
  what: 'cpu' | 'memory',
): Message[] {
  return [...(scheduler.nodes.get(nodeId)?.tasks ?? [])].flatMap(([taskId, { reservations }]) => {
    const held = what === 'cpu' ? reservations.nanoCpus : reservations.memoryBytes;
    const [name, size] = what === 'cpu' ? cpuUnit : memoryUnit;
    const task = store.get('task', taskId);
    return held === 0 || task === undefined
      ? []
      : [msg('reservation', record.taskName(task), decimal(held / size), name)];
  });
}

/** Describes the tasks that hold a host port on a node, like `edge.1 on worker1`. */
export function portHolders(
  record: RunRecord,
  { scheduler, store }: SchedulerView,
  nodeId: string,
  port: string,
): Message[] {
  const info = scheduler.nodes.get(nodeId);
  return [...(info?.tasks ?? [])].flatMap(([taskId, { hostPorts }]) => {
    const task = store.get('task', taskId);
    if (task === undefined || !hostPorts.includes(port)) return [];
    return [msg('taskOnNode', record.taskName(task), record.nodeName(nodeId))];
  });
}
