// How the updater writes the update status of a service (R-O126). Nothing is written when the service is
// gone. All writes but the first are also skipped when the status has been reset, because that belongs to
// another update (R-O93).

import type { Service } from '../../model/objects.ts';
import type { Transaction } from '../../store/transaction.ts';
import { applyAutomaticRollback } from './spec-transitions.ts';

export function writeUpdating(tx: Transaction, serviceId: string): void {
  const service = tx.get('service', serviceId);
  if (service === undefined || service.updateStatus !== undefined) return;
  const updateStatus = { state: 'updating', message: 'update in progress', startedAt: tx.now } as const;
  tx.assign('service', serviceId, { updateStatus });
}

export function writePaused(tx: Transaction, serviceId: string, message: string): void {
  if (serviceWithStatus(tx, serviceId) === undefined) return;
  tx.update('service', serviceId, ({ updateStatus }) => {
    if (updateStatus === undefined) return;
    updateStatus.state = updateStatus.state === 'rollback_started' ? 'rollback_paused' : 'paused';
    updateStatus.message = message;
  });
}

export function writeCompleted(tx: Transaction, serviceId: string): void {
  if (serviceWithStatus(tx, serviceId) === undefined) return;
  tx.update('service', serviceId, ({ updateStatus }) => {
    if (updateStatus === undefined) return;
    const rolledBack = updateStatus.state === 'rollback_started';
    updateStatus.state = rolledBack ? 'rollback_completed' : 'completed';
    updateStatus.message = rolledBack ? 'rollback completed' : 'update completed';
    updateStatus.completedAt = tx.now;
  });
}

/** Without a previous spec nothing is written, and the status stays as it is (O-E113). */
export function writeRollback(tx: Transaction, serviceId: string, message: string): void {
  if (serviceWithStatus(tx, serviceId)?.previousSpec === undefined) return;
  tx.update('service', serviceId, (draft) => applyAutomaticRollback(draft, message));
}

function serviceWithStatus(tx: Transaction, serviceId: string): Service | undefined {
  const service = tx.get('service', serviceId);
  return service?.updateStatus === undefined ? undefined : service;
}
