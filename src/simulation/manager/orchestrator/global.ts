// The global orchestrator: it keeps one task of each global service on every usable node that meets the
// service's constraints (R-O49 to R-O57). It handles services, nodes and failed tasks in order of arrival.

import type { Node, Service, Task } from '../../model/objects.ts';
import { races } from '../../model/races.ts';
import { isTerminal, TaskState } from '../../model/state.ts';
import { inMapOrder } from '../../sim/map-order.ts';
import type { Reader } from '../../store/reader.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { Reactor } from '../reactor.ts';
import { isDirty } from './dirty.ts';
import { forgetService } from './history.ts';
import {
  createOrchestrator,
  initFromStore,
  type Orchestrator,
  type OrchestratorContext,
  type OrchestratorJob,
  type OrchestratorTimer,
  orchestratorHandlers,
  removeTasksOf,
  requestTick,
  restartUnlessOvertaken,
  watch,
} from './orchestrator.ts';
import { isUnusable, meetsConstraints } from './placement.ts';
import { updatable } from './restart.ts';
import { groupTasks, type Slot } from './slot.ts';
import { raiseDesired } from './task.ts';
import { advanceUpdate, startUpdate } from './update.ts';

type Work =
  | { readonly kind: 'restart'; readonly taskId: string }
  | { readonly kind: 'service' | 'service gone' | 'node'; readonly id: string }
  | { readonly kind: 'node gone'; readonly node: Node };

/** Plain data. */
export interface GlobalState extends Orchestrator {
  readonly work: Work[];
}

export const globalReactor: Reactor<GlobalState, OrchestratorTimer, OrchestratorJob> = {
  start(context) {
    const state: GlobalState = { ...createOrchestrator('nodes'), work: [] };
    initFromStore(context, state, isGlobal, (task) => {
      if (task.desiredState > TaskState.Running) return;
      if (isUnusable(context.store.get('node', task.nodeId))) shutDown(state, [task]);
      else if (isTerminal(task.status.state)) state.work.push({ kind: 'restart', taskId: task.id });
    });
    for (const service of context.store.list('service')) {
      if (isGlobal(service)) state.work.push({ kind: 'service', id: service.id });
    }
    requestTick(context, state);
    return state;
  },

  change(context, state, event) {
    watch(context, state, event);
    switch (event.kind) {
      case 'service':
        if (!isGlobal(event.action === 'remove' ? event.before : event.after)) return;
        if (event.action === 'remove') {
          state.work.push({ kind: 'service gone', id: event.id });
          forgetService(state.supervisor.history, event.id);
        } else {
          state.work.push({ kind: 'service', id: event.id });
        }
        return;
      case 'node':
        if (event.action === 'remove') state.work.push({ kind: 'node gone', node: event.before });
        else state.work.push({ kind: 'node', id: event.id });
        return;
      case 'task':
        if (event.action === 'update') queueRestart(context.store, state, event.after);
    }
  },

  ...orchestratorHandlers<GlobalState>({ hasWork: ({ work }) => work.length > 0, next, queueRestart }),
};

function isGlobal(service: Service): boolean {
  return service.spec.mode.kind === 'global';
}

/**
 * Queues the restart of a task that should run and has ended. Tasks that lose their node are shut down with
 * it instead (R-O57).
 */
function queueRestart(reader: Reader, state: GlobalState, task: Task): void {
  if (task.desiredState > TaskState.Running || !isTerminal(task.status.state)) return;
  const service = reader.get('service', task.serviceId);
  if (service !== undefined && isGlobal(service)) state.work.push({ kind: 'restart', taskId: task.id });
}

function next(context: OrchestratorContext, state: GlobalState, tx: Transaction): boolean {
  const work = state.work.shift();
  switch (work?.kind) {
    case undefined:
      return false;
    case 'restart':
      restartTask(context, state, tx, work.taskId);
      return true;
    case 'service': {
      const service = tx.get('service', work.id);
      if (service !== undefined) reconcileService(context, state, tx, service);
      return !yieldsToUpdater(context, state, work.id);
    }
    case 'service gone':
      removeTasksOf(tx, work.id, state.operations);
      return true;
    case 'node': {
      const node = tx.get('node', work.id);
      if (node !== undefined) reconcileNode(state, tx, node);
      return true;
    }
    case 'node gone':
      for (const task of globalTasksOf(tx, work.node.id)) {
        state.operations.push({ kind: 'delete', taskId: task.id });
      }
      return true;
  }
}

/**
 * Lets an updater that has just resumed write its first slots before the queued changes of their nodes, if it wins
 * that race (R-O136). A new leader marks every node as unknown, and `reconcileNode` then replaces all outdated tasks
 * at once. A stop-first updater skips such slots, but in a slot that it reaches first it waits for its own task.
 */
