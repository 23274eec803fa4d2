// The node agent: holds a session with the managers and runs the tasks they assign. Its state is plain data
// that only events change.

import { assert, unreachable } from '../sim/assert.ts';
import {
  type Container,
  isStandalone,
  type KeptContainer,
  restoreLayer,
  taskContainerKey,
} from './container.ts';
import type { AgentContext, AgentEvent, AgentRecord, AgentTimer } from './context.ts';
import { handlePullTimeout, pullEnded, pullStarted } from './images.ts';
import { handleTimer } from './lifecycle.ts';
import { publishNewLines } from './logs.ts';
import { gossipRound } from './network/gossip.ts';
import { containersChanged, handleNetworkTimer } from './network/network.ts';
import { closeRequestsOfExited } from './network/serve.ts';
import { killContainer } from './program.ts';
import { updateManagers } from './remotes.ts';
import { sendReports } from './reports.ts';
import {
  callTimedOut,
  closeSession,
  connect,
  handleReply,
  sendHeartbeat,
  watchDescription,
} from './session.ts';
import { type AgentState, createAgentState } from './state.ts';
import {
  containerChanged,
  imagesChanged,
  recoverTask,
  removeTask,
  retryTask,
  runTask,
  taskKey,
  volumesChanged,
} from './task.ts';
import { handleVolumeTimer } from './volumes.ts';

export type { AgentContext, AgentEvent, AgentNote, AgentRecord, AgentTimer } from './context.ts';
export type { AgentState } from './state.ts';

/**
 * Builds the agent's state at boot from the records on disk. Its containers no longer run, and the disk
 * decides what the node knows about its tasks (R-R190). Nothing happens before `startAgent`.
 * @param kept the containers that survived a replacement of the node's program
 * @param daemon the daemon's state so far, with its standalone containers
 */
export function bootAgent(
  context: AgentContext,
  saved: ReadonlyMap<string, AgentRecord>,
  kept: readonly KeptContainer[] = [],
  daemon?: AgentState,
): AgentState {
  const state = createAgentState(context.description(), daemon);
  // Call IDs start at a random value, so that a late reply to a call from before a crash matches no new call.
  state.lastCall = context.random(`calls/${context.host}`, 2 ** 30);
  const containers = new Map(kept.map((container) => [container.taskId, container]));
  for (const [key, record] of [...saved].sort(([a], [b]) => (a < b ? -1 : 1))) {
    if (record.kind === 'task') {
      recoverTask(context, state, record.task, saved, containers.get(record.task.id));
      const container = state.containers.get(record.task.id);
      if (container !== undefined) restoreLayer(container, saved);
    }
    // The task of this record is gone: its container was still stopping when the machine died.
    const isContainers = record.kind === 'log' || record.kind === 'layer';
    if (isContainers && !saved.has(taskKey(key.slice(key.indexOf('/') + 1)))) context.erase(key);
    if (record.kind === 'exit') {
      state.leftExitCodes = (state.leftExitCodes ?? new Map<string, number>()).set(
        record.taskId,
        record.exitCode,
      );
      context.erase(key);
    }
    if (record.kind === 'managers') updateManagers(state, record.managers);
  }
  return state;
}

/** Opens the first session and continues the tasks from the disk, without waiting for a manager (E-105). */
export function startAgent(context: AgentContext, state: AgentState): void {
  for (const local of state.tasks.values()) runTask(context, state, local);
  watchDescription(context, state);
  connect(context, state);
}

/**
 * Shuts the agent down, as `docker swarm leave` does. Every assignment is dropped, and containers are removed
 * immediately, ignoring their grace period, because the engine does not wait for their tasks. Peers are told
 * that this node has no endpoints any more (R-N14).
 */
export function stopAgent(context: AgentContext, state: AgentState): void {
  closeSession(context, state);
  for (const local of [...state.tasks.values()]) removeTask(context, state, local, killContainer);
  containersChanged(context, state);
  gossipRound(context, state);
}

/**
 * Drops every assignment and stops the containers, as when `--force-new-cluster` replaces the running swarm
 * node (R-N15).
 */
export function dropTasks(context: AgentContext, state: AgentState): void {
  for (const local of [...state.tasks.values()]) removeTask(context, state, local);
  containersChanged(context, state);
}

/**
 * Drops the tasks of a daemon that shuts down. It does not wait for the removal of the containers that are drained
 * from the load balancers, so those stay unless it still runs at `removeDrained` (R-N24).
 */
export function dropTasksAtShutdown(context: AgentContext, state: AgentState): void {
  state.unremoved = [];
  dropTasks(context, state);
}

export function removeDrained(context: AgentContext, state: AgentState): void {
  for (const taskId of state.unremoved ?? []) context.erase(taskContainerKey(taskId, 'exit'));
  state.unremoved = undefined;
}

/** Handles one event: a timer, a manager's message or a registry's reply. */
export function handleAgent(context: AgentContext, state: AgentState, event: AgentEvent): void {
  switch (event.kind) {
    case 'agent.reply':
      handleReply(context, state, event.reply);
      break;
    case 'agent.connect':
      connect(context, state);
      break;
    case 'agent.limit':
      callTimedOut(context, state);
      break;
    case 'agent.heartbeat':
      sendHeartbeat(context, state);
      break;
    case 'agent.description':
      watchDescription(context, state);
      break;
    case 'agent.retry':
      retryTask(context, state, event.taskId);
      break;
    case 'agent.container': {
      const container = state.containers.get(event.taskId);
      assert(container !== undefined, 'the timers of a container end with it');
      handleTimer(context, state, container, event.what);
      publishNewLines(context, state, container);
      containerChanged(context, state, container);
      if (container.networked) break;
      // This container has no endpoints to announce, so the scan of all containers is skipped.
      closeRequestsOfExited(context, state);
      sendReports(context, state);
      return;
    }
    case 'agent.volume':
      if (handleVolumeTimer(context, state, event.volumeId)) volumesChanged(context, state);
      break;
    case 'agent.pull-limit':
      if (handlePullTimeout(context, state, event.pull)) imagesChanged(context, state);
      break;
    case 'registry.pulling':
      if (pullStarted(context, state, event)) imagesChanged(context, state);
      break;
    case 'registry.pulled':
      if (pullEnded(context, state, event)) imagesChanged(context, state);
      break;
    case 'agent.network':
      handleNetworkTimer(context, state, event);
      return;
    default:
      unreachable(event);
  }
  containersChanged(context, state);
  sendReports(context, state);
}

/** Whether a timer belongs to a standalone container. Such timers outlive the agent that set them. */
export function isStandaloneTimer(state: AgentState, timer: AgentTimer): boolean {
  const container = state.containers.get(containerKeyOf(state, timer) ?? '');
  return container !== undefined && isStandalone(container);
}

function containerKeyOf({ network }: AgentState, timer: AgentTimer): string | undefined {
  if ('taskId' in timer) return timer.taskId;
  if (timer.kind !== 'agent.network') return undefined;
  if ('key' in timer) return network.serving.get(timer.key)?.taskId;
  return timer.what === 'query' ? network.queries?.pending.get(timer.id)?.taskId : undefined;
}

/** Applies a manual action to a container, if it exists, and lets the agent react to the result. */
export function withContainer(
  context: AgentContext,
  state: AgentState,
  key: string,
  action: (container: Container) => void,
): void {
  const container = state.containers.get(key);
  if (container === undefined) return;
  action(container);
  containerChanged(context, state, container);
  containersChanged(context, state);
  sendReports(context, state);
}
