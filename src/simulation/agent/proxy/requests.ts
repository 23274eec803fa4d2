// A reverse proxy forwards a request to a backend that it knows from its last poll, and turns a failure into
// an HTTP status. A *probe* is a request with which a condition measures a service
// (model/networking/probe.ts).

import { minute, second } from '../../model/duration.ts';
import { randomDuration } from '../../model/images/image-behaviour.ts';
import { probedAmong } from '../../model/networking/probe.ts';
import type { Answer, Hop, HttpRequest } from '../../model/networking/traffic.ts';
import { byName, type ProxyBackend, type ProxyRoute } from '../../model/proxy/table.ts';
import { findWantedRoute } from '../../model/proxy/wanted.ts';
import { type Container, ownerOf } from '../container.ts';
import type { AgentContext } from '../context.ts';
import { endpointAt } from '../network/names.ts';
import { isTooDeep, nextQueryId, noteHop, sendQuery } from '../network/queries.ts';
import { depthOf } from '../network/query-ids.ts';
import { failRequest, relayAnswer } from '../network/serve.ts';
import type { Query, Serving } from '../network/state.ts';
import type { AgentState } from '../state.ts';
import { healthyBackends, unavailable } from './health.ts';
import { productOf, proxyStateOf } from './poll.ts';
import { forwardingOf, withCurrentAddresses } from './upstreams.ts';

const badGateway = 502;
/** nginx's special status that closes the connection without a response. */
const closesConnection = 444;
/**
 * nginx's timeout and status. They apply to a proxy whose product is unknown, and to the wait for a backend
 * that has accepted the connection.
 */
const longWait = { timeout: minute, status: 504 };
/** The kernel gives up on an address of its network after three unanswered ARP requests. */
const arpTimeout = 3 * second;
/**
 * How long the ARP entry of a silent address lasts: 15 to 45 s without an answer, and then 8 s of probes
 * (arp(7)). Only then does `arpTimeout` begin.
 */
const neighbourTime = { min: 23 * second, spread: 30 * second };
/** When the last SYN within a timeout of 30 s is sent, since Linux 6.5. */
const lastRetransmission = 19 * second;

/**
 * Forwards a request to its next authorization service or backend, or fails it if there is none.
 * @param previous the proxy's last call for this request: a successful authorization, or an attempt to retry
 * @returns false if the container answers the request itself
 */
export function passToBackend(
  context: AgentContext,
  state: AgentState,
  key: string,
  previous?: Query,
): boolean {
  const serving = state.network.serving.get(key);
  const container = serving && state.containers.get(serving.taskId);
  if (serving?.http?.site === undefined || container?.behaviour.proxy === undefined || isTooDeep(serving))
    return false;
  const { site, ...http } = serving.http;
  const found = routeFor(state, container, serving.http);
  if (found === 'own') return false;
  const route = found && withCurrentAddresses(state, container, found);
  const { probe } = serving;
  const { authServices = [], attempts = 1 } = route ?? {};
  // The proxy calls each authorization service and then tries backends. `place` counts its earlier calls.
  const place = previous === undefined ? 0 : previous.place + 1;
  const authService = authServices[place];
  const backend =
    authService === undefined
      ? chooseBackend(context, state, container, route, serving, previous)
      : byName(authService);
  if (backend === undefined) {
    const { hop, status } = withoutBackend(state, container, route);
    if (status === undefined || status >= 400) noteHop(context, http, hop);
    if (status === undefined || status === closesConnection)
      relayAnswer(context, state, key, { kind: 'closed' });
    else failRequest(context, state, key, status);
    return true;
  }
  const problem = problemOf(state, container, backend);
  noteHop(context, http, { from: ownerOf(container), service: backend.service, problem });
  const upstream = dialOf(context, state, container, backend, route?.connectTimeout);
  const query: Omit<Query, 'timer' | 'sentAt'> = {
    taskId: container.key,
    place,
    key,
    to: backend.to,
    port: backend.port,
    http,
    upstream,
    probe,
    ...(place + 1 < authServices.length + attempts && { purpose: 'attempt' }),
    ...(authService !== undefined && { purpose: 'authorize' }),
  };
  if (!sendQuery(context, state, nextQueryId(context, state, serving), { ...query, sentAt: context.now() }))
    failRequest(context, state, key, badGateway);
  return true;
}

/** The hop and the status of a request that no backend can take. No status means: close the connection. */
function withoutBackend(
  state: AgentState,
  proxy: Container,
  route: ProxyRoute | undefined,
): { readonly hop: Hop; readonly status: number | undefined } {
  const from = ownerOf(proxy);
  const unhealthy = route?.backends?.[0];
  if (unhealthy !== undefined) {
    const problem = problemOf(state, proxy, unhealthy);
    return { hop: { from, service: unhealthy.service, problem }, status: unavailable };
  }
  if (route?.status !== undefined)
    return { hop: { service: from, problem: 'no route' }, status: route.status };
  const product = productOf(proxy);
  return {
    hop: { service: from, problem: proxyStateOf(proxy).failures > 0 ? 'no manager' : 'no route' },
    status: route === undefined ? product?.noRoute : product?.noBackend,
  };
}

