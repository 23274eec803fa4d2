// The services that a program needs: it calls them before it starts listening, and again for every request that it serves.

import { hostsOfNeed, type Need, type NeededHost } from '../../model/images/needs.ts';
import { type Answer, unloggedRequest } from '../../model/networking/traffic.ts';
import { type Container, ownerOf } from '../container.ts';
import type { AgentContext } from '../context.ts';
import { reportMissingDependency } from '../program.ts';
import type { AgentState } from '../state.ts';
import { resolveName } from './names.ts';
import { isTooDeep, nextQueryId, noteHop, sendQuery, takeQuery } from './queries.ts';
import { failRequest, startProcessing } from './serve.ts';
import type { Query } from './state.ts';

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
  if (isTooDeep(serving)) startProcessing(context, state, key);
  else callDependency(context, state, container, 0, key);
}

/**
 * Calls the dependency at index `place`, or finishes if there are no more. Its members are called at once.
 * @param key the request that the call is for; undefined at startup
 */
function callDependency(
  context: AgentContext,
  state: AgentState,
  container: Container,
  place: number,
  key?: string,
): void {
  const need = container.behaviour.needs?.services[place];
  const served = key === undefined ? undefined : state.network.serving.get(key);
  if (need === undefined) {
    noteHop(context, served?.http, { service: ownerOf(container), problem: 'no answer' });
    if (key === undefined) container.lacks = undefined;
    else startProcessing(context, state, key);
    return;
  }
  const { atLeast: missing = 1 } = need;
  if (missing === 0) {
    callDependency(context, state, container, place + 1, key);
    return;
  }
  const isGroup = missing > 1 || need.others !== undefined;
  noteHop(context, served?.http, {
    from: ownerOf(container),
    service: need.name,
    problem: isGroup ? 'too few members' : 'no answer',
  });
  // The hops behind one member of a group do not decide the request.
  const trace = isGroup ? undefined : served?.http?.trace;
  const query = {
    taskId: container.key,
    place,
    key,
    probe: served?.probe,
    sentAt: context.now(),
    ...(trace && { http: { ...unloggedRequest, trace } }),
    ...(isGroup && { group: { id: nextQueryId(context, state, served), missing } }),
  };
  const sent = membersOf(state, container, need).flatMap(({ name: to, port }) => {
    const id = nextQueryId(context, state, served);
    return sendQuery(context, state, id, { ...query, to, port }) ? id : [];
  });
  if (sent.length >= missing) return;
  for (const id of sent) takeQuery(context, state, id);
  dependencyFailed(context, state, query);
}

/** Where several must answer, each container counts. */
export function membersOf(state: AgentState, container: Container, need: Need): readonly NeededHost[] {
  if ((need.atLeast ?? 1) === 1) return hostsOfNeed(need);
  const member = state.tasks.get(container.taskId)?.task ?? container;
  return hostsOfNeed(need).flatMap(({ name, port }) =>
    (resolveName(state, member, `tasks.${name}`)?.addresses ?? []).map((address) => ({
      name: address,
      port,
    })),
  );
}

/** @param answer undefined if the call has timed out */
export function dependencyAnswered(
  context: AgentContext,
  state: AgentState,
  query: Query,
  answer: Answer | undefined,
): void {
  const { taskId, place, key, group } = query;
  const container = state.containers.get(taskId);
  if (container?.phase !== 'running') return;
  const pending = state.network.queries?.pending;
  const open = group && pending ? [...pending].filter(([, each]) => each.group?.id === group.id) : [];
  const missing = (group?.missing ?? 1) - Number(answer?.kind === 'response' && answer.status < 400);
  if (group !== undefined && missing > 0 && open.length >= missing) {
    for (const [id, each] of open) pending?.set(id, { ...each, group: { id: group.id, missing } });
    return;
  }
  for (const [id] of open) takeQuery(context, state, id);
  if (missing === 0) callDependency(context, state, container, place + 1, key);
  else dependencyFailed(context, state, query);
}

/** Handles a failed call to a dependency. */
function dependencyFailed(
  context: AgentContext,
  state: AgentState,
  { taskId, place, key }: Pick<Query, 'taskId' | 'place' | 'key'>,
): void {
  const container = state.containers.get(taskId);
  const service = container?.behaviour.needs?.services[place];
  if (container?.phase !== 'running' || service === undefined) return;
  if (key === undefined) reportMissingDependency(context, container, `${service.name}:${service.port}`);
  else failRequest(context, state, key);
}
