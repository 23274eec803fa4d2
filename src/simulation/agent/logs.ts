// The agent's side of log subscriptions: it sends its containers' existing lines to the log broker, and new
// lines too if the subscription follows. A subscription ends with its session.

import { programFolder } from '../container/image-contents.ts';
import { isSimulatedProgram } from '../container/scheduler.ts';
import { splitPair } from '../model/labels.ts';
import type { DispatcherReply, LogLine, LogRequest, TaskLog } from '../model/messages.ts';
import type { Task } from '../model/objects.ts';
import type { Labels } from '../model/spec.ts';
import { createMapOrder, inMapOrder } from '../sim/map-order.ts';
import { runsSimulatedCommand } from './commands/listening.ts';
import type { ContainerConfig } from './config.ts';
import { argvOf, type Container } from './container.ts';
import type { AgentContext } from './context.ts';
import { type AgentState, nextCallId } from './state.ts';

/** A subscription that follows the logs. Plain data. */
export interface FollowedLogs {
  readonly request: LogRequest;
  /** How many messages have been sent to the manager. */
  parts: number;
  /** By task ID, how many of the container's lines (`Container.written`) have been processed. */
  readonly told: Map<string, number>;
}

/** Sends the existing lines to the session's manager, without waiting for a reply. */
export function publishLogs(
  context: AgentContext,
  state: AgentState,
  manager: string,
  { subscription, request }: Extract<DispatcherReply, { readonly method: 'dispatcher.subscription' }>,
): void {
  const told = new Map<string, number>();
  const logs: TaskLog[] = [];
  for (const { task } of state.tasks.values()) {
    const container = state.containers.get(task.id);
    if (container === undefined || !matchesRequest(task, request)) continue;
    told.set(task.id, container.written);
    const lines = selectLines(container.lines, request);
    if (lines.length > 0) logs.push(taskLog(context, task, container, lines));
  }
  const followed: FollowedLogs = { request, parts: 0, told };
  if (request.follow) state.followed.set(subscription, followed);
  if (request.follow && logs.length === 0) return;
  // SwarmKit starts a reader for each task in map order, so an old task's lines can come last (R-S45).
  const order = createMapOrder((bound) => context.random(`map-order/agent/${context.host}`, bound));
  publish(context, state, manager, subscription, followed, inMapOrder(logs, order));
}

/** Sends the new lines of a container, if there are any, to the subscriptions that follow it. */
export function publishNewLines(context: AgentContext, state: AgentState, container: Container): void {
  const { session } = state;
  const task = state.tasks.get(container.taskId)?.task;
  if (state.followed.size === 0 || session.phase !== 'open' || task === undefined) return;
  for (const [subscription, followed] of state.followed) {
    const { request, told } = followed;
    if (!matchesRequest(task, request)) continue;
    const newLines = container.written - (told.get(task.id) ?? 0);
    told.set(task.id, container.written);
    const lines = filterLines(container.lines.slice(Math.max(container.lines.length - newLines, 0)), request);
    if (newLines === 0 || lines.length === 0) continue;
    const logs = [taskLog(context, task, container, lines)];
    publish(context, state, session.manager, subscription, followed, logs);
  }
}

function publish(
  context: AgentContext,
  state: AgentState,
  manager: string,
  subscription: number,
  followed: FollowedLogs,
  logs: readonly TaskLog[],
): void {
  followed.parts += 1;
  context.call(manager, {
    method: 'dispatcher.publish',
    id: nextCallId(state),
    nodeId: context.nodeId,
    sessionId: state.sessionId,
    subscription,
    part: followed.parts,
    logs,
    last: !followed.request.follow,
  });
}

function matchesRequest(task: Task, { of: { kind, id } }: LogRequest): boolean {
  return keepsLogs(task) && (kind === 'service' ? task.serviceId : task.id) === id;
}

/**
 * Whether a task's logs can be read. They can with every log driver but `none`, because the engine caches
 * them for drivers that cannot read.
 */
export function keepsLogs({ logDriver }: Pick<ContainerConfig, 'logDriver'> | Task): boolean {
  return logDriver?.name !== 'none';
}

function selectLines(lines: readonly LogLine[], request: LogRequest): readonly LogLine[] {
  const { tail } = request;
  // Like the engine, applies `tail` first and then filters by stream and time.
  const last = tail === undefined ? lines : lines.slice(Math.max(lines.length - tail, 0));
  return filterLines(last, request);
}

function filterLines(lines: readonly LogLine[], { streams, since }: LogRequest): readonly LogLine[] {
  return lines.filter(({ at, stream }) => at >= since && streams.includes(stream));
}

function taskLog(
  { nodeId }: AgentContext,
  task: Task,
  container: Container,
  lines: readonly LogLine[],
): TaskLog {
  return { taskId: task.id, serviceId: task.serviceId, nodeId, details: detailsOf(container), lines };
}

/** The container labels and variables that the log driver's options `labels` and `env` name, by key. */
export function detailsOf({ config, env }: Container): Labels {
  const options = config.logDriver?.options ?? [];
  const named = (option: string): readonly string[] =>
    options.find(([key]) => key === option)?.[1].split(',') ?? [];
  const variables = env.map(splitPair);
  const labels = config.labels.filter(([key]) => named('labels').includes(key));
  const details = new Map([...labels, ...variables.filter(([key]) => named('env').includes(key))]);
  return [...details].sort(([a], [b]) => (a < b ? -1 : 1));
}

/** Whether a container has run and has an empty log only because its program is not simulated. */
export function hasUnsimulatedLog(container: Container): boolean {
  const { written, startedAt, behaviour, phase } = container;
  if (!keepsLogs(container.config) || written > 0 || startedAt === 0 || behaviour.logs !== undefined)
    return false;
  const [program = ''] = argvOf(container);
  return phase === 'running'
    ? !runsSimulatedCommand(container)
    : !isSimulatedProgram(program.replace(programFolder, ''));
}
