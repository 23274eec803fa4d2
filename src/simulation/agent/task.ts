// Moves each task of a node step by step towards its desired state, as SwarmKit's task managers do (R-O124). The node's
// own status of a task overrides the managers' copy, and only goes forward (R-R180, R-O1).

import { millisecond, second } from '../model/duration.ts';
import { equalAssignments } from '../model/equal.ts';
import { ParseFailure } from '../model/failure.ts';
import { randomDuration } from '../model/images/image-behaviour.ts';
import { earliestExitReport } from '../model/measured.ts';
import type { Task, TaskStatus } from '../model/objects.ts';
import { isTerminal, TaskState } from '../model/state.ts';
import { expandContainerSpec } from '../model/template/expand.ts';
import { assert } from '../sim/assert.ts';
import { withStatus } from '../store/complete.ts';
import { applyAttachment, attachedContainer, detach } from './attachments.ts';
import {
  type Container,
  createTaskContainer,
  isNetworked,
  isStandalone,
  type KeptContainer,
  recoverContainer,
  taskContainerKey,
} from './container.ts';
import type { AgentContext, AgentRecord } from './context.ts';
import { filesOf } from './files.ts';
import { ensureImage, missingImageError } from './images.ts';
import { dropContainer, launch, reconcile } from './lifecycle.ts';
import { createAnonymousVolumes, ensureVolumes, invalidMountError, missingSourceError } from './mounts.ts';
import { joinOverlays } from './network/bulk-sync.ts';
import { createNetworks } from './network/task-networks.ts';
import { hostPortsOfTask } from './ports.ts';
import { adoptContainer, drainTime, stopContainer } from './program.ts';
import { type AgentState, addContainer, type LocalTask } from './state.ts';
import { configError, memoryLimitError, taskSettingsError } from './validate-config.ts';
import { hasVolumes } from './volumes.ts';

export const noAttachments = 'node is missing network attachments, ip addresses may be exhausted';

/** The delay before an interrupted or temporarily failed operation is retried (R-O6). */
const retryDelay = second;
/** The poll interval and the timeout of the wait for the node's network attachments. */
const attachmentPollInterval = 100 * millisecond;
const attachmentTimeout = 30 * second;

/**
 * The result of one step:
 * - `moved`: the task has changed state.
 * - `busy`: it waits for an operation in progress.
 * - `unattached`: it waits for the node's network attachments.
 * - `draining`: it waits for load balancers to drain it.
 * - `parked`: it has nothing to do until its assignment changes.
 * - `retry`: the step must be retried later.
 */
type Step = 'moved' | 'busy' | 'unattached' | 'draining' | 'parked' | 'retry';

/** Starts a newly assigned task. */
export function startTask(context: AgentContext, state: AgentState, task: Task): void {
  const local = addLocalTask(state, task);
  // A new task that is listed as running was dropped in an orderly shutdown of the daemon.
  if (task.status.state === TaskState.Running) local.wasInterrupted = true;
  saveTask(context, task);
  runTask(context, state, local);
}

function addLocalTask(state: AgentState, task: Task): LocalTask {
  const idle = { busy: false, pull: undefined, retry: undefined };
  const local = { task, ...idle, unattachedSince: undefined, forgottenAt: undefined };
  state.tasks.set(task.id, local);
  return local;
}

/**
 * Restores a task from the disk with its last recorded status, but does not advance it yet (R-R190).
 * @param kept the task's container, if it has kept running while the node's program was replaced by another version
 */
export function recoverTask(
  context: AgentContext,
  state: AgentState,
  task: Task,
  saved: ReadonlyMap<string, AgentRecord>,
  kept: KeptContainer | undefined,
): void {
  const local = addLocalTask(state, task);
  const log = saved.get(taskContainerKey(task.id, 'log'));
  const lines = log?.kind === 'log' ? log.lines : [];
  if (kept !== undefined) {
    const container = {
      ...createTaskContainer(context, task, kept.id),
      createdAt: task.meta.createdAt,
      lines,
    };
    if (kept.phase === 'exited') container.finishedAt = task.status.timestamp;
    container.ports = task.status.ports ?? container.config.ports;
    addContainer(state, container);
    adoptContainer(context, container, kept);
    return;
  }
  const { state: at } = task.status;
  if (at === TaskState.Starting || at === TaskState.Running) local.wasInterrupted = true;
  // A task that had ended needs a container only for its log lines and the files that it wrote.
  const isEmpty = lines.length === 0 && !saved.has(taskContainerKey(task.id, 'layer'));
  if (task.spec.attachment !== undefined || at < TaskState.Ready || (isTerminal(at) && isEmpty)) return;
  const ran = at === TaskState.Running || isTerminal(at);
  const container = recoverContainer(context, task, ran, lines);
  // The status of a task that has not started has no container ID, so its container and volumes get new names.
  if (!ran) createAnonymousVolumes(context, container);
  addContainer(state, container);
}

