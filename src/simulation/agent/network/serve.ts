// Request handling in containers: when they listen, how long a response takes, and what happens to requests
// when a container exits.

import { millisecond } from '../../model/duration.ts';
import type { ClosedPort } from '../../model/images/refusals.ts';
import { isLoopback } from '../../model/networking/ip.ts';
import { type Answer, defaultMtu, serverPing, vxlanOverhead } from '../../model/networking/traffic.ts';
import { taskName } from '../../model/task-name.ts';
import { assert } from '../../sim/assert.ts';
import type { Ratio } from '../../sim/fault.ts';
import { closedPortOf, runsSimulatedCommand } from '../commands/listening.ts';
import { type Container, isStandalone } from '../container.ts';
import type { AgentContext } from '../context.ts';
import { closedPortLines } from '../known-server.ts';
import { publishNewLines } from '../logs.ts';
import { writeLines } from '../program.ts';
import type { AgentState } from '../state.ts';
import { countRequest } from '../usage.ts';
import { handleHttp } from './http.ts';
import type { Serving } from './state.ts';

/** The response time if the image's script sets none. */
export const defaultServeTime = 2 * millisecond;
const ok = 200;
const internalServerError = 500;

/** The packet size of a typical response, in bytes. */
export const smallPacket = 300;

/** The size of a container's response, in bytes. */
export function responseSize({ behaviour }: Container): number {
  return Math.max(behaviour.serves?.bytes ?? 0, smallPacket);
}

/** A request that has arrived at this node for one of its containers. */
export type IncomingRequest = Omit<Serving, 'taskId' | 'timer' | 'acceptedAt' | 'askedAt'>;

/**
 * Delivers a request to a container. It is refused if the container is gone or does not listen.
 * @param confirm notify the sender when the connection is established
 * @param closedPort the request's port, if the container is known not to listen on it
 */
export function serve(
  context: AgentContext,
  state: AgentState,
  container: Container | undefined,
  arrival: IncomingRequest,
  confirm = false,
  closedPort?: number,
): void {
  const key = requestKey(arrival);
  // The network may duplicate a request, and clients retransmit. A repeat is a duplicate segment of the same
  // connection.
  if (!state.network.serving.has(key)) {
    const reason =
      container && refusalReason(context.now(), container, arrival.client, closedPort === undefined);
    if (container !== undefined && reason !== undefined) {
      const listensAfter = container.behaviour.serves?.after ?? 0;
      const closed = reason === 'port' ? closedPortOf(container, closedPort) : undefined;
      context.note({ kind: 'container.refused', container: container.key, reason, listensAfter, closed });
      // A probe only measures, and must not change the container.
      if (closed !== undefined && arrival.probe === undefined)
        logClosedPort(context, state, container, closed);
    }
    if (container === undefined || reason !== undefined) {
      noteDelivery(context, arrival, container, false);
      finish(context, state, arrival, { kind: 'refused' });
      return;
    }
    begin(context, state, container, arrival, key);
  }
  noteDelivery(context, arrival, container, true);
  if (confirm) sendConnected(context, arrival);
}

/** Says in the log of a well-known server why it refuses connections to a port, once for each port. */
export function logClosedPort(
  context: AgentContext,
  state: AgentState,
  container: Container,
  closed: ClosedPort,
): void {
  const lines = closedPortLines(container, closed);
  if (lines.length === 0) return;
  writeLines(context, container, lines);
  publishNewLines(context, state, container);
}

function noteDelivery(
  context: AgentContext,
  { id, route }: IncomingRequest,
  container: Container | undefined,
  isAccepted: boolean,
): void {
  context.note({ kind: 'request.path', id, route, step: 'delivered', container: container?.key, isAccepted });
}

