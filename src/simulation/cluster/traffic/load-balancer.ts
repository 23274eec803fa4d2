// An external load balancer in front of the swarm, like HAProxy or nginx: a machine with a list of backends,
// usually node ports. It knows nothing about services. It health-checks each backend periodically and
// distributes requests round robin over the healthy ones. Each attempt has a connect timeout and a response
// timeout. `retries` decides what happens to a failed request.

import { requestKey, sendAnswer, sendConnected } from '../../agent/network/serve.ts';
import { type ProbeMark, sharedAmong } from '../../model/networking/probe.ts';
import type { Answer, PortAnswer, PortConnected, PortRequest } from '../../model/networking/traffic.ts';
import { assert, unreachable } from '../../sim/assert.ts';
import type { Context } from '../../sim/context.ts';
import type { SwarmTypes } from '../types.ts';
import {
  applyCheckResult,
  avoidBackend,
  type Backends,
  backendsUp,
  createBackends,
  nextBackend,
  recordSuccess,
} from './backends.ts';
import { firstRetransmission, refuse } from './requests.ts';
import { type BackendFailure, decideRetry, type Retries, statusOf } from './retries.ts';

export interface LoadBalancerConfig {
  readonly role: 'load-balancer';
  readonly addr: string;
  /** The port that it listens on. */
  readonly port: number;
  readonly backends: readonly { readonly host: string; readonly port: number }[];
  /** Microseconds from one health check of a backend to the next. */
  readonly checkEvery: number;
  /** The response timeout after connecting, and the timeout of a whole health check, in microseconds. */
  readonly timeout: number;
  /** The connect timeout in microseconds. A loaded session may lack it, and `timeout` then applies. */
  readonly connectTimeout?: number;
  /** How many consecutive passed checks mark a backend up (`rise`), and how many failed ones mark it down (`fall`). */
  readonly rise: number;
  readonly fall: number;
  /** The retry policy. A loaded session may lack it, which means `none`. */
  readonly retries?: Retries;
}

/** The state of a load balancer, as plain data. */
export interface LoadBalancerMemory extends Backends {
  readonly role: 'load-balancer';
  /** Health checks and requests that await a backend's response, by ID. */
  readonly pending: Map<number, Pending>;
  /** The keys of accepted client requests, to detect retransmissions. */
  readonly taken: Set<string>;
  last: number;
}

interface Pending {
  readonly backend: number;
  /** The client request that was passed on. Undefined for a health check. */
  readonly passed: Passed | undefined;
  readonly probe?: ProbeMark | undefined;
  /** When it was last sent, by this host's clock. */
  sentAt: number;
  connected: boolean;
  /** The connect timeout, and then the response timeout. */
  timer: number;
  /** The TCP retransmission timer; undefined if the timeouts expire before the first retransmission. */
  again: number | undefined;
}

/** An accepted client request, with the backends that have failed it, in order. */
interface Passed {
  readonly request: PortRequest;
  readonly takenAt: number;
  readonly failed: readonly number[];
}

export type LoadBalancerTimer =
  | { readonly kind: 'balancer.check' }
  | { readonly kind: 'balancer.retry'; readonly backend: number; readonly passed: Passed }
  | { readonly kind: 'balancer.again'; readonly id: number }
  | { readonly kind: 'balancer.timeout'; readonly id: number };

type BalancerContext = Context<SwarmTypes>;

/** Starts with all backends up; checks may change that. */
export function bootLoadBalancer(
  context: BalancerContext,
  { backends }: LoadBalancerConfig,
): LoadBalancerMemory {
  context.later(0, { kind: 'balancer.check' });
  return {
    role: 'load-balancer',
    ...createBackends(backends.length),
    pending: new Map(),
    taken: new Set(),
    // IDs start at a random value, so that a late response from before a crash matches no new request.
    last: context.random(`requests/${context.host}`, 2 ** 30),
  };
}

