// Simulates the calls that a container's program makes to the services that it depends on, so that the outage
// of a database also breaks its clients. `behaviour.needs.services` lists these dependencies, one `Need`
// each. The program calls them in order: at startup, before it listens, and again for every request that it
// serves. A failure at startup makes the program exit or retry. A failure during a request gives HTTP 500.
//
// A dependency is a *group* if other services can stand in for it (`others`), or if several containers must
// respond (`atLeast`), as in a quorum. The *members* of a group are called concurrently.
//
// For example, `api` needs `db`, and 2 of the 3 tasks of `etcd`. For a request it calls `db`, and after a
// successful response all three etcd tasks. At the second success it cancels the remaining call and processes
// the request. At the second failure a quorum is impossible, so it fails the request without further waiting.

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
  // Nothing to do if the container has ended, because its requests ended with it.
  if (serving === undefined || container === undefined) return;
  // Skip the dependencies at the maximum call depth, so that a dependency cycle ends.
  if (isTooDeep(serving)) startProcessing(context, state, key);
  else callDependency(context, state, container, 0, key);
}

/**
 * Calls the dependency at index `place` of `needs.services`. After the last dependency, the program starts
 * listening, or processes the request. `noteHop` records each step, so that the report of a failed request
 * can name the service at which it failed.
 * @param key the request's key in `network.serving`; undefined at startup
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
  const { atLeast: required = 1 } = need;
  // An optional dependency is not called.
  if (required === 0) {
    callDependency(context, state, container, place + 1, key);
    return;
  }
  const isGroup = required > 1 || need.others !== undefined;
  noteHop(context, served?.http, {
    from: ownerOf(container),
    service: need.name,
    problem: isGroup ? 'too few members' : 'no answer',
  });
  // Do not trace the calls to a group: a failure behind one member does not decide the request's outcome.
  const trace = isGroup ? undefined : served?.http?.trace;
  const query = {
    taskId: container.key,
    place,
    key,
    probe: served?.probe,
    sentAt: context.now(),
    ...(trace && { http: { ...unloggedRequest, trace } }),
    ...(isGroup && { group: { id: nextQueryId(context, state, served), missing: required } }),
  };
  const sentIds = membersOf(state, container, need).flatMap(({ name: to, port }) => {
    const id = nextQueryId(context, state, served);
    return sendQuery(context, state, id, { ...query, to, port }) ? id : [];
  });
  if (sentIds.length >= required) return;
  // Too few calls could be sent, for example because a name did not resolve. Cancel them and fail at once.
  for (const id of sentIds) takeQuery(context, state, id);
  dependencyFailed(context, state, query);
}

/** The hosts to call for a dependency: its service names or, if `atLeast` exceeds 1, one address per task. */
export function membersOf(state: AgentState, container: Container, need: Need): readonly NeededHost[] {
  if ((need.atLeast ?? 1) === 1) return hostsOfNeed(need);
  const caller = state.tasks.get(container.taskId)?.task ?? container;
  return hostsOfNeed(need).flatMap(({ name, port }) =>
    (resolveName(state, caller, `tasks.${name}`)?.addresses ?? []).map((address) => ({
      name: address,
      port,
    })),
  );
}

/**
 * Handles the result of one call. A response with a status below 400 is a success. The program moves on to
 * the next dependency once enough calls have succeeded, and fails once too few calls remain for that.
 * @param answer undefined if the call has timed out
 */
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
  const inFlight = group && pending ? [...pending].filter(([, call]) => call.group?.id === group.id) : [];
  const missing = (group?.missing ?? 1) - Number(answer?.kind === 'response' && answer.status < 400);
  if (group !== undefined && missing > 0 && inFlight.length >= missing) {
    // The outcome is still open. Each call in flight carries the number of successes that are missing.
    for (const [id, call] of inFlight) pending?.set(id, { ...call, group: { id: group.id, missing } });
    return;
  }
  for (const [id] of inFlight) takeQuery(context, state, id);
  if (missing === 0) callDependency(context, state, container, place + 1, key);
  else dependencyFailed(context, state, query);
}

/** Fails the request, or at startup makes the program exit or retry (`needs.without`). */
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
