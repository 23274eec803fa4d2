// The allocator assigns subnets to networks, ports and virtual IPs to services, and addresses to tasks and
// nodes, and moves tasks from new to pending (R-A1 to R-A52). This file orders the work; the other files of
// the folder do the allocations. An object whose allocation failed is "parked" until the next retry.

import { minute } from '../../model/duration.ts';
import type { Service, Task } from '../../model/objects.ts';
import { isTerminal, TaskState } from '../../model/state.ts';
import { inMapOrder, type MapOrder } from '../../sim/map-order.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { Reader } from '../../store/reader.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { Reactor, ReactorContext } from '../reactor.ts';
import {
  allocateNode,
  countNetworks,
  freeNode,
  needsAllocation,
  restoreNode,
  usesNetworks,
} from './attachments.ts';
import { allocateNetwork, freeNetwork, restoreNetwork } from './networks.ts';
import { hostPortsChanged } from './ports.ts';
import {
  allocateService,
  freeService,
  ingressMissing,
  isServiceAllocated,
  restoreService,
} from './services.ts';
import { type AllocatorState, createState, type Work } from './state.ts';
import { allocateTask, freeTask, restoreTask } from './tasks.ts';

export type { AllocatorState } from './state.ts';

/** Processes the work queue in the allocator's state. */
type AllocatorJob = { readonly kind: 'allocate' };

/** The allocator has no timers: it reacts to commits only (R-A3). */
type AllocatorContext = ReactorContext<never, AllocatorJob>;

/**
 * Parked objects are tried again on the first commit after this time, even if nothing has been freed (R-A3).
 */
export const retryInterval = 5 * minute;

export const allocatorReactor: Reactor<AllocatorState, never, AllocatorJob> = {
  start(context) {
    const state = createState(context.now());
    state.work = restore(state, context.store);
    requestWork(context, state);
    return state;
  },

  change(context, state, event) {
    handleEvent(state, event, context.store);
  },

  /** Queues the tasks of this commit, and parked objects if they may succeed now (R-A2, R-A3). */
  commit(context, state) {
    const order = context.mapOrder();
    if (state.pendingTasks.size > 0) {
      addWork(state, 'task', inMapOrder(state.pendingTasks, order));
      state.pendingTasks.clear();
    }
    if (state.deallocated || context.now() - state.lastRetry > retryInterval) {
      addWork(state, 'network', inMapOrder(state.parkedNetworks.keys(), order));
      addWork(state, 'service', inMapOrder(state.parkedServices.keys(), order));
      addWork(state, 'task', inMapOrder(state.parkedTasks.keys(), order));
      state.deallocated = false;
      state.lastRetry = context.now();
    }
    requestWork(context, state);
  },

  timer() {},

  write(context, state, _job, tx) {
    const order = context.mapOrder();
    for (; state.done < state.work.length; state.done++) {
      if (tx.full) return 'again';
      const work = state.work[state.done];
      if (work !== undefined) doWork(state, work, tx, order);
    }
    state.work = [];
    state.done = 0;
    state.requested = false;
    return 'done';
  },

  written() {},
};

/** Claims everything that is in use according to the store. Returns what must still be allocated (R-A7). */
function restore(state: AllocatorState, store: Reader): Work[] {
  const work: Work[] = [];
  // The ingress network comes first, so that it gets the lowest of the automatic subnets (R-A11).
  const networks = store.list('network');
  const ordered = [
    ...networks.filter(({ spec }) => spec.ingress),
    ...networks.filter(({ spec }) => !spec.ingress),
  ];
  for (const network of ordered) {
    if (!restoreNetwork(state, network)) work.push({ kind: 'network', id: network.id });
  }
  for (const node of store.list('node')) {
    restoreNode(state, node);
    work.push({ kind: 'node', id: node.id });
  }
  for (const service of store.list('service')) {
    restoreService(state, service);
    work.push({ kind: 'service', id: service.id });
  }
  for (const task of store.list('task')) {
    restoreTask(state, task);
    countNetworks(state, task, 1);
    if (task.status.state < TaskState.Pending) work.push({ kind: 'task', id: task.id });
  }
  return work;
}

