// Finds the `change` events, by comparing what the queries read before and after a step of the world.
//
// The log alone cannot give them. No entry records the loss of a leader or of a connection to a manager, the queries show
// a committed entry before any manager has applied it, and another world can be loaded. The store's records and lists are
// immutable, so most comparisons end at equal references.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { second } from '../../../simulation/model/duration.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { Node, Service, Task } from '../../../simulation/model/objects.ts';
import type { Identified } from '../../../simulation/store/buckets.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import { managerStatus } from '../node-views.ts';
import { committedState } from '../raft/committed-state.ts';
import { type NodeView, nodeView, taskView } from '../views.ts';
import type { ChangedView, ChangeEvent } from './lab-event.ts';

interface NodeIndex {
  readonly list: readonly Node[];
  readonly byId: ReadonlyMap<string, Node>;
  readonly managers: readonly Node[];
}

/** The sources of the views at one moment. */
export interface ViewSnapshot {
  /** Virtual time, microseconds. */
  readonly at: number;
  readonly state: Reader | undefined;
  /** The sum of the versions of the running managers' stores. A reader is live, so this shows whether it has changed. */
  readonly version: number;
  readonly leader: string | undefined;
  readonly term: number;
  readonly nodes: NodeIndex;
  /** In the order of `nodes.managers`. */
  readonly statuses: readonly NodeView['manager'][];
  readonly services: readonly ServiceRecords[];
}

interface ServiceRecords extends Identified {
  readonly record: Service;
  readonly tasks: readonly Task[];
}

/** Returns `previous` if nothing has changed, at a cost that depends only on the number of managers. */
export function snapshotOf(swarm: Swarm, previous: ViewSnapshot | undefined): ViewSnapshot {
  const state = committedState(swarm);
  const version = swarm.managers().reduce((sum, [, { store }]) => sum + store.version, 0);
  const leader = swarm.leader();
  const term = leader === undefined ? 0 : (swarm.managerOf(leader)?.raft.term ?? 0);
  const hasSameRecords = previous !== undefined && previous.state === state && previous.version === version;
  const { nodes, services } = hasSameRecords ? previous : recordsOf(state, previous);
  const statuses = nodes.managers.map((node) => managerStatus(swarm, leader, node));
  const isSame =
    hasSameRecords &&
    previous.leader === leader &&
    previous.term === term &&
    statuses.every((status, i) => status === previous.statuses[i]);
  return isSame ? previous : { at: swarm.world.now, state, version, leader, term, nodes, statuses, services };
}

/** @param previous its unchanged parts are reused */
function recordsOf(
  state: Reader | undefined,
  previous: ViewSnapshot | undefined,
): Pick<ViewSnapshot, 'nodes' | 'services'> {
  const list = state?.list('node') ?? [];
  const services = state?.list('service').map((record, i) => {
    const [known, tasks] = [previous?.services[i], state.tasksOfService(record.id)];
    return known?.record === record && known.tasks === tasks ? known : { id: record.id, record, tasks };
  });
  return { nodes: list === previous?.nodes.list ? previous.nodes : indexOf(list), services: services ?? [] };
}

function indexOf(list: readonly Node[]): NodeIndex {
  const byId = new Map(list.map((node) => [node.id, node]));
  return { list, byId, managers: list.filter(({ role }) => role === 'manager') };
}

export function changesBetween(before: ViewSnapshot, after: ViewSnapshot): readonly ChangeEvent[] {
  const events: ChangeEvent[] = [];
  const compare = (
    old: ChangedView | undefined,
    current: ChangedView | undefined,
    differs = !equalData(old, current),
  ): void => {
    const view = current ?? old;
    const change = old === undefined ? 'added' : current === undefined ? 'removed' : 'updated';
    if (view !== undefined && differs)
      events.push({ kind: 'change', seconds: after.at / second, change, ...view });
  };
  if (before.leader !== after.leader || before.term !== after.term)
    compare(ofLeader(before), ofLeader(after));

  const hasNewStatus = after.statuses.some((status, i) => status !== before.statuses[i]);
  const nodes = pairs(
    before.nodes.list,
    after.nodes.list,
    hasNewStatus || before.nodes !== after.nodes,
  ).filter(([old, node]) => old !== node || node?.role === 'manager');
  for (const [old, node] of nodes) {
    const [oldView, view] = [ofNode(before, old), ofNode(after, node)];
    // `equalData` does not look into the Map of labels.
    compare(oldView, view, !equalData([oldView, old?.spec.labels], [view, node?.spec.labels]));
  }

  // A task shows the name of its node.
  const renamed = new Set(
    nodes.flatMap(([old, node]) =>
      old?.description?.hostname === node?.description?.hostname ? [] : ((node ?? old)?.id ?? []),
    ),
  );
  const isRenamed = renamed.size > 0;
  // A removal comes first, because a new service may have the same name.
  const services = pairs(before.services, after.services, isRenamed).sort(
    (a, b) => Number(a[1] !== undefined) - Number(b[1] !== undefined),
  );
  for (const [old, service] of services) {
    const name = (service ?? old)?.record.spec.name ?? '';
    const view = { view: 'service', service: name } as const;
    if (service !== undefined) compare(old && view, view, !equalData(old?.record.spec, service.record.spec));
    compare(ofUpdate(old?.record), ofUpdate(service?.record));
    for (const [oldTask, task] of pairs(old?.tasks ?? [], service?.tasks ?? [], isRenamed))
      if (oldTask !== task || renamed.has(task?.nodeId ?? ''))
        compare(ofTask(before, name, oldTask), ofTask(after, name, task));
    if (service === undefined) compare(view, undefined);
  }
  return events;
}

type Pair<Item> = readonly [before: Item | undefined, after: Item | undefined];

/** Matches the items of two lists that are sorted by ID. */
function pairs<Item extends Identified>(
  before: readonly Item[],
  after: readonly Item[],
  includesUnchanged: boolean,
): Pair<Item>[] {
  const found: Pair<Item>[] = [];
  if (before === after && !includesUnchanged) return found;
  for (let i = 0, j = 0; i < before.length || j < after.length; ) {
    const old = before[i];
    const item = after[j];
    // For `===`, V8 reads both objects to learn their types. In a large swarm, few of them are in the processor's cache.
    const isUnchanged = Object.is(old, item);
    if (isUnchanged || old?.id === item?.id) {
      if (!isUnchanged || includesUnchanged) found.push([old, item]);
      i += 1;
      j += 1;
    } else if (item === undefined || (old !== undefined && old.id < item.id))
      found.push([before[i++], undefined]);
    else found.push([undefined, after[j++]]);
  }
  return found;
}

function ofLeader({ leader, term }: ViewSnapshot): ChangedView | undefined {
  return leader === undefined ? undefined : { view: 'leader', name: leader, term };
}

function ofNode({ nodes, statuses }: ViewSnapshot, node: Node | undefined): ChangedView | undefined {
  return node && { view: 'node', node: nodeView(node, statuses[nodes.managers.indexOf(node)] ?? '') };
}

function ofUpdate(service: Service | undefined): ChangedView | undefined {
  const status = service?.updateStatus;
  return (
    status && { view: 'update', service: service.spec.name, state: status.state, message: status.message }
  );
}

function ofTask({ nodes }: ViewSnapshot, service: string, task: Task | undefined): ChangedView | undefined {
  return task && { view: 'task', service, task: taskView(task, nodes.byId.get(task.nodeId)) };
}
