// Why a service runs fewer tasks than it wants.

import type { Container } from '../../../simulation/agent/container.ts';
import { shortImage } from '../../../simulation/docker/output/tasks.ts';
import { second } from '../../../simulation/model/duration.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState } from '../../../simulation/model/state.ts';
import { checkCommand, shouldRun } from './task-view.ts';
import { type MachineViewModel, outagesOf, type Shortage, type TaskViewModel } from './view-model.ts';

/** A task that has ended by itself, and whose slot has not run a task since. */
export interface Failure {
  readonly task: Task;
  readonly outlook: 'not restarted' | 'restarting' | 'stopped';
}

/** The states of a task that has ended without being told to. */
const exitStates: readonly TaskState[] = [TaskState.Complete, TaskState.Failed, TaskState.Rejected];

/** The allocator takes milliseconds, unless it has run out of addresses or its leader is replaced. */
const allocationTime = second;

/** @param tasks all tasks of one service */
export function failuresOf(tasks: readonly Task[]): readonly Failure[] {
  const slotOf = ({ slot, nodeId }: Task) => (slot === 0 ? nodeId : slot);
  const lastEnded = new Map<string | number, Task>();
  for (const task of tasks) {
    if (!isTerminal(task.status.state) || task.desiredState === TaskState.Remove) continue;
    if (task.meta.createdAt >= (lastEnded.get(slotOf(task))?.meta.createdAt ?? 0))
      lastEnded.set(slotOf(task), task);
  }
  const exited = [...lastEnded.values()].filter(({ status }) => exitStates.includes(status.state));
  if (exited.length === 0) return [];
  const current = new Map(
    tasks
      .filter((task) => shouldRun(task) && !isTerminal(task.status.state))
      .map((task) => [slotOf(task), task]),
  );
  return exited.flatMap((task): readonly Failure[] => {
    const replacement = current.get(slotOf(task));
    if (replacement === undefined) return [{ task, outlook: outlookOf(task) }];
    // A task of another spec is a new attempt, to which the old failure may not apply.
    const isRetry =
      replacement.status.state < TaskState.Running && replacement.specVersion === task.specVersion;
    return isRetry ? [{ task, outlook: 'restarting' }] : [];
  });
}

/** For a task without a replacement. The orchestrator shuts a task down and replaces it in one transaction. */
function outlookOf(task: Task): Failure['outlook'] {
  const { condition = 'any', maxAttempts = 0 } = task.spec.restart ?? {};
  if (condition === 'none' || (condition === 'on-failure' && task.status.state === TaskState.Complete))
    return 'not restarted';
  if (shouldRun(task)) return maxAttempts === 0 ? 'restarting' : 'stopped';
  return maxAttempts === 0 ? 'stopped' : 'not restarted';
}

/** A task that should run and does not. */
export interface MissingTask {
  readonly task: TaskViewModel;
  /** Undefined if it is on no machine. */
  readonly machine?: MachineViewModel;
}

export interface ShortageFacts {
  /** The number of tasks for which the scheduler finds no node. */
  readonly pending: number;
  readonly missing: readonly MissingTask[];
  /** The IDs of the tasks on nodes that have left. */
  readonly stranded: ReadonlySet<string>;
  readonly failures: readonly Failure[];
  readonly needsAddresses: boolean;
  /** The container of a task, running or not, if its machine still has it. */
  readonly containerOf: (task: Task) => Container | undefined;
  readonly now: number;
}

/** The most serious reason. */
export function shortageOf({
  pending,
  missing,
  stranded,
  failures,
  needsAddresses,
  containerOf,
  now,
}: ShortageFacts): Shortage {
  if (pending > 0) return { why: 'pending', tasks: pending };
  const outages = outagesOf([...new Set(missing.flatMap(({ machine }) => machine ?? []))]);
  if (outages.length > 0) return { why: 'lost', outages };
  const tasks = missing.map(({ task }) => task);
  if (tasks.some(({ id }) => stranded.has(id))) return { why: 'stranded' };
  if (tasks.some(({ state }) => state === 'paused')) return { why: 'paused' };
  const sick = tasks.find(({ health }) => health !== undefined && health.failures[0] > 0)?.health;
  if (sick !== undefined) return { why: 'unhealthy', command: sick.command };
  const rejected = failures.find(({ task }) => task.status.state === TaskState.Rejected)?.task.status.err;
  const error = tasks.find(({ state }) => state === 'rejected')?.error ?? rejected;
  if (error !== undefined) {
    const image = /^No such image: (\S+)$/.exec(error)?.[1];
    return { why: 'rejected', error, ...(image !== undefined && { image: shortImage(image) }) };
  }
  if (failures.some(({ outlook }) => outlook === 'not restarted')) return { why: 'not restarted' };
  const [failure] = failures;
  if (failure !== undefined) {
    // A container that is stopped as unhealthy may exit with 0, and then its task does not name the cause.
    const container = containerOf(failure.task);
    if (container?.health.status === 'unhealthy')
      return { why: 'unhealthy', command: checkCommand(container) };
    return { why: failure.outlook };
  }
  // The managers learn of an exit only from the agent's next report.
  if (tasks.some(({ state }) => ['complete', 'failed', 'shutdown', 'silent'].includes(state)))
    return { why: 'stopped' };
  if (needsAddresses && tasks.some(({ state, since }) => state === 'new' && now - since > allocationTime))
    return { why: 'unallocated' };
  return { why: tasks.some(({ health }) => health !== undefined) ? 'checking' : 'starting' };
}
