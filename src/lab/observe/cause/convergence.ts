// Explains why a service does not converge, for waits and properties that report a failure. The messages name
// the blocking task, with its state and error as `docker service ps` shows them.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { isTerminal, taskStateName } from '../../../simulation/model/state.ts';
import { taskName } from '../../../simulation/model/task-name.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import { managerShortage, unlessScheduled } from '../blockers.ts';
import { shouldRun } from '../converged.ts';
import type { ServiceCause } from './cause.ts';
import { serviceCause } from './cause-of.ts';

/** Why a service (any service, without `name`) cannot converge by itself. Undefined if it still may. */
export function convergenceBlocker(swarm: Swarm, name?: string): string | undefined {
  return unlessScheduled(swarm, managerShortage(swarm) ?? abandonedSlot(swarm, name));
}

/**
 * The task error that blocks a service, or the first service that has not converged. Undefined if there is none.
 * @param converged whether a service has converged, by its name
 */
export function blockingTaskError(
  swarm: Swarm,
  name: string | undefined,
  converged: (name: string) => boolean,
): string | undefined {
  const state = swarm.state();
  const service = servicesNamed(swarm, name).find(({ spec }) => !converged(spec.name));
  return state && service && taskErrorOf(swarm, serviceCause({ swarm, state, service }));
}

function servicesNamed(swarm: Swarm, name: string | undefined): readonly Service[] {
  return (swarm.state()?.list('service') ?? []).filter(
    ({ spec }) => name === undefined || spec.name === name,
  );
}

/** Describes a slot whose task has ended and will not be replaced, because the leader has no pending work. */
function abandonedSlot(swarm: Swarm, name: string | undefined): string | undefined {
  const [leadership, state] = [swarm.leadership(), swarm.state()];
  if (leadership === undefined || state === undefined) return undefined;
  const { inFlight, queue, reactors } = leadership;
  if (inFlight !== undefined || queue.length > 0) return undefined;
  if (reactors === undefined) return undefined;
  const { timer, writing } = reactors.dispatcher.batch;
  // Status updates from agents are still waiting to be written.
  if (timer !== undefined || writing !== undefined) return undefined;
  // This runs after every change, and few of the services have a task that has ended.
  const services = name === undefined ? servicesWithEndedTasks(state) : servicesNamed(swarm, name);
  for (const { id, spec } of services) {
    if (spec.mode.kind !== 'replicated' || reactors.replicated.updates.active.has(id)) continue;
    const last = lastEndedInEmptySlot(state.tasksOfService(id), spec.mode.replicas);
    if (last !== undefined) return `${taskText(swarm, last)}, and its restart policy allows no other`;
  }
  return undefined;
}

/** In the order of their IDs. */
function servicesWithEndedTasks(state: Reader): readonly Service[] {
  const ids = new Set<string>();
  for (const task of state.list('task')) if (isTerminal(task.status.state)) ids.add(task.serviceId);
  return ids.size === 0 ? [] : state.list('service').filter(({ id }) => ids.has(id));
}

function lastEndedInEmptySlot(tasks: readonly Task[], replicas: number): Task | undefined {
  if (!tasks.some(({ status }) => isTerminal(status.state))) return undefined;
  const filled = new Set(tasks.filter(shouldRun).map(({ slot }) => slot));
  // Count slots instead of calling `serviceCause`, because this function runs after every change.
  if (filled.size >= replicas) return undefined;
  const ended = tasks.filter(({ slot, status }) => !filled.has(slot) && isTerminal(status.state));
  return ended.sort((a, b) => b.status.timestamp - a.status.timestamp)[0];
}

/** Describes a cause by the state and error of a task. Undefined if no task's record shows it. */
export function taskErrorOf(swarm: Swarm, cause: ServiceCause): string | undefined {
  if (cause.kind === 'surplus' && cause.why === 'one slot')
    return `${cause.service.spec.name} runs ${cause.running} tasks instead of ${cause.wanted}, two of them in one slot`;
  if (cause.kind === 'silent manager')
    return `${taskText(swarm, cause.task)} in the managers' records, because ${cause.machine} has stopped reporting its tasks`;
  if (cause.kind !== 'shortfall') return undefined;
  const {
    tasks: [task],
    obstacle,
    loss,
  } = cause;
  if (obstacle.kind === 'no address' && obstacle.error !== '')
    return `${taskText(swarm, task)}: ${obstacle.error}`;
  if (obstacle.kind === 'not restarted')
    return `${taskText(swarm, task)}, and its restart policy allows no other`;
  const failed = [task, loss?.task].find((each) => each?.status.err);
  return failed && taskText(swarm, failed);
}

/** Formats a task's status, such as `web.1 is pending: no suitable node`. */
function taskText(swarm: Swarm, task: Task): string {
  const { nodeId, status } = task;
  const node = swarm.state()?.get('node', nodeId)?.description?.hostname ?? '';
  const why = status.err === '' ? '' : `: ${status.err}`;
  return `${taskName(task, node)} is ${taskStateName(status.state)}${why}`;
}
