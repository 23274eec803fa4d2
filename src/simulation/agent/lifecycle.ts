// The daemon's handling of any container, whether or not it has a task: start, pause, restart and removal.

import { millisecond, minute, second } from '../model/duration.ts';
import { attachTimeout, attachTimeoutError, connectNetworks, isPending, release } from './attachments.ts';
import { freeBridgeNumber } from './bridge.ts';
import { wrongTargetPort } from './commands/listening.ts';
import { runCommands } from './commands/run.ts';
import { isOnMachine } from './config.ts';
import { type Container, diskKey, isStandalone, isUp, newRun, taskContainerKey } from './container.ts';
import { saveStandalone } from './container-record.ts';
import type { AgentContext, ContainerMoment } from './context.ts';
import { claimMemory, memoryKills } from './memory.ts';
import { mountVolumes, removeAnonymousVolumes } from './mounts.ts';
import { logClosedPort } from './network/serve.ts';
import { bindPorts, releasePorts } from './ports.ts';
import {
  clearTimer,
  handleContainerTimer,
  scheduleProbe,
  setTimer,
  startContainer,
  stopManually,
} from './program.ts';
import type { AgentState } from './state.ts';

/** The back-off of restart policies (moby: restartmanager/restartmanager.go). */
const firstRestartDelay = 100 * millisecond;
const maxRestartDelay = minute;
/** A run of this length resets the back-off. */
const stableRunTime = 10 * second;

/** The daemon's exit code for a container that it refuses to start. */
const refusedExitCode = 128;
const networkingFailure = 'failed to set up container networking: ';
/** The timers that stop a container. They fire during a pause, while the program's other timers wait. */
const stopMoments: readonly ContainerMoment[] = ['signal', 'stopped', 'quit', 'killed', ...memoryKills];

/**
 * Starts a container that is created or has exited.
 * @returns why the daemon refuses to start it; the container then stays created or exited
 */
export function launch(
  context: AgentContext,
  state: AgentState,
  container: Container,
  files = container.files,
): string | undefined {
  clearTimer(context, container, 'restart');
  container.restartRequested = false;
  container.starts += 1;
  container.startError = '';
  const mountError = mountVolumes(context, container.mounts, state.containers.values());
  if (mountError !== undefined) return refuse(container, mountError);
  if (hasOwnAddresses(container)) connectNetworks(context, state, container);
  const bridgeNumber = freeBridgeNumber(state, container);
  const ports = networkError(container) ?? bindPorts(context, state, container, bridgeNumber);
  if (typeof ports === 'string') return refuse(container, networkingFailure + ports);
  Object.assign(container, newRun(container), { ports, files, bridgeNumber, manuallyStopped: false });
  if (container.networks.some(isPending)) {
    container.phase = 'starting';
    setTimer(context, container, 'attach', attachTimeout);
  } else startContainer(context, container);
  return undefined;
}

/** Whether the container gets addresses when it starts. A task's addresses on an overlay belong to the task instead. */
function hasOwnAddresses(container: Container): boolean {
  return isStandalone(container) || container.networks.some(isOnMachine);
}

function networkError({ networks }: Container): string | undefined {
  return networks.find(({ error }) => error !== undefined)?.error;
}

/** Continues the start of a container that waits for its attachments, once all are there or one has failed. */
function continueLaunch(context: AgentContext, container: Container): void {
  const error = networkError(container);
  if (error === undefined && container.networks.some(isPending)) return;
  clearTimer(context, container, 'attach');
  container.phase = 'created';
  if (error === undefined) startContainer(context, container);
  else refuse(container, networkingFailure + error);
}

/** Records why a container could not be started. */
function refuse(container: Container, error: string): string {
  container.phase = container.finishedAt === 0 ? 'created' : 'exited';
  container.exits = container.starts;
  container.startError = error;
  container.exitCode ||= refusedExitCode;
  return error;
}

/** Handles a timer of a container: the daemon's own, or one of its program. */
export function handleTimer(
  context: AgentContext,
  state: AgentState,
  container: Container,
  what: ContainerMoment,
): void {
  container.timers.delete(what);
  if (what === 'restart') launch(context, state, container);
  else if (what === 'attach') refuse(container, networkingFailure + attachTimeoutError);
  else if (container.paused !== undefined && !stopMoments.includes(what)) container.paused.due.push(what);
  else if (what === 'commands') runCommands(context, state, container);
  else handleContainerTimer(context, state, container, what);
  if (what !== 'started') return;
  claimMemory(context, state, container);
  const closed = container.refusal === undefined ? wrongTargetPort(state, container) : undefined;
  if (closed !== undefined) logClosedPort(context, state, container, closed);
}

