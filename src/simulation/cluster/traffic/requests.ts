// Simulated clients of services. A client sends one request or a stream of them from a machine and waits for
// each response. Lost packets are retransmitted as in TCP, until the request times out. Client state is plain
// data in the machine's volatile state, and each outcome is reported to watchers as a note.

import { sendAnswer } from '../../agent/network/serve.ts';
import { second } from '../../model/duration.ts';
import type { ProbeMark } from '../../model/networking/probe.ts';
import type {
  Answer,
  HttpRequest,
  PortAnswer,
  PortRequest,
  Protocol,
} from '../../model/networking/traffic.ts';
import { assert, unreachable } from '../../sim/assert.ts';
import type { Context } from '../../sim/context.ts';
import type { SwarmTypes } from '../types.ts';

/** The destination of requests. */
export type Target =
  /** A port of a machine, from this machine. */
  | {
      readonly kind: 'port';
      readonly host: string;
      readonly port: number;
      readonly protocol: Protocol;
      readonly http?: HttpRequest;
    }
  /** A name or address in the networks of a container here. */
  | {
      readonly kind: 'container';
      readonly taskId: string;
      readonly to: string;
      readonly port: number;
      readonly http?: HttpRequest;
    };

/** A stream of requests. */
export interface Stream {
  readonly target: Target;
  /** Microseconds from one request to the next. */
  readonly every: number;
  /** How long each request may take, microseconds. */
  readonly timeout: number;
  /** One connection carries all requests, one after another, until it fails. */
  readonly keepAlive: boolean;
  /** The ID of the request that opened the connection; undefined while there is none. */
  connection: number | undefined;
  /** How many requests are still to be sent. */
  left: number;
  readonly probe?: ProbeMark | undefined;
}

/** Plain data. */
export interface Requests {
  /** By the ID that the sender of `requests.start` chose. */
  readonly streams: Map<number, Stream>;
  /** Requests in flight, by ID. */
  readonly pending: Map<number, Pending>;
  last: number;
}

interface Pending {
  readonly stream: number;
  readonly numbers: Numbers;
  /** The destination, with its name resolved. */
  readonly target: Target;
  /** When it was first sent, by this host's clock. */
  readonly sentAt: number;
  /** When it was sent last. */
  lastSentAt: number;
  /** How long it may take, microseconds. */
  readonly timeout: number;
  readonly timer: number;
  /** The retransmission timer; undefined for UDP, or if the request times out first. */
  again: number | undefined;
}

/** TCP retransmits its first packet after one second, and doubles the delay each time (R-N13). */
export const firstRetransmission = second;

/** The outcome of a request for its client. `silent`: it timed out. `unknown`: the name did not resolve. */
export type RequestOutcome = Answer | { readonly kind: 'silent' } | { readonly kind: 'unknown' };

export type RequestsTimer =
  | { readonly kind: 'requests.next'; readonly stream: number }
  | { readonly kind: 'requests.again'; readonly id: number }
  | { readonly kind: 'requests.timeout'; readonly id: number };

export type RequestsCommand =
  | {
      readonly kind: 'requests.start';
      readonly stream: number;
      readonly target: Target;
      readonly every: number;
      readonly timeout: number;
      readonly keepAlive?: boolean;
      readonly count: number;
      readonly probe?: ProbeMark;
    }
  /** Sets a `requests.next` timer for a stream that does not exist. Observers use it as their clock. */
  | { readonly kind: 'requests.alarm'; readonly stream: number; readonly after: number }
  | { readonly kind: 'requests.stop'; readonly stream: number };

/** Reports the start and the outcome of every request to watchers. */
export type RequestsNote =
  | { readonly kind: 'request.sent'; readonly stream: number; readonly id: number }
  | {
      readonly kind: 'request.ended';
      readonly stream: number;
      readonly id: number;
      readonly ending: RequestOutcome;
      /** Microseconds it took. */
      readonly time: number;
    };

/** The ID of a request and, on a keep-alive connection, of the request that opened it. */
type Numbers = Pick<PortRequest, 'id' | 'connection' | 'probe'>;

/** What the clients of a machine need. On a machine without containers `sendFrom` always fails. */
export interface RequestsContext
  extends Pick<Context<SwarmTypes>, 'host' | 'now' | 'send' | 'later' | 'cancel' | 'random' | 'note'> {
  /** This machine's IP address. */
  readonly addr: string;
  /**
   * Sends a request from a local container.
   * @returns the address that it was sent to; undefined if the name does not resolve or the container is not
   *   running
   */
  sendFrom(sent: Numbers, target: Extract<Target, { readonly kind: 'container' }>): string | undefined;
}

/** Everything that the clients of a machine handle. */
export type RequestsEvent = RequestsCommand | RequestsTimer | PortAnswer;

export function requestsContext(
  context: Context<SwarmTypes>,
  addr: string,
  sendFrom: RequestsContext['sendFrom'],
): RequestsContext {
  return {
    host: context.host,
    addr,
    now: () => context.now(),
    send: (to, body) => context.send(to, body),
    later: (delay, body) => context.later(delay, body),
    cancel: (timer) => context.cancel(timer),
    random: (stream, bound) => context.random(stream, bound),
    note: (note) => context.note(note),
    sendFrom,
  };
}