/**
 * Applies a new assignment of a task that the node has. An assignment that lowers the desired state or
 * differs only in status is ignored (R-O2, R-R180).
 */
export function updateTask(context: AgentContext, state: AgentState, local: LocalTask, assigned: Task): void {
  if (assigned.desiredState < local.task.desiredState || equalAssignments(assigned, local.task)) return;
  const { desiredState, status } = local.task;
  local.task = withStatus(assigned, status);
  saveTask(context, local.task);
  // A task that has ended before it could start is reported again, and so becomes the newest of its slot (R-O138).
  if (desiredState === TaskState.Ready && isTerminal(status.state)) state.reports.set(assigned.id, status);
  if (!local.busy) {
    runTask(context, state, local);
    return;
  }
  // The update interrupts the operation in progress, which counts as a temporary failure (R-O7).
  retryLater(context, local);
}

/**
 * Removes a task that is no longer assigned to this node, and its status. Its container is ended with `end`
 * (default: a graceful stop) and removed (R-R178).
 */
export function removeTask(
  context: AgentContext,
  state: AgentState,
  local: LocalTask,
  end: (context: AgentContext, container: Container) => void = stopContainer,
): void {
  const { id } = local.task;
  if (local.retry !== undefined) context.cancel(local.retry);
  state.tasks.delete(id);
  context.erase(taskKey(id));
  const container = state.containers.get(id);
  if (container === undefined) return;
  container.leaving = true;
  end(context, container);
  dropContainer(context, state, container);
}

/** Continues a task when its retry timer fires. */
export function retryTask(context: AgentContext, state: AgentState, taskId: string): void {
  const local = state.tasks.get(taskId);
  assert(local !== undefined, 'the timers of a task end with it');
  local.retry = undefined;
  runTask(context, state, local);
}

/** Reacts to a change of a container, and continues its task if it has one. */
export function containerChanged(context: AgentContext, state: AgentState, container: Container): void {
  reconcile(context, state, container);
  const local = state.tasks.get(container.taskId);
  if (local?.busy) runTask(context, state, local);
  if (!isStandalone(container)) return;
  for (const each of state.tasks.values()) {
    if (each.busy && each.task.spec.attachment === container.id) runTask(context, state, each);
  }
}

/** Continues the tasks whose pulls have ended. */
export function imagesChanged(context: AgentContext, state: AgentState): void {
  for (const local of state.tasks.values()) {
    if (local.busy && local.pull === 'ended' && local.task.status.state === TaskState.Preparing)
      runTask(context, state, local);
  }
}

/** Continues the tasks that wait for cluster volumes. */
export function volumesChanged(context: AgentContext, state: AgentState): void {
  for (const local of state.tasks.values()) {
    const { status, volumes } = local.task;
    if (local.busy && volumes !== undefined && status.state === TaskState.Preparing)
      runTask(context, state, local);
  }
}

/** Advances a task as far as possible. */
export function runTask(context: AgentContext, state: AgentState, local: LocalTask): void {
  if (local.retry !== undefined) context.cancel(local.retry);
  local.retry = undefined;
  let step: Step;
  do {
    step = advance(context, state, local);
  } while (step === 'moved');
  local.busy = step === 'busy' || step === 'unattached';
  if (step === 'unattached') continueAfter(context, local, attachmentPollInterval);
  if (step === 'draining') continueAfter(context, local, drainTime);
  if (step === 'retry') retryLater(context, local);
}

function retryLater(context: AgentContext, local: LocalTask): void {
  local.busy = false;
  local.unattachedSince = undefined;
  continueAfter(context, local, retryDelay);
}

function continueAfter(context: AgentContext, local: LocalTask, time: number): void {
  if (local.retry !== undefined) context.cancel(local.retry);
  local.retry = context.later(time, { kind: 'agent.retry', taskId: local.task.id });
}

function advance(context: AgentContext, state: AgentState, local: LocalTask): Step {
  const { desiredState, status } = local.task;
  const at = status.state;
  if (desiredState >= TaskState.Shutdown) {
    return at >= TaskState.Complete ? 'parked' : shutDown(context, state, local);
  }
  if (at > desiredState) return 'parked';
  const isAttachment = local.task.spec.attachment !== undefined;
  switch (at) {
    case TaskState.Assigned: {
      const invalidSpec = specError(context, local.task);
      if (invalidSpec !== undefined) {
        return move(context, state, local, TaskState.Rejected, 'resolving controller failed', invalidSpec);
      }
      return move(context, state, local, TaskState.Accepted, 'accepted');
    }
    case TaskState.Accepted:
      return move(context, state, local, TaskState.Preparing, 'preparing');
    case TaskState.Preparing:
      return prepare(context, state, local);
    case TaskState.Ready:
      if (at >= desiredState) return 'parked';
      return move(context, state, local, TaskState.Starting, 'starting');
    case TaskState.Starting:
      return isAttachment ? attach(context, state, local) : start(context, state, local);
    case TaskState.Running:
      return isAttachment ? waitForDetachment(context, state, local) : wait(context, state, local);
    default:
      return 'parked';
  }
}