export function handleLoadBalancer(
  context: BalancerContext,
  config: LoadBalancerConfig,
  memory: LoadBalancerMemory,
  body: LoadBalancerTimer | PortRequest | PortConnected | PortAnswer,
): void {
  switch (body.kind) {
    case 'balancer.check':
      context.later(config.checkEvery, { kind: 'balancer.check' });
      for (const backend of memory.backends.keys())
        sendToBackend(context, config, memory, backend, undefined);
      return;
    case 'balancer.retry':
      sendToBackend(context, config, memory, body.backend, body.passed);
      return;
    case 'balancer.again':
      retransmit(context, config, memory, body.id);
      return;
    case 'balancer.timeout':
      answered(context, config, memory, body.id, undefined);
      return;
    case 'request':
      accept(context, config, memory, body);
      return;
    case 'request.connected':
      connected(context, config, memory, body.id);
      return;
    case 'request.answered':
      answered(context, config, memory, body.id, body.answer);
      return;
    default:
      unreachable(body);
  }
}

function accept(
  context: BalancerContext,
  config: LoadBalancerConfig,
  memory: LoadBalancerMemory,
  request: PortRequest,
): void {
  if (request.port !== config.port || request.protocol !== 'tcp') {
    refuse(context, request);
    return;
  }
  if (request.confirm) sendConnected(context, { ...request, overlay: false });
  const key = requestKey(request);
  if (memory.taken.has(key)) return;
  memory.taken.add(key);
  dispatch(context, config, memory, { request, takenAt: context.now(), failed: [] }, undefined);
}

/**
 * Sends a request to the next eligible backend.
 * @param failure how the previous backend failed it
 */
function dispatch(
  context: BalancerContext,
  config: LoadBalancerConfig,
  memory: LoadBalancerMemory,
  passed: Passed,
  failure: BackendFailure | undefined,
): void {
  const next = nextBackend(memory, passed.failed, context.now(), passed.request.probe);
  if (typeof next === 'number') sendToBackend(context, config, memory, next, passed);
  else fail(context, config, memory, passed, next === 'avoided' ? undefined : failure);
}

function sendToBackend(
  context: BalancerContext,
  config: LoadBalancerConfig,
  memory: LoadBalancerMemory,
  backend: number,
  passed: Passed | undefined,
): void {
  memory.last += 1;
  const id = memory.last;
  const { timeout, connectTimeout = timeout } = config;
  const mayRetransmit = Math.max(timeout, connectTimeout) > firstRetransmission;
  const pending: Pending = {
    backend,
    passed,
    probe: passed && probeForBackend(memory, passed),
    sentAt: context.now(),
    connected: false,
    timer: context.later(passed === undefined ? timeout : connectTimeout, { kind: 'balancer.timeout', id }),
    again: mayRetransmit ? context.later(firstRetransmission, { kind: 'balancer.again', id }) : undefined,
  };
  memory.pending.set(id, pending);
  transmit(context, config, id, pending);
}

/** The probe mark for a request to a backend. A retry is a new connection, so it gets its machine's next turn. */
function probeForBackend(memory: LoadBalancerMemory, { request, failed }: Passed): ProbeMark | undefined {
  if (request.probe === undefined) return undefined;
  const { serial, turn } = sharedAmong(Math.max(1, backendsUp(memory).length), request.probe);
  return { serial, turn: turn + failed.length };
}

function transmit(
  context: BalancerContext,
  config: LoadBalancerConfig,
  id: number,
  { backend, passed, probe }: Pending,
): void {
  const { host, port } = config.backends[backend] ?? {};
  assert(host !== undefined && port !== undefined, 'the balancer knows its backends');
  context.send(host, {
    kind: 'request',
    id,
    route: [context.host],
    port,
    protocol: 'tcp',
    client: config.addr,
    confirm: passed !== undefined,
    ...(passed?.request.http && { http: passed.request.http }),
    ...(probe && { probe }),
  });
}

