// Reduces the cause of a service's missing tasks (see cause/cause.ts) to a `Shortage`, the short form that
// the web page and the lessons display.

import { rejectionsIn } from '../../../simulation/manager/scheduler/filter.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import type { ServiceCause } from '../cause/cause.ts';
import { hasEndedByItself } from '../cause/slots.ts';
import { shouldRun } from './task-view.ts';
import { type MachineViewModel, outagesOf, type Shortage } from './view-model.ts';

/** Whether no node fits a task. A global task that only waits for its node to register does not count. */
export function isUnschedulable(state: Reader, task: Task): boolean {
  const { status, nodeId } = task;
  if (status.state !== TaskState.Pending || status.err === '' || !shouldRun(task)) return false;
  const node = state.get('node', nodeId);
  const isUsable = node?.spec.availability === 'active' && node.status.state !== 'down';
  return !(isUsable && rejectionsIn(status.err).some(({ filter }) => filter === 'ready'));
}

/** @param machines the machines of the service's swarm */
export function shortageOf(
  state: Reader,
  cause: ServiceCause,
  machines: readonly MachineViewModel[],
): Shortage {
  if (cause.kind === 'silent manager' && cause.hasEnded) return { why: 'stopped' };
  if (cause.kind !== 'shortfall') return { why: 'starting' };
  const { tasks, loss, obstacle } = cause;
  if (obstacle.kind === 'no node')
    return tasks.some((task) => isUnschedulable(state, task))
      ? { why: 'pending', tasks: tasks.length }
      : { why: 'starting' };
  if (obstacle.kind === 'no address') return { why: obstacle.error === '' ? 'starting' : 'unallocated' };
  if (obstacle.kind === 'paused') return { why: 'paused' };
  if (obstacle.kind === 'not noticed') {
    const lost = loss?.kind === 'machine' ? loss.outages.flatMap((outage) => outage.machines) : undefined;
    if (lost === undefined) return { why: 'stranded' };
    const outages = outagesOf(machines.filter(({ name }) => lost.includes(name)));
    if (outages.length > 0) return { why: 'lost', outages };
    // The machine shows no outage while its engine is still shutting down.
    return { why: tasks.some(({ status }) => status.state === TaskState.Running) ? 'stopped' : 'starting' };
  }
  if (obstacle.kind === 'health check' && obstacle.isFailing)
    return { why: 'unhealthy', command: obstacle.command };
  if (loss?.task.status.state === TaskState.Rejected) return { why: 'rejected', error: loss.task.status.err };
  if (obstacle.kind === 'not restarted') return { why: 'not restarted' };
  if (loss?.kind === 'unhealthy') return { why: 'unhealthy', command: loss.command };
  if (obstacle.kind === 'undecided') return { why: 'stopped' };
  if (loss !== undefined && hasEndedByItself(loss.task)) return { why: 'restarting' };
  return { why: obstacle.kind === 'health check' ? 'checking' : 'starting' };
}