function prepare(context: AgentContext, state: AgentState, local: LocalTask): Step {
  // A container of the same name is still being removed.
  if (state.containers.has(local.task.id)) return 'retry';
  if (missingAttachments(state, local.task).length > 0) {
    local.unattachedSince ??= context.now();
    if (context.now() - local.unattachedSince < attachmentTimeout) return 'unattached';
    return fail(context, state, local, noAttachments);
  }
  const networks = createNetworks(context, state, local.task);
  if (typeof networks === 'string') return fail(context, state, local, networks);
  const joinTime = joinOverlays(context, state, local);
  if (joinTime > 0) {
    continueAfter(context, local, joinTime);
    return 'busy';
  }
  const { spec } = local.task;
  if (spec.attachment !== undefined) return move(context, state, local, TaskState.Ready, 'prepared');
  const { mounts, env, dir, stopSignal } = expandContainerSpec(
    spec.container,
    local.task,
    context.description(),
  );
  const volumeError = ensureVolumes(context, mounts);
  if (volumeError !== undefined) return fail(context, state, local, volumeError);
  if (!hasVolumes(state, local.task)) return 'busy';
  if (!ensureImage(context, state, local)) return 'busy';
  const missing =
    configError({ workingDir: dir, stopSignal, env }) ??
    taskSettingsError(spec.container.settings) ??
    memoryLimitError(spec.limits.memoryBytes) ??
    missingSourceError(context, mounts) ??
    missingImageError(context, local.task.spec.container.image, local.pullError);
  if (missing !== undefined) return fail(context, state, local, missing);
  const container = createTaskContainer(context, local.task);
  container.networks = networks;
  const anonymousError = createAnonymousVolumes(context, container);
  if (anonymousError !== undefined) return fail(context, state, local, anonymousError);
  addContainer(state, container);
  return move(context, state, local, TaskState.Ready, 'prepared');
}

/**
 * The task's networks on which the node has no address of its own. An exhausted subnet has none left for it
 * (R-A53).
 */
export function missingAttachments({ network }: AgentState, { networks }: Task): Task['networks'] {
  return networks.filter(
    ({ networkId, addresses }) => addresses.length > 0 && !network.addresses.has(networkId),
  );
}

function start(context: AgentContext, state: AgentState, local: LocalTask): Step {
  const container = state.containers.get(local.task.id);
  if (container === undefined) return fail(context, state, local, noSuchContainerError(local.task));
  switch (container.phase) {
    case 'created':
      return startWithFiles(context, state, local, container);
    case 'starting':
      return 'busy';
    case 'running':
      // With a health check, a task is not running before the first healthy probe (R-O8).
      if (container.health.status === 'starting') return 'busy';
      if (container.health.status !== 'unhealthy') break;
      stopContainer(context, container);
      return 'busy';
    case 'exited':
      if (container.startError !== '') {
        return fail(context, state, local, `starting container failed: ${container.startError}`);
      }
      if (container.exitCode !== 0)
        return fail(context, state, local, exitError(container.exitCode, container));
      break;
  }
  return move(context, state, local, TaskState.Running, 'started');
}

function startWithFiles(
  context: AgentContext,
  state: AgentState,
  local: LocalTask,
  container: Container,
): Step {
  const found = filesOf(state, local.task);
  if ('error' in found) return fail(context, state, local, `starting container failed: ${found.error}`);
  const error = launch(context, state, container, found.files);
  if (error !== undefined) return fail(context, state, local, `starting container failed: ${error}`);
  return 'busy';
}

function wait(context: AgentContext, state: AgentState, local: LocalTask): Step {
  const container = state.containers.get(local.task.id);
  if (container !== undefined && container.phase !== 'exited') {
    if (container.health.status === 'unhealthy') stopContainer(context, container);
    return 'busy';
  }
  const delay = container === undefined ? 0 : exitReportDelay(context, local, container);
  if (delay > 0) {
    continueAfter(context, local, delay);
    return 'busy';
  }
  const exitCode = container?.exitCode ?? state.leftExitCodes?.get(local.task.id);
  if (exitCode === undefined) return fail(context, state, local, noSuchContainerError(local.task));
  if (exitCode !== 0) return fail(context, state, local, exitError(exitCode, container));
  return move(context, state, local, TaskState.Complete, 'finished');
}