/** Accepts the connection and starts processing the request. */
function begin(
  context: AgentContext,
  state: AgentState,
  container: Container,
  arrival: IncomingRequest,
  key: string,
): void {
  const { behaviour, key: taskId } = container;
  const isHung = hangs(context.now(), container);
  if (!isHung && arrival.probe === undefined) countRequest(context, state, container);
  const callsOthers = behaviour.needs !== undefined || behaviour.proxy !== undefined;
  const hasDependencies = callsOthers && !isHung && arrival.http?.path !== serverPing.path;
  const timer = isHung || hasDependencies ? undefined : startProcessingTimer(context, container, key);
  // Copied field by field: this runs for every request, and a spread is several times slower.
  const { id, route, overlay, client, mtu, http, probe } = arrival;
  const serving = { taskId, id, route, overlay, client, mtu, http, probe, timer, acceptedAt: context.now() };
  state.network.serving.set(key, hasDependencies ? { ...serving, askedAt: context.now() } : serving);
  if (hasDependencies) context.later(0, { kind: 'agent.network', what: 'asks', key });
}

/** Starts the processing timer of a request and returns its ID. */
function startProcessingTimer(context: AgentContext, { behaviour }: Container, key: string): number {
  return context.later(behaviour.serves?.time ?? defaultServeTime, {
    kind: 'agent.network',
    what: 'served',
    key,
  });
}

/** Starts processing a request whose dependency calls have all succeeded. */
export function startProcessing(context: AgentContext, state: AgentState, key: string): void {
  const serving = state.network.serving.get(key);
  const container = serving && state.containers.get(serving.taskId);
  if (serving === undefined || container === undefined) return;
  state.network.serving.set(key, { ...serving, timer: startProcessingTimer(context, container, key) });
}

export type RefusalReason = 'stopped' | 'no-server' | 'port' | 'loopback' | 'dependency' | 'starting';

/** Why a container refuses a connection; undefined if it accepts it. */
export function refusalReason(
  now: number,
  container: Container,
  client: string,
  isPortOpen: boolean,
): RefusalReason | undefined {
  const { phase, startedAt, behaviour, signalled, lacks, refusal } = container;
  // A program that obeys its stop signal accepts no new connections.
  if (phase !== 'running' || refusal !== undefined || (signalled && behaviour.stop?.kind !== 'ignore'))
    return 'stopped';
  if (!hasServer(container)) return 'no-server';
  if (!isPortOpen) return 'port';
  if (behaviour.serves?.loopback && !isLoopback(client)) return 'loopback';
  if (lacks !== undefined) return 'dependency';
  return now - startedAt < (behaviour.serves?.after ?? 0) ? 'starting' : undefined;
}

/** A simulated command opens no port, unless the image's profile says how it serves. */
function hasServer(container: Container): boolean {
  const { serves, needs } = container.behaviour;
  return serves !== undefined || needs !== undefined || !runsSimulatedCommand(container);
}

/** A hung program accepts connections and never responds. */
export function hangs(now: number, container: Container): boolean {
  if (container.health.hungAt !== undefined || container.paused !== undefined) return true;
  const { health } = container.behaviour;
  return health?.kind === 'passes' && health.until !== undefined && now - container.startedAt >= health.until;
}

/** Sends the response when the processing time has passed. */
export function finishServing(context: AgentContext, state: AgentState, key: string): void {
  assert(state.network.serving.has(key), 'a request is served once');
  respond(context, state, key, undefined);
}

/** Responds with an error, because a dependency call has failed. */
export function failRequest(
  context: AgentContext,
  state: AgentState,
  key: string,
  status = internalServerError,
): void {
  respond(context, state, key, status);
}

/** Ends a request to a proxy with the answer of its backend. */
export function relayAnswer(context: AgentContext, state: AgentState, key: string, answer: Answer): void {
  const serving = state.network.serving.get(key);
  if (serving === undefined) return;
  state.network.serving.delete(key);
  const took = context.now() - (serving.askedAt ?? 0);
  finish(context, state, serving, answer.kind === 'refused' ? answer : { ...answer, took });
}