function handleEvent(state: AllocatorState, event: StoreEvent, store: Reader): void {
  switch (event.kind) {
    case 'network':
      if (event.action === 'create') state.work.push({ kind: 'network', id: event.id });
      else if (event.action === 'remove') removeNetwork(state, event.id);
      return;
    case 'node':
      if (event.action === 'remove') {
        freeNode(state, event.id);
        state.deallocated = true;
      } else {
        queueNodeIfNeeded(state, event.id);
      }
      return;
    case 'service':
      if (event.action === 'remove') {
        freeService(state, event.id);
        state.parkedServices.delete(event.id);
        state.deallocated = true;
      } else {
        queueServiceIfNeeded(state, event.after);
      }
      return;
    case 'task':
      handleTaskEvent(state, event, store);
      return;
    default:
      return;
  }
}

function removeNetwork(state: AllocatorState, id: string): void {
  freeNetwork(state, id);
  state.parkedNetworks.delete(id);
  state.deallocated = true;
  for (const [nodeId, held] of state.nodes) {
    if (held.some(({ networkId }) => networkId === id)) state.work.push({ kind: 'node', id: nodeId });
  }
}

function queueNodeIfNeeded(state: AllocatorState, id: string): void {
  if (needsAllocation(state, id)) state.work.push({ kind: 'node', id });
}

function queueServiceIfNeeded(state: AllocatorState, service: Service): void {
  if (isServiceAllocated(state, service) && !hostPortsChanged(service))
    state.parkedServices.delete(service.id);
  else state.work.push({ kind: 'service', id: service.id });
}

function handleTaskEvent(state: AllocatorState, event: StoreEvent<'task'>, store: Reader): void {
  const before = event.action === 'create' ? undefined : event.before;
  const after = event.action === 'remove' ? undefined : event.after;
  if (after === undefined || isTerminal(after.status.state)) {
    if (freeTask(state, event.id)) state.deallocated = true;
    state.pendingTasks.delete(event.id);
    state.parkedTasks.delete(event.id);
  } else if (after.status.state >= TaskState.Pending) {
    state.pendingTasks.delete(event.id);
    state.parkedTasks.delete(event.id);
  } else if (after.serviceId === '' || store.get('service', after.serviceId) !== undefined) {
    state.pendingTasks.add(event.id);
  }
  updateNetworkUsage(state, before, after);
}

/** Updates the count of networks in use on nodes, and queues a node when its networks change. */
function updateNetworkUsage(state: AllocatorState, before: Task | undefined, after: Task | undefined): void {
  for (const task of [before, after]) {
    if (task !== undefined && state.failedNodes.has(task.nodeId)) queueNodeIfNeeded(state, task.nodeId);
  }
  const same =
    before !== undefined &&
    after !== undefined &&
    before.networks === after.networks &&
    before.nodeId === after.nodeId &&
    usesNetworks(before) === usesNetworks(after);
  if (same) return;
  // Count up before down, so that a network that stays in use is not released in between.
  const gained = after !== undefined && countNetworks(state, after, 1);
  const lost = before !== undefined && countNetworks(state, before, -1);
  if (gained && after !== undefined) queueNodeIfNeeded(state, after.nodeId);
  if (lost && before !== undefined) queueNodeIfNeeded(state, before.nodeId);
}

function addWork(state: AllocatorState, kind: Work['kind'], ids: readonly string[]): void {
  for (const id of ids) state.work.push({ kind, id });
}

function requestWork(context: AllocatorContext, state: AllocatorState): void {
  if (state.requested || state.work.length === 0) return;
  state.requested = true;
  context.request({ kind: 'allocate' });
}

function doWork(state: AllocatorState, { kind, id }: Work, tx: Transaction, order: MapOrder): void {
  switch (kind) {
    case 'network': {
      const network = tx.get('network', id);
      updateParked(state.parkedNetworks, id, network && allocateNetwork(state, network, tx));
      return;
    }
    case 'node': {
      const node = tx.get('node', id);
      if (node !== undefined) allocateNode(state, node, tx);
      return;
    }
    case 'service': {
      const service = tx.get('service', id);
      const problem = service && allocateService(state, service, tx, order);
      updateParked(state.parkedServices, id, problem === ingressMissing ? undefined : problem);
      return;
    }
    case 'task': {
      const task = tx.get('task', id);
      updateParked(state.parkedTasks, id, task && allocateTask(state, task, tx));
      return;
    }
  }
}

/** Parks an object with the reason why its allocation failed, or unparks it if there is no problem. */
function updateParked(parked: Map<string, string>, id: string, problem: string | undefined): void {
  if (problem === undefined) parked.delete(id);
  else parked.set(id, problem);
}