/**
 * Returns the microseconds until the engine reports the exit of a container that has only just started; 0 or less if
 * there is no delay. The dispatcher writes a batch of statuses during the delay, so the managers see the task as
 * running even if its program exits at once.
 */
function exitReportDelay(context: AgentContext, local: LocalTask, { startedAt }: Container): number {
  const uptime = context.now() - startedAt;
  if (uptime < 0 || uptime >= earliestExitReport.min + earliestExitReport.spread) return 0;
  local.exitReportAfter ??= randomDuration(earliestExitReport, (bound) =>
    context.random(`exit/${context.host}`, bound),
  );
  return local.exitReportAfter - uptime;
}

/**
 * Starts an attachment task, which connects a standalone container to a swarm network: passes the task's address to the
 * container, which can then start.
 */
function attach(context: AgentContext, state: AgentState, local: LocalTask): Step {
  const container = attachedContainer(state, local.task);
  if (container !== undefined) {
    const networks = createNetworks(context, state, local.task);
    if (typeof networks === 'string') return fail(context, state, local, networks);
    applyAttachment(state, container, local.task.id, networks);
    state.everNetworked = true;
    reconcile(context, state, container);
  }
  return move(context, state, local, TaskState.Running, 'started');
}

function waitForDetachment(context: AgentContext, state: AgentState, local: LocalTask): Step {
  if (attachedContainer(state, local.task) !== undefined) return 'busy';
  const step = move(context, state, local, TaskState.Complete, 'finished');
  detach(context, state, local.task.id);
  return step;
}

function shutDown(context: AgentContext, state: AgentState, local: LocalTask): Step {
  const container = state.containers.get(local.task.id);
  if (container !== undefined && !container.leaving) {
    stopContainer(context, container);
    if (container.phase === 'starting' || container.phase === 'running') return 'busy';
    // A container that was still starting has exited at once.
    reconcile(context, state, container);
  }
  // The engine waits for the load balancers although no program runs (moby, executor/container/controller.go,
  // `Shutdown`).
  if (container?.stopping === undefined && isNetworked(local.task)) {
    local.forgottenAt ??= context.now() + drainTime;
    if (context.now() < local.forgottenAt) return 'draining';
  }
  return move(context, state, local, TaskState.Shutdown, 'shutdown');
}

function exitError(exitCode: number, container: Container | undefined): string {
  const cause = container?.health.status === 'unhealthy' ? ': dockerexec: unhealthy container' : '';
  return `task: non-zero exit (${exitCode})${cause}`;
}

/** Why a container cannot be created from the task's spec; undefined when it can. */
function specError(context: AgentContext, task: Task): string | undefined {
  const { container } = task.spec;
  const mount = invalidMountError(container.mounts);
  if (mount !== undefined) return mount;
  try {
    expandContainerSpec(container, task, context.description());
    return undefined;
  } catch (error) {
    if (error instanceof ParseFailure) return error.message;
    throw error;
  }
}

/** The error names the task, because a container has the name of its task (R-O11). */
function noSuchContainerError(task: Task): string {
  return `No such container: ${task.annotations.name}`;
}

/**
 * Ends a task with an error: as `rejected` before it starts, and as `failed` after. The status message stays (R-O6).
 */
function fail(context: AgentContext, state: AgentState, local: LocalTask, err: string): Step {
  const { status } = local.task;
  const to = status.state < TaskState.Starting ? TaskState.Rejected : TaskState.Failed;
  return move(context, state, local, to, status.message, err);
}

function move(
  context: AgentContext,
  state: AgentState,
  local: LocalTask,
  to: TaskState,
  message: string,
  err = '',
): Step {
  const { task } = local;
  assert(task.status.state < to, 'the state of a task only goes forward');
  const container = state.containers.get(task.id);
  const status: TaskStatus = {
    state: to,
    timestamp: context.now(),
    message,
    err,
    ...(container &&
      to >= TaskState.Starting && {
        container: { id: container.id, pid: container.pid, exitCode: container.exitCode },
      }),
    ...(to === TaskState.Running && { ports: hostPortsOfTask(state, task) }),
  };
  if (container !== undefined && status.ports !== undefined) container.ports = status.ports;
  local.task = withStatus(task, status);
  saveTask(context, local.task);
  state.reports.set(task.id, status);
  return 'moved';
}

/** The key of a task on the disk. */
export function taskKey(taskId: string): string {
  return `task/${taskId}`;
}

function saveTask(context: AgentContext, task: Task): void {
  context.save(taskKey(task.id), { kind: 'task', task });
}