function respond(
  context: AgentContext,
  state: AgentState,
  key: string,
  errorStatus: number | undefined,
): void {
  const serving = state.network.serving.get(key);
  if (serving === undefined) return;
  state.network.serving.delete(key);
  const container = state.containers.get(serving.taskId);
  assert(container?.phase === 'running', 'only a container that runs answers');
  const { fails, time = defaultServeTime } = container.behaviour.serves ?? {};
  const failed = errorStatus !== undefined || (fails !== undefined && failsByChance(context, serving, fails));
  const task = state.tasks.get(serving.taskId)?.task;
  const response = {
    kind: 'response',
    status: failed ? (errorStatus ?? internalServerError) : ok,
    took: serving.askedAt === undefined ? time : context.now() - serving.askedAt,
    packet: Math.min(responseSize(container), (serving.mtu ?? defaultMtu) - vxlanOverhead),
    by: {
      taskId: serving.taskId,
      name: task === undefined ? nameWithoutTask(container) : taskName(task),
      host: context.host,
      client: serving.client,
    },
  } as const;
  const { http } = serving;
  finish(
    context,
    state,
    serving,
    http === undefined || http.agent === ''
      ? response
      : handleHttp(context, state, container, http, response),
  );
}

function failsByChance(context: AgentContext, { probe }: Serving, { num, den }: Ratio): boolean {
  if (num === 0) return false;
  const name = `serve/${context.host}`;
  return (probe ? context.randomNow(`${name}/${probe.serial}`, den) : context.random(name, den)) < num;
}

function nameWithoutTask(container: Container): string {
  return isStandalone(container) ? container.config.name : container.taskId;
}

/** Closes the connections of requests whose container has exited. */
export function closeRequestsOfExited(context: AgentContext, state: AgentState): void {
  const { serving } = state.network;
  if (serving.size === 0) return;
  for (const [key, request] of serving) {
    if (state.containers.get(request.taskId)?.phase === 'running') continue;
    if (request.timer !== undefined) context.cancel(request.timer);
    serving.delete(key);
    const { acceptedAt = context.now() } = request;
    finish(context, state, request, { kind: 'closed', took: context.now() - acceptedAt });
  }
}

/** Ends a request to a local container and sends its outcome. */
function finish(context: AgentContext, state: AgentState, request: IncomingRequest, answer: Answer): void {
  endConnection(state, request);
  sendAnswer(context, request, answer);
}

/** Closes the connection of an answered request, unless it is a keep-alive connection. */
export function endConnection({ network }: AgentState, request: Pick<IncomingRequest, 'id' | 'route'>): void {
  const key = requestKey(request);
  if (network.connections.get(key)?.kept === false) network.connections.delete(key);
}

/** Sends an answer to the previous hop. */
export function sendAnswer(
  context: Pick<AgentContext, 'send'>,
  { id, route, overlay, probe }: Pick<IncomingRequest, 'id' | 'route' | 'overlay' | 'probe'>,
  answer: Answer,
): void {
  const kind = overlay ? 'overlay.answered' : 'request.answered';
  context.send(senderOf(route), { kind, id, route: route.slice(0, -1), answer, ...(probe && { probe }) });
}

/** Notifies the previous hop that a request's connection is established. */
export function sendConnected(
  context: Pick<AgentContext, 'send'>,
  { id, route, overlay, probe }: Pick<IncomingRequest, 'id' | 'route' | 'overlay' | 'probe'>,
): void {
  const kind = overlay ? 'overlay.connected' : 'request.connected';
  context.send(senderOf(route), { kind, id, route: route.slice(0, -1), ...(probe && { probe }) });
}

function senderOf(route: readonly string[]): string {
  const sender = route[route.length - 1];
  assert(sender !== undefined, 'a request has a sender');
  return sender;
}

/** Identifies a request by its client and ID. */
export function requestKey({ id, route }: Pick<IncomingRequest, 'id' | 'route'>): string {
  return `${route[0] ?? ''}/${id}`;
}
