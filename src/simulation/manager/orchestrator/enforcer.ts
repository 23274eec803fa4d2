// The constraint enforcer: when a node has changed, it rejects the tasks that would no longer be placed there
// (R-O117). It checks a node whenever the node is updated; changed services are handled by the updater.

import { defaultEngine, hasChange } from '../../model/engine-versions.ts';
import type { Node, Task } from '../../model/objects.ts';
import type { GenericResource } from '../../model/spec.ts';
import { TaskState } from '../../model/state.ts';
import type { Reader } from '../../store/reader.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { Reactor } from '../reactor.ts';
import { deduct } from '../scheduler/generic.ts';
import { meetsConstraints } from './placement.ts';

/** Plain data. */
export interface EnforcerState {
  /** Nodes to check. */
  readonly nodes: Set<string>;
  /** Tasks that violate a constraint and have not been rejected yet. */
  readonly evictions: string[];
  /** Whether the job is queued. */
  inspecting: boolean;
}

type EnforcerJob = { readonly kind: 'inspect' };

export const enforcerReactor: Reactor<EnforcerState, never, EnforcerJob> = {
  start(context) {
    const nodes = context.store.list('node').map(({ id }) => id);
    context.request({ kind: 'inspect' });
    return { nodes: new Set(nodes), evictions: [], inspecting: true };
  },

  change(_context, state, event) {
    if (event.kind === 'node' && event.action === 'update') state.nodes.add(event.id);
  },

  commit(context, state) {
    if (state.nodes.size === 0 || state.inspecting) return;
    state.inspecting = true;
    context.request({ kind: 'inspect' });
  },

  timer() {},

  write(context, state, _job, tx) {
    const engine = tx.get('node', context.nodeId)?.description?.engineVersion ?? defaultEngine;
    const isCounted = hasChange(engine, 'jobEviction') ? isUnfinished : isWanted;
    for (;;) {
      while (state.evictions.length > 0) {
        if (tx.full) return 'again';
        const taskId = state.evictions.shift();
        if (taskId !== undefined) evict(tx, taskId);
      }
      const [nodeId] = state.nodes;
      if (nodeId === undefined) break;
      state.nodes.delete(nodeId);
      for (const taskId of violators(tx, nodeId, isCounted)) state.evictions.push(taskId);
    }
    state.inspecting = false;
    return 'done';
  },

  written() {},
};

/** The tasks on an active node that no longer fit, in ascending ID order (R-O117, R-S35). */
function violators(reader: Reader, nodeId: string, isCounted: (task: Task) => boolean): string[] {
  const node = reader.get('node', nodeId);
  if (node?.spec.availability !== 'active') return [];
  let { nanoCpus, memoryBytes, generic } = node.description?.resources ?? noResources;
  const found: string[] = [];
  for (const task of reader.tasksOfNode(nodeId)) {
    if (!isCounted(task)) continue;
    const { reservations } = task.spec;
    if (
      !isAllowed(reader, task, node) ||
      reservations.memoryBytes > memoryBytes ||
      reservations.nanoCpus > nanoCpus
    ) {
      found.push(task.id);
      continue;
    }
    if (!task.assignedGenericResources.every((held) => offers(generic, held))) {
      found.push(task.id);
      break;
    }
    nanoCpus -= reservations.nanoCpus;
    memoryBytes -= reservations.memoryBytes;
    generic = deduct(generic, task.assignedGenericResources);
  }
  return found;
}

const noResources = { nanoCpus: 0, memoryBytes: 0, generic: [] };

/** The tasks that Docker checks since 29.6 (O-E59). */
function isUnfinished(task: Task): boolean {
  return isWanted(task) && task.status.state < TaskState.Complete;
}

/** Whether a task is not about to stop. That includes the completed tasks of a job, which older engines check too. */
function isWanted({ desiredState }: Task): boolean {
  return desiredState >= TaskState.Assigned && desiredState <= TaskState.Complete;
}

/**
 * Whether the current constraints of the service allow the task on the node. The task's own constraints may
 * be older, because a task that meets new constraints is not replaced (R-O14).
 */
function isAllowed(reader: Reader, task: Task, node: Node): boolean {
  const { placement } = reader.get('service', task.serviceId)?.spec.task ?? task.spec;
  return meetsConstraints(placement.constraints, node);
}

/** Whether the node still offers a resource that a task holds. */
function offers(offered: readonly GenericResource[], held: GenericResource): boolean {
  return offered.some((resource) => {
    if (resource.kind !== held.kind) return false;
    if ('named' in held) return 'named' in resource && resource.named === held.named;
    return 'value' in resource && held.value <= resource.value;
  });
}

/** Changes the observed state only; the orchestrators change the desired state. */
function evict(tx: Transaction, taskId: string): void {
  const task = tx.get('task', taskId);
  if (task === undefined || task.desiredState > TaskState.Complete) return;
  if (task.status.state > TaskState.Rejected) return;
  tx.update('task', taskId, ({ status }) => {
    status.state = TaskState.Rejected;
    status.message = 'task rejected by constraint enforcer';
    status.err = 'assigned node no longer meets constraints';
    status.timestamp = tx.now;
  });
}
