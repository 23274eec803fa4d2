// The queues of the orchestrators for replicated services and for jobs.

import type { Service, Task } from '../../model/objects.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { Transaction } from '../../store/transaction.ts';
import { forgetService } from './history.ts';
import { type Planner, removeTasksOf } from './orchestrator.ts';

/** IDs, each in order of arrival. Plain data. */
export interface Queues {
  /** Deleted services whose tasks must be removed. */
  readonly deleted: Set<string>;
  /** Tasks to restart. */
  readonly restarts: Set<string>;
  /** Services to reconcile. */
  readonly reconciles: Set<string>;
}

export function createQueues(): Queues {
  return { deleted: new Set(), restarts: new Set(), reconciles: new Set() };
}

/** Queues a service that has changed or gone. */
export function queueService(
  { deleted, reconciles, supervisor }: Planner & Queues,
  { id, action }: Extract<StoreEvent, { readonly kind: 'service' }>,
): void {
  if (action === 'remove') {
    deleted.add(id);
    reconciles.delete(id);
    forgetService(supervisor.history, id);
  } else {
    reconciles.add(id);
  }
}

/**
 * Handles one queued item: deletions first, then restarts, then reconciles (R-O37). Returns false if nothing
 * is queued.
 */
export function handleNext(
  { deleted, restarts, reconciles, operations }: Planner & Queues,
  tx: Transaction,
  restartTask: (service: Service, task: Task) => void,
  reconcile: (service: Service) => void,
): boolean {
  for (const serviceId of deleted) {
    deleted.delete(serviceId);
    removeTasksOf(tx, serviceId, operations);
    return true;
  }
  for (const taskId of restarts) {
    restarts.delete(taskId);
    const task = tx.get('task', taskId);
    const service = tx.get('service', task?.serviceId ?? '');
    if (task !== undefined && service !== undefined) restartTask(service, task);
    return true;
  }
  for (const serviceId of reconciles) {
    reconciles.delete(serviceId);
    const service = tx.get('service', serviceId);
    if (service !== undefined) reconcile(service);
    return true;
  }
  return false;
}
