// Service dependencies (`needs` in an image's script): a program calls them before it starts listening, and
// again for every request that it serves.

import { second } from '../../model/duration.ts';
import type { Answer, PortAnswer } from '../../model/networking/traffic.ts';
import type { Container } from '../container.ts';
import type { AgentContext } from '../context.ts';
import { reportMissingDependency } from '../program.ts';
import type { AgentState } from '../state.ts';
import { requestFrom } from './outgoing.ts';
import { failRequest, startProcessing } from './serve.ts';
import type { Query } from './state.ts';

/** How long a program waits for a response. Lost packets are retransmitted meanwhile, as in TCP. */
const queryTimeout = 5 * second;
const firstRetransmission = second;
/** The maximum depth of nested calls for one request. Without it, a dependency cycle would never end. */
const maxCallDepth = 8;
/**
 * Query IDs are negative, so that they never collide with a client's. Their multiple of this unit is the call
 * depth.
 */
const depthUnit = 2 ** 40;

export function isQuery({ id }: Pick<PortAnswer, 'id'>): boolean {
  return id < 0;
}

/** Calls the first dependency of a program that does not listen yet. */
export function callDependenciesAtStart(context: AgentContext, state: AgentState, taskId: string): void {
  const container = state.containers.get(taskId);
  if (container?.phase === 'running' && container.lacks !== undefined)
    callDependency(context, state, container, 0);
}

/** Calls the first dependency for a request that a program has accepted. */
export function callDependenciesForRequest(context: AgentContext, state: AgentState, key: string): void {
  const serving = state.network.serving.get(key);
  const container = serving && state.containers.get(serving.taskId);
  // The container has ended, and its requests with it.
  if (serving === undefined || container === undefined) return;
  if (depthOf(serving.id) < maxCallDepth) callDependency(context, state, container, 0, key);
  else startProcessing(context, state, key);
}

function depthOf(id: number): number {
  return id < 0 ? Math.floor(-id / depthUnit) : 0;
}

/**
 * Calls the dependency at index `place`, or finishes if there are no more.
 * @param key the request that the call is for; undefined at startup
 */
function callDependency(
  context: AgentContext,
  state: AgentState,
  container: Container,
  place: number,
  key?: string,
): void {
  const service = container.behaviour.needs?.services[place];
  if (service === undefined) {
    if (key === undefined) container.lacks = undefined;
    else startProcessing(context, state, key);
    return;
  }
  const { network } = state;
  network.queries ??= { last: context.random(`needs/${context.host}`, 2 ** 30), pending: new Map() };
  network.queries.last += 1;
  const served = key === undefined ? undefined : network.serving.get(key);
  const id = -((served === undefined ? 1 : depthOf(served.id) + 1) * depthUnit + network.queries.last);
  const { name: to, port } = service;
  send(context, state, id, { taskId: container.key, place, key, to, port, sentAt: context.now() });
}

function send(context: AgentContext, state: AgentState, id: number, query: Omit<Query, 'timer'>): void {
  const address = requestFrom(context, state, { id }, query);
  if (address === undefined) {
    dependencyFailed(context, state, query);
    return;
  }
  const waited = context.now() - query.sentAt;
  const wait = Math.min(waited + firstRetransmission, queryTimeout - waited);
  const timer = context.later(wait, { kind: 'agent.network', what: 'query', id });
  state.network.queries?.pending.set(id, { ...query, to: address, timer });
}

/** Handles a query without a response: retransmits it after 1 and 3 s (R-N13), then times out. */
export function handleQueryTimer(context: AgentContext, state: AgentState, id: number): void {
  const query = state.network.queries?.pending.get(id);
  if (query === undefined) return;
  state.network.queries?.pending.delete(id);
  if (context.now() - query.sentAt < queryTimeout) send(context, state, id, query);
  else dependencyFailed(context, state, query);
}

export function handleQueryAnswer(
  context: AgentContext,
  state: AgentState,
  { id, answer }: PortAnswer,
): void {
  const query = state.network.queries?.pending.get(id);
  // A late or duplicate response.
  if (query === undefined) return;
  context.cancel(query.timer);
  state.network.queries?.pending.delete(id);
  const container = state.containers.get(query.taskId);
  if (container?.phase !== 'running') return;
  if (isSuccess(answer)) callDependency(context, state, container, query.place + 1, query.key);
  else dependencyFailed(context, state, query);
}

function isSuccess(answer: Answer): boolean {
  return answer.kind === 'response' && answer.status < 400;
}

/** Handles a failed call to a dependency. */
function dependencyFailed(
  context: AgentContext,
  state: AgentState,
  { taskId, place, key }: Omit<Query, 'timer'>,
): void {
  const container = state.containers.get(taskId);
  const service = container?.behaviour.needs?.services[place];
  if (container?.phase !== 'running' || service === undefined) return;
  if (key === undefined) reportMissingDependency(context, container, `${service.name}:${service.port}`);
  else failRequest(context, state, key);
}