function yieldsToUpdater(context: OrchestratorContext, { updates, work }: GlobalState, id: string): boolean {
  const update = updates.active.get(id);
  if (update?.phase !== 'assigning' || update.nextSlot > 0 || update.config.order !== 'stop-first')
    return false;
  const isContested = update.slots
    .slice(0, update.idleWorkers)
    .some(([task]) => work.some((each) => each.kind === 'node' && each.id === task?.nodeId));
  if (!isContested || !context.race(races['early-updater'], update.service.spec.name)) return false;
  advanceUpdate(context, updates, update);
  return true;
}

/**
 * Restarts a task on its node. If the node is paused or no longer fits, the task is only shut down (R-O53).
 */
function restartTask(
  context: OrchestratorContext,
  state: GlobalState,
  tx: Transaction,
  taskId: string,
): void {
  const task = tx.get('task', taskId);
  if (task === undefined || task.desiredState > TaskState.Running) return;
  const service = tx.get('service', task.serviceId);
  const node = nodeOf(state, tx, task);
  if (service === undefined || node === undefined || isUnusable(node)) return;
  if (node.spec.availability === 'pause' || !fits(service, node)) {
    raiseDesired(tx, taskId, TaskState.Shutdown);
  } else {
    restartUnlessOvertaken(context, state, tx, service, task);
  }
}

/**
 * The node of a task. A removed node still counts until its removal is handled: a task that ended with it is
 * first replaced and then deleted (R-O52).
 */
function nodeOf(state: GlobalState, tx: Transaction, { nodeId }: Task): Node | undefined {
  const node = tx.get('node', nodeId);
  if (node !== undefined) return node;
  for (const work of state.work) {
    if (work.kind === 'node gone' && work.node.id === nodeId) return work.node;
  }
  return undefined;
}

function reconcileService(
  context: OrchestratorContext,
  state: GlobalState,
  tx: Transaction,
  service: Service,
): void {
  if (!isGlobal(service)) return;
  const slots = new Map<string, Slot>();
  for (const [nodeId, tasks] of groupTasks(tx.tasksOfService(service.id), (task) => task.nodeId)) {
    const slot = updatable(state.supervisor, service, tasks);
    if (slot.length > 0) slots.set(nodeId, slot);
  }
  const updated: Slot[] = [];
  // The updater takes the nodes in this order (R-O75).
  for (const node of inMapOrder(tx.list('node'), context.mapOrder())) {
    if (isUnusable(node)) continue;
    const slot = slots.get(node.id);
    slots.delete(node.id);
    if (!fits(service, node)) {
      if (slot !== undefined) shutDown(state, slot);
    } else if (node.spec.availability !== 'pause') {
      if (slot === undefined) add(state, service, node);
      else updated.push(slot);
    }
  }
  for (const slot of slots.values()) shutDown(state, slot);
  // If no slot is updated, a manual rollback stays in the state started (R-O56).
  if (updated.length > 0) startUpdate(context, state.updates, tx, service, updated);
}

/** Brings the tasks of one node up to date at once, without the updater (R-O50). */
function reconcileNode(state: GlobalState, tx: Transaction, node: Node): void {
  if (isUnusable(node)) {
    shutDown(state, globalTasksOf(tx, node.id));
    return;
  }
  if (node.spec.availability === 'pause') return;
  const tasks = groupTasks(tx.tasksOfNode(node.id), (task) => task.serviceId);
  for (const service of tx.list('service')) {
    // On a node that no longer fits, the constraint enforcer acts.
    if (!isGlobal(service) || !fits(service, node)) continue;
    const slot = updatable(state.supervisor, service, tasks.get(service.id) ?? []);
    const dirty = slot.filter((task) => isDirty(tx, service, task));
    const [clean, ...surplus] = slot.filter((task) => !dirty.includes(task));
    if (clean === undefined) add(state, service, node);
    shutDown(state, [...dirty, ...surplus]);
  }
}

function globalTasksOf(reader: Reader, nodeId: string): Task[] {
  return reader.tasksOfNode(nodeId).filter((task) => {
    const service = reader.get('service', task.serviceId);
    return service !== undefined && isGlobal(service);
  });
}

function fits(service: Service, node: Node): boolean {
  return meetsConstraints(service.spec.task.placement.constraints, node);
}

function add(state: GlobalState, service: Service, node: Node): void {
  state.operations.push({ kind: 'create', serviceId: service.id, place: { slot: 0, nodeId: node.id } });
}

function shutDown(state: GlobalState, tasks: readonly Task[]): void {
  for (const { id } of tasks) {
    state.operations.push({ kind: 'desire', taskId: id, desiredState: TaskState.Shutdown });
  }
}
