// Diagnostics for waits: why a condition cannot become true without another command or fault, and what was
// missing at a timeout. Each function returns a reason, or undefined if it finds none.

import { managersPort } from '../../simulation/cluster/ports.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { Member } from '../../simulation/model/calls.ts';
import type { Service, Task } from '../../simulation/model/objects.ts';
import {
  isTerminal,
  type NodeState,
  TaskState,
  taskStateName,
  type UpdateState,
} from '../../simulation/model/state.ts';
import { taskName } from '../../simulation/model/task-name.ts';
import { majority } from '../../simulation/raft/quorum.ts';
import type { Reader } from '../../simulation/store/reader.ts';
import { desiredTaskCount, shouldRun } from './converged.ts';

/** Caches the result of `compute` until the swarm changes. */
export function cachedUntilChange<R>(swarm: Swarm, compute: () => R): () => R {
  let last: { readonly changes: number; readonly found: R } | undefined;
  return () => {
    if (last?.changes !== swarm.changes) last = { changes: swarm.changes, found: compute() };
    return last.found;
  };
}

/**
 * Whether a member is running or starting. A new member counts for the quorum just before its manager starts.
 */
export function isAbleToVote(swarm: Swarm, host: string): boolean {
  return (
    !swarm.world.isPaused(host) && (swarm.managerOf(host) ?? swarm.memoryOf(host)?.joining) !== undefined
  );
}

/** Whether a machine can connect to the manager on another. */
export function reachesManager({ world }: Swarm, from: string, to: string): boolean {
  return from === to || (!world.isCut(from, to) && !world.isClosed(to, managersPort, from));
}

/** How many members of a manager's Raft group, itself included, run and can exchange messages with it. */
export function countReachedMembers(swarm: Swarm, host: string): number {
  return reachedMembers(swarm, host).length;
}

export function reachedMembers(swarm: Swarm, host: string): readonly Member[] {
  return [...(swarm.managerOf(host)?.members.values() ?? [])].filter(
    ({ host: peer }) =>
      isAbleToVote(swarm, peer) && reachesManager(swarm, host, peer) && reachesManager(swarm, peer, host),
  );
}

/**
 * A scheduled fault or restart may lift any blocker. Looking for one reads every machine, and waits ask after every
 * event, so it comes last.
 */
function unlessScheduled(swarm: Swarm, blocker: string | undefined): string | undefined {
  return blocker === undefined || swarm.hasScheduledInputs ? undefined : blocker;
}

/** Why no leader can be elected: too few managers are running. */
export function leaderBlocker(swarm: Swarm): string | undefined {
  return unlessScheduled(swarm, managerShortage(swarm));
}

function managerShortage(swarm: Swarm): string | undefined {
  let shortage: string | undefined;
  for (const [, { members }] of swarm.managers()) {
    let running = 0;
    for (const { host } of members.values()) if (isAbleToVote(swarm, host)) running += 1;
    const needed = majority(members.size);
    if (running >= needed) return undefined;
    shortage ??= `${running} of ${members.size} managers ${running === 1 ? 'runs' : 'run'}, and ${needed} are needed`;
  }
  return shortage ?? 'no manager runs';
}

/**
 * Whether a manager may still start or stop by itself: a node adopts a new role some time after it is stored
 * (R-R128, R-R134).
 */
export function areRolesChanging(swarm: Swarm): boolean {
  return swarm.hasScheduledInputs || (leaderBlocker(swarm) === undefined && hasPendingRole(swarm));
}

/** Whether a running machine is joining, or has yet to take the role that it was given. */
export function hasPendingRole(swarm: Swarm): boolean {
  const state = swarm.state();
  return swarm.machines.some(({ name }) => {
    const memory = swarm.memoryOf(name);
    if (memory === undefined || memory.locked !== undefined || swarm.world.isPaused(name)) return false;
    if (memory.joining !== undefined) return true;
    const node = memory.identity && state?.get('node', memory.identity.nodeId);
    return (node?.spec.role === 'manager') !== (swarm.managerOf(name) !== undefined);
  });
}

/** Why a node cannot reach a state. */
export function nodeBlocker(swarm: Swarm, name: string, wanted: NodeState): string | undefined {
  const { world } = swarm;
  if (wanted === 'ready' && !world.isUp(name)) return unlessScheduled(swarm, `${name} is off`);
  if (wanted === 'ready' && world.isPaused(name)) return unlessScheduled(swarm, `${name} is frozen`);
  return leaderBlocker(swarm);
}

/** Why a paused update cannot reach a state: only a command resumes it. */
export function pausedUpdateBlocker({ updateStatus, spec }: Service, wanted: string): string | undefined {
  const now = updateStatus?.state;
  // A rollback that was to be rolled back is paused only until its updater ends (R-O91).
  const paused =
    now === 'paused' || (now === 'rollback_paused' && spec.rollback?.failureAction !== 'rollback');
  return paused && now !== wanted ? `it is ${now}` : undefined;
}