/** Retransmits a request, because it or its response may have been lost. */
function retransmit(
  context: BalancerContext,
  config: LoadBalancerConfig,
  memory: LoadBalancerMemory,
  id: number,
): void {
  const pending = memory.pending.get(id);
  assert(pending !== undefined, 'the timers of a request end with it');
  const now = context.now();
  pending.again = context.later(2 * (now - pending.sentAt), { kind: 'balancer.again', id });
  pending.sentAt = now;
  transmit(context, config, id, pending);
}

/** Replaces the connect timeout with the response timeout. */
function connected(
  context: BalancerContext,
  { timeout }: LoadBalancerConfig,
  { pending: all }: LoadBalancerMemory,
  id: number,
): void {
  const pending = all.get(id);
  if (pending === undefined || pending.connected) return;
  pending.connected = true;
  context.cancel(pending.timer);
  pending.timer = context.later(timeout, { kind: 'balancer.timeout', id });
}

/** Handles a backend's response, or a timeout. */
function answered(
  context: BalancerContext,
  config: LoadBalancerConfig,
  memory: LoadBalancerMemory,
  id: number,
  outcome: Answer | undefined,
): void {
  const pending = memory.pending.get(id);
  if (pending === undefined) return;
  memory.pending.delete(id);
  context.cancel(pending.timer);
  if (pending.again !== undefined) context.cancel(pending.again);
  const { backend, passed, sentAt } = pending;
  if (passed === undefined) {
    applyCheckResult(config, memory, backend, outcome?.kind === 'response' && outcome.status < 400);
  } else if (outcome?.kind === 'response') {
    const now = context.now();
    if (pending.probe === undefined) recordSuccess(memory, backend);
    // Excludes the balancer's own TCP handshake with the backend from the processing time.
    const handshake = Math.max(0, now - sentAt - outcome.took);
    const took = Math.max(0, now - passed.takenAt - handshake);
    const { kind, status, packet, by } = outcome;
    answer(context, memory, passed, { kind, status, took, packet, by });
  } else {
    const failure = outcome?.kind ?? (pending.connected ? 'silent' : 'unreachable');
    retry(context, config, memory, { ...passed, failed: [...passed.failed, backend] }, failure);
  }
}

/** Applies the retry policy after a backend has failed a request. */
function retry(
  context: BalancerContext,
  config: LoadBalancerConfig,
  memory: LoadBalancerMemory,
  passed: Passed,
  failure: BackendFailure,
): void {
  const backend = passed.failed.at(-1);
  assert(backend !== undefined, 'a backend has failed');
  const { timeout, connectTimeout = timeout, retries = 'none' } = config;
  const decision = decideRetry(retries, failure, passed.failed.length, connectTimeout);
  switch (decision.kind) {
    case 'again':
      context.later(decision.pause, { kind: 'balancer.retry', backend, passed });
      return;
    case 'next':
      if (passed.request.probe === undefined) avoidBackend(memory, backend, context.now());
      dispatch(context, config, memory, passed, failure);
      return;
    case 'give-up':
      fail(context, config, memory, passed, failure);
      return;
    default:
      unreachable(decision);
  }
}

/**
 * Responds with the balancer's own error status.
 * @param failure how the last backend failed the request; undefined if no backend was available
 */
function fail(
  context: BalancerContext,
  { retries = 'none' }: LoadBalancerConfig,
  memory: LoadBalancerMemory,
  passed: Passed,
  failure: BackendFailure | undefined,
): void {
  const by = { taskId: '', name: context.host, host: context.host, client: passed.request.client };
  const took = context.now() - passed.takenAt;
  answer(context, memory, passed, {
    kind: 'response',
    status: statusOf(retries, failure),
    took,
    packet: 0,
    by,
  });
}

function answer(
  context: BalancerContext,
  memory: LoadBalancerMemory,
  { request: { id, route, probe } }: Passed,
  reply: Answer,
): void {
  memory.taken.delete(requestKey({ id, route }));
  sendAnswer(context, { id, route, probe, overlay: false }, reply);
}