/** @returns `own` if the container answers the request itself; undefined if it has no route for it */
export function routeFor(
  state: AgentState,
  proxy: Container,
  { site, path }: HttpRequest,
): ProxyRoute | 'own' | undefined {
  if (site === undefined) return 'own';
  const { routes, missing } = proxyStateOf(proxy);
  const published = state.tasks.get(proxy.taskId)?.task.endpoint?.ports;
  const port = published?.find(({ publishedPort }) => publishedPort === site.port)?.targetPort;
  const route = findWantedRoute(routes, missing, site.host, path, port);
  const isOwn =
    route === undefined ? productOf(proxy) === undefined : (route.backends ?? route.status) === undefined;
  return isOwn ? 'own' : route;
}

/** Picks a healthy backend. A probe picks by its own number, so that it does not advance the round robin. */
function chooseBackend(
  context: AgentContext,
  state: AgentState,
  proxy: Container,
  route: ProxyRoute | undefined,
  { probe, id }: Serving,
  previous: Query | undefined,
): ProxyBackend | undefined {
  const backends = healthyBackends(proxyStateOf(proxy), route);
  if (probe === undefined) return nextBackend(context, state, proxy, route?.name ?? '', backends);
  if (previous?.purpose !== 'attempt') return probedAmong(backends, probe, depthOf(id) + 1);
  return backends[(backends.findIndex(({ to }) => to === previous.to) + 1) % backends.length];
}

function nextBackend(
  context: AgentContext,
  state: AgentState,
  proxy: Container,
  name: string,
  all: readonly ProxyBackend[],
): ProxyBackend | undefined {
  const { turns, failedUntil } = proxyStateOf(proxy);
  const working = failedUntil && all.filter(({ to }) => (failedUntil.get(to) ?? 0) <= context.now());
  const backends = working?.length ? working : all;
  const turn =
    forwardingOf(state, proxy)?.balancing === 'random'
      ? context.random(`proxy/${context.host}`, 2 ** 30)
      : (turns.get(name) ?? 0);
  if (backends.length > 0) turns.set(name, turn + 1);
  return backends[turn % backends.length];
}

/**
 * The timeout and status for a connection that the backend does not accept. It ends at the dial timeout, or
 * earlier with "no route to host" once the kernel has dropped the ARP entry of the address.
 */
function dialOf(
  context: AgentContext,
  state: AgentState,
  proxy: Container,
  { to, isTask, isReachable }: ProxyBackend,
  ownTimeout: number | undefined,
): NonNullable<Query['upstream']> {
  const { timeout: usualTimeout, status } = forwardingOf(state, proxy)?.dial ?? longWait;
  const timeout = ownTimeout ?? usualTimeout;
  const arpTimeLeft = Math.max(0, (proxyStateOf(proxy).neighbours.get(to) ?? 0) - context.now());
  const failsOnArp = arpTimeLeft <= lastRetransmission && arpTimeLeft + arpTimeout <= timeout;
  return isTask && isReachable && failsOnArp
    ? { timeout: arpTimeLeft + arpTimeout, status: badGateway }
    : { timeout, status };
}

/** The cause to report if the backend does not answer. */
function problemOf(
  state: AgentState,
  proxy: Container,
  { to, isTask, isReachable }: ProxyBackend,
): Hop['problem'] {
  if (!isReachable) return 'other network';
  const isGoneOrStopping = isTask && endpointAt(state, proxy, to)?.disabled !== false;
  return isGoneOrStopping ? 'stale address' : 'no answer';
}

export function backendConnected({ network: { queries } }: AgentState, id: number): void {
  const query = queries?.pending.get(id);
  if (query?.upstream !== undefined && query.purpose !== 'check')
    queries?.pending.set(id, { ...query, upstream: { ...longWait } });
}

/** @param answer undefined if the request has timed out */
export function backendAnswered(
  context: AgentContext,
  state: AgentState,
  query: Query,
  answer: Answer | undefined,
): void {
  const { key = '', upstream, taskId, to, probe, purpose } = query;
  if (answer !== undefined && probe === undefined) {
    const time = randomDuration(neighbourTime, (bound) =>
      context.random(`neighbours/${context.host}`, bound),
    );
    state.containers.get(taskId)?.proxy?.neighbours.set(to, context.now() + time);
  }
  if (answer?.kind !== 'response' && probe === undefined) noteFailure(context, state, query);
  if (callsAgain(query, answer) && passToBackend(context, state, key, query)) return;
  if (answer?.kind === 'response') relayAnswer(context, state, key, answer);
  else if (purpose === 'authorize') failRequest(context, state, key);
  else failRequest(context, state, key, answer === undefined ? upstream?.status : badGateway);
}

function noteFailure(context: AgentContext, state: AgentState, { taskId, to }: Query): void {
  const container = state.containers.get(taskId);
  const time = container && forwardingOf(state, container)?.failTimeout;
  if (time === undefined || container?.proxy === undefined) return;
  container.proxy.failedUntil ??= new Map();
  container.proxy.failedUntil.set(to, context.now() + time);
}

function callsAgain({ purpose, probe }: Query, answer: Answer | undefined): boolean {
  if (purpose === 'authorize') return answer?.kind === 'response' && answer.status < 300;
  if (purpose !== 'attempt') return false;
  // Do not retry a probe that has timed out. It represents the clients of a busy site, whose connections to a
  // lost task hang for the whole timeout.
  return answer === undefined ? probe === undefined : answer.kind === 'refused';
}
