// Sends *queries*: the requests that a container's program makes to its dependencies, or as a proxy to its backends.

import { second } from '../../model/duration.ts';
import type { Hop, HttpRequest, PortAnswer } from '../../model/networking/traffic.ts';
import type { AgentContext } from '../context.ts';
import type { AgentState } from '../state.ts';
import { requestFrom } from './outgoing.ts';
import { depthOf, maxCallDepth, queryId } from './query-ids.ts';
import type { Query, Serving } from './state.ts';

/** How long a program waits for a response. Lost packets are retransmitted meanwhile, as in TCP. */
const queryTimeout = 5 * second;
const firstRetransmission = second;

export function isQuery({ id }: Pick<PortAnswer, 'id'>): boolean {
  return id < 0;
}

export function isTooDeep({ id }: Serving): boolean {
  return depthOf(id) >= maxCallDepth;
}

/** @param served the request that the query is for; undefined at startup */
export function nextQueryId(
  context: AgentContext,
  { network }: AgentState,
  served: Serving | undefined,
): number {
  network.queries ??= { last: context.random(`needs/${context.host}`, 2 ** 30), pending: new Map() };
  network.queries.last += 1;
  return queryId(served === undefined ? 1 : depthOf(served.id) + 1, network.queries.last);
}

/**
 * Sends a query, for the first time or as a retransmission after 1, 3, 7... seconds (R-N13).
 * @returns false if the query has timed out, or the name of its destination does not resolve
 */
export function sendQuery(
  context: AgentContext,
  state: AgentState,
  id: number,
  query: Omit<Query, 'timer'>,
): boolean {
  const { http, probe, upstream, sentAt } = query;
  const waited = Math.max(0, context.now() - sentAt);
  const left = (upstream?.timeout ?? queryTimeout) - waited;
  // On a retransmission, a proxy asks for the connection to be confirmed, to tell a slow backend from a lost one.
  const confirm = upstream && waited > 0;
  const address = left > 0 ? requestFrom(context, state, { id, http, confirm, probe }, query) : undefined;
  if (address === undefined) return false;
  const wait = Math.min(waited + firstRetransmission, left);
  const timer = context.later(wait, { kind: 'agent.network', what: 'query', id });
  state.network.queries?.pending.set(id, { ...query, to: address, timer });
  return true;
}

/** Ends a query and returns it. Undefined if it has already ended, as with a late or duplicate response. */
export function takeQuery(context: AgentContext, { network }: AgentState, id: number): Query | undefined {
  const query = network.queries?.pending.get(id);
  if (query !== undefined) context.cancel(query.timer);
  network.queries?.pending.delete(id);
  return query;
}

/** Reports a step on the route of a traced request. If the request fails, the last reported step gets the blame. */
export function noteHop(context: AgentContext, http: HttpRequest | undefined, hop: Hop): void {
  if (http?.trace !== undefined) context.note({ kind: 'request.hop', ...http.trace, hop });
}
