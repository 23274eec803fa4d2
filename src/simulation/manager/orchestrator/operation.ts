// Single changes that an orchestrator has decided on but not written yet. A plan can be larger than a
// transaction, so it is kept as data and written as transactions have room (R-R202). Each operation checks
// the current state again before it writes.

import type { TaskState } from '../../model/state.ts';
import type { Transaction } from '../../store/transaction.ts';
import { createTask, type Place, raiseDesired, startedDesiredState } from './task.ts';

export type Operation =
  | {
      readonly kind: 'create';
      readonly serviceId: string;
      readonly place: Place;
      /** The iteration of the job that needs the task. */
      readonly jobIteration?: number;
    }
  | { readonly kind: 'desire'; readonly taskId: string; readonly desiredState: TaskState }
  | { readonly kind: 'delete'; readonly taskId: string };

/**
 * Writes the operation; does nothing when its record is gone or the job has a new iteration. `newId` gives
 * the ID of a created task.
 */
export function perform(tx: Transaction, operation: Operation, newId: () => string): void {
  switch (operation.kind) {
    case 'create': {
      const service = tx.get('service', operation.serviceId);
      if (service === undefined || service.jobStatus?.iteration !== operation.jobIteration) return;
      createTask(tx, newId(), service, operation.place, startedDesiredState(operation));
      return;
    }
    case 'desire':
      raiseDesired(tx, operation.taskId, operation.desiredState);
      return;
    case 'delete':
      if (tx.get('task', operation.taskId) !== undefined) tx.remove('task', operation.taskId);
  }
}

/**
 * Writes the items of a queue in order until it is empty or the transaction is full. They are removed together,
 * because `shift` moves all other items of a long array.
 */
export function drainInto<Item>(tx: Transaction, queue: Item[], write: (item: Item) => void): void {
  let written = 0;
  for (const item of queue) {
    if (tx.full) break;
    write(item);
    written += 1;
  }
  if (written > 0) queue.splice(0, written);
}
