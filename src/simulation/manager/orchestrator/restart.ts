// The restart supervisor (R-O108 to R-O116): it shuts a task down and creates a parked replacement if the
// restart policy allows one. Each orchestrator has its own.

import { defaultRestartDelay } from '../../model/defaults.ts';
import type { Node, Service, Task } from '../../model/objects.ts';
import { isTerminal, TaskState } from '../../model/state.ts';
import type { Transaction } from '../../store/transaction.ts';
import { createDelayedStarts, type DelayedStarts, delayStart, type StartContext } from './delay.ts';
import { countsRestarts, createHistory, mayRestart, type RestartHistory, recordRestart } from './history.ts';
import { newest, runnable, type Slot } from './slot.ts';
import { createTask, type Place, raiseDesired } from './task.ts';

/** Plain data. */
export interface RestartSupervisor {
  readonly history: RestartHistory;
  readonly starts: DelayedStarts;
}

export function createRestartSupervisor(instances: RestartHistory['instances']): RestartSupervisor {
  return { history: createHistory(instances), starts: createDelayedStarts() };
}

/**
 * Replaces a task that has ended or must leave its node. A task whose own delayed start is not over is
 * skipped: the start itself is the event that brings the task back here (R-O113), so there is one attempt for
 * each delay.
 */
export function restart(
  context: StartContext,
  supervisor: RestartSupervisor,
  tx: Transaction,
  service: Service,
  task: Task,
): void {
  const { history, starts } = supervisor;
  if (starts.parked.has(task.id)) return;
  raiseDesired(tx, task.id, TaskState.Shutdown);
  if (!mayRestart(history, task)) return;
  // From the current service, which may be newer than the old task (R-O116).
  const replacement = createTask(tx, context.newId(), service, placeOf(service, task), TaskState.Ready);
  if (countsRestarts(service)) recordRestart(history, replacement);
  const node = tx.get('node', task.nodeId);
  const stops = node?.status.state !== 'down' && !isTerminal(task.status.state);
  delayStart(context, starts, replacement, restartDelay(task, node), stops ? task : undefined);
}

/** The replacement stays in the same slot or on the same node. */
function placeOf({ spec }: Service, { slot, nodeId }: Task): Place {
  const onNode = spec.mode.kind === 'global' || spec.mode.kind === 'global-job';
  return onNode ? { slot: 0, nodeId } : { slot, nodeId: '' };
}

/** The delay of the old task's own policy; there is none when its node is drained (R-O45). */
function restartDelay(task: Task, node: Node | undefined): number {
  if (node?.spec.availability === 'drain') return 0;
  return task.spec.restart?.delay ?? defaultRestartDelay;
}

/**
 * The tasks that count in a slot (R-O21): those that are meant to run. If there are none, the newest one
 * counts if its policy does not restart it, so that a finished task still occupies its slot; but not during a
 * rollback (R-O99). An empty result means that the slot is dead.
 */
export function updatable(supervisor: RestartSupervisor, service: Service, slot: Slot): Slot {
  const live = runnable(slot);
  if (live.length > 0) return live;
  if (service.updateStatus?.state === 'rollback_started') return [];
  const last = newest(slot);
  return last === undefined || mayRestart(supervisor.history, last) ? [] : [last];
}