/** Handles an event of the clients of a machine, whose state is in `memory`. */
export function handleRequests(
  context: RequestsContext,
  memory: { requests: Requests | undefined },
  event: RequestsEvent,
): void {
  memory.requests ??= {
    streams: new Map(),
    pending: new Map(),
    // IDs start at a random value, so that a late response from before a crash matches no new request.
    last: context.random(`requests/${context.host}`, 2 ** 30),
  };
  const { requests } = memory;
  switch (event.kind) {
    case 'requests.start': {
      const { stream, target, every, timeout, keepAlive = false, count, probe } = event;
      assert(every > 0 && count > 0, 'a request stream has a positive interval and count');
      requests.streams.set(stream, {
        target,
        every,
        timeout,
        keepAlive,
        connection: undefined,
        left: count,
        probe,
      });
      sendNext(context, requests, stream);
      return;
    }
    case 'requests.alarm':
      context.later(event.after, { kind: 'requests.next', stream: event.stream });
      return;
    case 'requests.stop':
      requests.streams.delete(event.stream);
      return;
    case 'requests.next':
      sendNext(context, requests, event.stream);
      return;
    case 'requests.again':
      retransmit(context, requests, event.id);
      return;
    case 'requests.timeout':
      end(context, requests, event.id, { kind: 'silent' }, 0);
      return;
    case 'request.answered':
      answered(context, requests, event);
      return;
    default:
      unreachable(event);
  }
}

/** Refuses a request, because nothing listens on the port. */
export function refuse(context: Pick<Context<SwarmTypes>, 'send'>, request: PortRequest): void {
  sendAnswer(context, { ...request, overlay: false }, { kind: 'refused' });
}

function sendNext(context: RequestsContext, requests: Requests, number: number): void {
  const stream = requests.streams.get(number);
  if (stream === undefined) return;
  stream.left -= 1;
  if (stream.left > 0) context.later(stream.every, { kind: 'requests.next', stream: number });
  else requests.streams.delete(number);

  requests.last += 1;
  const id = requests.last;
  context.note({ kind: 'request.sent', stream: number, id });
  const { timeout } = stream;
  const { http } = stream.target;
  const target =
    http === undefined
      ? stream.target
      : { ...stream.target, http: { ...http, trace: { stream: number, id } } };
  const now = context.now();
  if (stream.keepAlive) stream.connection ??= id;
  const { connection, probe } = stream;
  const numbers = { id, connection, probe };
  const address = transmit(context, numbers, target);
  if (address === undefined) {
    context.note({ kind: 'request.ended', stream: number, id, ending: { kind: 'unknown' }, time: 0 });
    return;
  }
  const retransmits =
    timeout > firstRetransmission && (target.kind === 'container' || target.protocol !== 'udp');
  requests.pending.set(id, {
    stream: number,
    numbers,
    target: target.kind === 'container' ? { ...target, to: address } : target,
    sentAt: now,
    lastSentAt: now,
    timeout,
    timer: context.later(timeout, { kind: 'requests.timeout', id }),
    again: retransmits ? context.later(firstRetransmission, { kind: 'requests.again', id }) : undefined,
  });
}

/**
 * Sends a request once.
 * @returns the address that it was sent to; undefined if it could not be sent
 */
function transmit(context: RequestsContext, numbers: Numbers, target: Target): string | undefined {
  if (target.kind === 'container') return context.sendFrom(numbers, target);
  const { host, port, protocol, http } = target;
  const { id, connection, probe } = numbers;
  context.send(host, {
    kind: 'request',
    id,
    connection,
    route: [context.host],
    port,
    protocol,
    client: context.addr,
    ...(http && { http }),
    ...(probe && { probe }),
  });
  return host;
}

/** Retransmits a request, because it or its response may have been lost. */
function retransmit(context: RequestsContext, requests: Requests, id: number): void {
  const pending = requests.pending.get(id);
  assert(pending !== undefined, 'the timers of a request end with it');
  const now = context.now();
  const wait = 2 * (now - pending.lastSentAt);
  pending.lastSentAt = now;
  const retransmits = now + wait < pending.sentAt + pending.timeout;
  pending.again = retransmits ? context.later(wait, { kind: 'requests.again', id }) : undefined;
  transmit(context, pending.numbers, pending.target);
}

function answered(context: RequestsContext, requests: Requests, { id, answer }: PortAnswer): void {
  const pending = requests.pending.get(id);
  // A late or duplicate response.
  if (pending === undefined) return;
  const elapsed = context.now() - pending.sentAt;
  const handshake = handshakeTime(context, pending, answer);
  // With the handshake added, the response may come too late. The timeout then ends the request.
  if (elapsed + handshake <= pending.timeout) end(context, requests, id, answer, handshake);
}

/**
 * The time to add for the TCP handshake. The simulation sends one round trip; a handshake takes another,
 * unless the connection is already open or is refused.
 */
function handshakeTime(
  { now }: RequestsContext,
  { target, numbers, lastSentAt }: Pending,
  answer: Answer,
): number {
  if (numbers.connection !== undefined && numbers.connection !== numbers.id) return 0;
  if (answer.kind === 'refused' || (target.kind === 'port' && target.protocol === 'udp')) return 0;
  return Math.max(0, now() - lastSentAt - (answer.took ?? 0));
}

function end(
  context: RequestsContext,
  requests: Requests,
  id: number,
  ending: RequestOutcome,
  handshake: number,
): void {
  const pending = requests.pending.get(id);
  assert(pending !== undefined, 'a request ends once');
  requests.pending.delete(id);
  context.cancel(pending.timer);
  if (pending.again !== undefined) context.cancel(pending.again);
  const stream = requests.streams.get(pending.stream);
  // The next request opens another connection.
  if (ending.kind !== 'response' && stream?.connection === pending.numbers.connection) {
    if (stream !== undefined) stream.connection = undefined;
  }
  const time = context.now() - pending.sentAt + handshake;
  context.note({ kind: 'request.ended', stream: pending.stream, id, ending, time });
}