/** Why a finished update cannot reach a state, unless another update starts. */
export function finishedUpdateBlocker(now: UpdateState | undefined, wanted: string): string | undefined {
  const over = now === 'completed' || now === 'rollback_completed';
  return over && now !== wanted ? `it is ${now}` : undefined;
}

/** Why a service, or any service if no name is given, cannot converge. */
export function convergenceBlocker(swarm: Swarm, name?: string): string | undefined {
  const state = swarm.state();
  const services = (state?.list('service') ?? []).filter(
    ({ spec }) => name === undefined || spec.name === name,
  );
  return unlessScheduled(
    swarm,
    managerShortage(swarm) ??
      (state && services.map((each) => abandonedSlot(swarm, state, each)).find((why) => why !== undefined)),
  );
}

/** Finds a slot whose task has ended and will not be replaced: the leader has no pending work for it. */
function abandonedSlot(swarm: Swarm, state: Reader, service: Service): string | undefined {
  const leadership = swarm.leadership();
  if (leadership === undefined || service.spec.mode.kind !== 'replicated') return undefined;
  const { inFlight, queue, reactors } = leadership;
  if (inFlight !== undefined || queue.length > 0) return undefined;
  if (reactors === undefined || reactors.replicated.updates.active.has(service.id)) return undefined;
  const { timer, writing } = reactors.dispatcher.batch;
  // Status updates from agents are still waiting to be written.
  if (timer !== undefined || writing !== undefined) return undefined;
  const tasks = state.tasksOfService(service.id);
  // Fast path: most services have no terminal task, and this runs after every change.
  if (!tasks.some(({ status }) => isTerminal(status.state))) return undefined;
  const served = new Set(tasks.filter(shouldRun).map(({ slot }) => slot));
  if (served.size >= desiredTaskCount(state, service)) return undefined;
  const ended = newest(tasks.filter(({ slot, status }) => !served.has(slot) && isTerminal(status.state)));
  return ended && `${taskText(state, ended)}, and its restart policy allows no other`;
}

/**
 * The task error that blocks a service, or the first service that has not converged. Undefined if there is
 * none.
 * @param converged whether a service has converged, by its name
 */
export function blockingTaskError(
  swarm: Swarm,
  name: string | undefined,
  converged: (name: string) => boolean,
): string | undefined {
  const state = swarm.state();
  const waiting = state
    ?.list('service')
    .find(({ spec }) => (name === undefined || spec.name === name) && !converged(spec.name));
  return state && waiting && (allocationError(swarm, state, waiting) ?? taskError(state, waiting));
}

/** A task without its addresses has no error. The reason is only in the leader's log (R-A3). */
function allocationError(swarm: Swarm, state: Reader, service: Service): string | undefined {
  const allocator = swarm.leadership()?.reactors?.allocator;
  if (allocator === undefined) return undefined;
  const { parkedServices, parkedTasks } = allocator;
  const task = state.tasksOfService(service.id).find((each) => shouldRun(each) && parkedTasks.has(each.id));
  return task && `${taskText(state, task)}: ${parkedServices.get(service.id) ?? parkedTasks.get(task.id)}`;
}

/** The error of a task that has since been replaced blocks nothing. */
function taskError(state: Reader, service: Service): string | undefined {
  const tasks = state.tasksOfService(service.id);
  const slotOf = ({ slot, nodeId }: Task): string | number => slot || nodeId;
  const running = tasks.filter((task) => shouldRun(task) && task.status.state === TaskState.Running);
  const served = new Set(running.map(slotOf));
  const withErrors = tasks.filter(({ status }) => status.err !== '');
  const ended = withErrors.filter((task) => isTerminal(task.status.state) && !served.has(slotOf(task)));
  const task = withErrors.find(shouldRun) ?? newest(ended);
  if (task !== undefined) return taskText(state, task);
  const desired = desiredTaskCount(state, service);
  return running.length > desired && served.size < running.length
    ? `${service.spec.name} runs ${running.length} tasks instead of ${desired}, two of them in one slot`
    : undefined;
}

function newest(tasks: readonly Task[]): Task | undefined {
  return [...tasks].sort((a, b) => b.status.timestamp - a.status.timestamp)[0];
}

/** `web.1 is pending: no suitable node`. */
function taskText(state: Reader, task: Task): string {
  const { nodeId, status } = task;
  const node = state.get('node', nodeId)?.description?.hostname ?? '';
  const why = status.err === '' ? '' : `: ${status.err}`;
  return `${taskName(task, node)} is ${taskStateName(status.state)}${why}`;
}