/** `docker start`, which also resets the restart policy's count and back-off. */
export function startManually(context: AgentContext, state: AgentState, container: Container): void {
  if (isUp(container)) return;
  container.restartCount = 0;
  container.restartDelay = 0;
  launch(context, state, container);
}

/** Whether the container has exited and waits to be started again. */
export function isRestarting({ timers }: Container): boolean {
  return timers.has('restart');
}

/** Records that a user has stopped the container, which suspends its restart policy. */
export function cancelRestarts(context: AgentContext, container: Container): void {
  container.manuallyStopped = true;
  clearTimer(context, container, 'restart');
}

/** Stops a container because its daemon exits. Its restart policy applies again when the daemon starts. */
export function stopForShutdown(context: AgentContext, container: Container): void {
  clearTimer(context, container, 'restart');
  if (container.timers.has('signal')) {
    // The daemon does not wait until the load balancers have drained a task.
    clearTimer(context, container, 'signal');
    setTimer(context, container, 'signal', 0);
  } else if (container.phase === 'running' && !container.stopped)
    stopManually(context, container, undefined, undefined);
}

/** Whether the restart policy applies to the container's last exit. */
export function shouldRestart({ config, manuallyStopped, restartCount, exitCode }: Container): boolean {
  const { name, maxRetries } = config.restart;
  if (name === 'on-failure') return exitCode !== 0 && (maxRetries === 0 || restartCount < maxRetries);
  return name === 'always' || (name === 'unless-stopped' && !manuallyStopped);
}

export function pause(container: Container): void {
  if (container.phase === 'running') container.paused ??= { due: [] };
}

export function unpause(context: AgentContext, container: Container): void {
  const { paused, phase, healthCheck, probes } = container;
  container.paused = undefined;
  if (paused === undefined || phase !== 'running') return;
  for (const what of paused.due) if (!container.timers.has(what)) setTimer(context, container, what, 0);
  if (probes.isInterrupted && healthCheck !== undefined) scheduleProbe(context, container, healthCheck);
}

/**
 * Applies the consequences of a container's state: its restart policy, its removal and its record on the disk.
 * Call it after anything that may have changed the container.
 */
export function reconcile(context: AgentContext, state: AgentState, container: Container): void {
  // The daemon unpauses a container so that it can handle its stop signal.
  if (container.paused && (container.signalled || !isUp(container))) unpause(context, container);
  if (container.timers.has('attach')) continueLaunch(context, container);
  if (!isUp(container) && hasOwnAddresses(container)) {
    container.networks = container.networks.map((network) =>
      isStandalone(container) || isOnMachine(network) ? release(context, state, network) : network,
    );
  }
  if (container.phase === 'exited' && container.exits < container.starts) {
    container.exits = container.starts;
    releasePorts(context, state, container);
    if (!state.shuttingDown) scheduleRestart(context, container);
  }
  const isOver = (container.phase === 'exited' || container.startError !== '') && !isRestarting(container);
  if (container.leaving || (isOver && container.config.autoRemove)) dropContainer(context, state, container);
  if (isStandalone(container) && state.containers.has(container.key)) saveStandalone(context, container);
}

/** Schedules the restart of a container that is not up, if a user or its restart policy asks for one. */
export function scheduleRestart(context: AgentContext, container: Container): void {
  if (container.restartRequested) {
    container.restartCount = 0;
    container.restartDelay = 0;
    setTimer(context, container, 'restart', 0);
    return;
  }
  if (container.manuallyStopped || container.startError !== '' || !shouldRestart(container)) return;
  const previous = container.finishedAt - container.startedAt >= stableRunTime ? 0 : container.restartDelay;
  container.restartDelay = previous === 0 ? firstRestartDelay : Math.min(2 * previous, maxRestartDelay);
  container.restartCount += 1;
  setTimer(context, container, 'restart', container.restartDelay);
}

/**
 * Removes a container and its records, unless it is running. A running container whose task is gone is removed
 * once it has stopped.
 * @param withVolumes also remove its anonymous volumes, as the daemon does for a task and for `--rm`
 */
export function dropContainer(
  context: AgentContext,
  state: AgentState,
  container: Container,
  withVolumes = true,
): void {
  if (isUp(container)) return;
  clearTimer(context, container, 'restart');
  state.containers.delete(container.key);
  if (state.unremoved !== undefined && container.networked && container.stopping !== undefined) {
    const { taskId, exitCode } = container;
    state.unremoved.push(taskId);
    context.save(taskContainerKey(taskId, 'exit'), { kind: 'exit', taskId, exitCode });
  }
  if (withVolumes) removeAnonymousVolumes(context, container, state.containers);
  if (container.lines.length > 0) context.erase(diskKey(container, 'log'));
  if (container.layer !== undefined) context.erase(diskKey(container, 'layer'));
  if (isStandalone(container)) context.erase(diskKey(container, 'state'));
}
