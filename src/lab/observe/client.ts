// The client with which conditions and the stack check send requests. It only injects inputs and watches
// events, so it works no matter who steps the world.

import { clientName } from '../../simulation/cluster/shape.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { RequestOutcome, RequestsCommand, Target } from '../../simulation/cluster/traffic/requests.ts';
import { second } from '../../simulation/model/duration.ts';
import type { ProbeMark } from '../../simulation/model/networking/probe.ts';
import type { Hop, HttpRequest } from '../../simulation/model/networking/traffic.ts';
import type { PortConfig } from '../../simulation/model/spec.ts';
import { hasLostEntry } from './default-balancer.ts';
import type { RecordedRequest } from './outages/recorder.ts';
import { ContainerTracker, isBackgroundTraffic } from './running.ts';

const requestTimeout = second;

export interface Route {
  /** The machine that sends the request. */
  readonly from: string;
  readonly target: Target;
  readonly probe?: ProbeMark;
  /** Set if the default load balancer has chosen the target, because its port took connections. */
  readonly wasOpen?: true | undefined;
}

/** A request from outside the swarm to a published port of a machine. */
export function publishedRoute(
  host: string,
  { publishedPort: port, protocol }: PortConfig,
  http?: HttpRequest,
): Route {
  return { from: clientName, target: { kind: 'port', host, port, protocol, ...(http && { http }) } };
}

export function isFailedRequest(ending: RequestOutcome): boolean {
  return ending.kind !== 'response' || ending.status >= 400;
}

export interface RequestFailure {
  /** Undefined if there was nowhere to send the request. */
  readonly target: Target | undefined;
  readonly ending: RequestOutcome;
  /** How long the request took, in microseconds. */
  readonly time: number;
  /** The hop at which the request failed. Absent if it got no further than its target. */
  readonly hop?: Hop;
}

/** Requests that were sent at the same moment. */
export interface Batch {
  /** Virtual time, microseconds. */
  readonly sentAt: number;
  /** The number of faults that had been applied by then. */
  readonly struck: number;
  /** Undefined if all requests succeeded. */
  failure: RequestFailure | undefined;
  /** Set once a request has succeeded. */
  hasSuccess?: true;
  /** The virtual time before which the batch is not reported. */
  readonly heldUntil: number;
  /** The requests in flight by stream ID, each with its last hop. */
  readonly open: Map<number, Route & { readonly hop?: Hop }>;
}

export function recordedRequest({ sentAt, failure }: Batch): RecordedRequest {
  return { sentAt, failedAfter: failure?.time };
}

/** The state of a `RequestClient`, as plain data. */
export interface ClientState {
  /** The batches that are not reported yet, oldest first. */
  readonly pending: Batch[];
  /** The alarm for the client's next poll. Clients that poll at the same time share one alarm. */
  alarm?: Alarm | undefined;
  /** Clients that share an alarm are woken lowest rank first, so that a copy of the world keeps their order. */
  rank?: number;
}

interface Alarm {
  readonly stream: number;
  /** Virtual time, microseconds. */
  readonly at: number;
}

/** The open clients of a swarm. `byRequest` finds the client of a stream ID, so that only that client is notified. */
interface OpenClients {
  readonly all: Set<RequestClient>;
  readonly byRequest: Map<number, RequestClient>;
}

const clients = new WeakMap<Swarm, OpenClients>();

export class RequestClient {
  readonly #swarm: Swarm;
  readonly #onResult: (batch: Batch) => void;
  readonly state: ClientState;
  readonly #open: OpenClients;
  /** Called when its alarm is due. */
  onAlarm: (() => void) | undefined;
  /** Called after a fault, and after a change of any container. */
  onChange: (() => void) | undefined;

  /**
   * @param onResult called when a batch has ended, in the order of sending. It must not read the swarm.
   * @param state in a copy of a world, the state of the original's client
   */
  constructor(swarm: Swarm, onResult: (batch: Batch) => void, state: ClientState = { pending: [] }) {
    this.state = state;
    this.#swarm = swarm;
    this.#onResult = onResult;
    if (!swarm.world.hostNames().includes(clientName)) swarm.addClient(clientName);
    this.#open = RequestClient.#openIn(swarm);
    this.#open.all.add(this);
    state.rank ??= swarm.world.journal.length;
    for (const { open } of state.pending)
      for (const stream of open.keys()) this.#open.byRequest.set(stream, this);
  }

  /** The open clients of a swarm share one watcher, because a watcher stays for the life of its world. */
  static #openIn(swarm: Swarm): OpenClients {
    const known = clients.get(swarm);
    if (known !== undefined) return known;
    const open: OpenClients = { all: new Set(), byRequest: new Map() };
    const { all, byRequest } = open;
    clients.set(swarm, open);
    const tracker = ContainerTracker.of(swarm);
    let seenVersion = -1;
    swarm.watch({
      noteKinds: ['request.hop', 'request.ended'],
      note: (_host, note) => {
        if (note.kind !== 'request.hop' && note.kind !== 'request.ended') return;
        const client = byRequest.get(note.stream);
        if (client === undefined || !all.has(client)) byRequest.delete(note.stream);
        else if (note.kind === 'request.hop') client.#advance(note.stream, note.hop);
        else client.#end(note.stream, note.ending, note.time);
      },
      handled: ({ kind, body }) => {
        if (kind === 'fault') {
          for (const client of all) client.#afterFault();
          if (body.kind === 'restart' && body.host === clientName) RequestClient.#wake([...all]);
        } else if (kind === 'timer' && body.kind === 'requests.next' && body.stream < 0)
          RequestClient.#wake([...all].filter(({ state }) => state.alarm?.stream === body.stream));
        if (all.size === 0 || isBackgroundTraffic(body)) return;
        const version = swarm.world.struck + tracker.versionWithStops;
        if (version !== seenVersion) for (const client of all) client.onChange?.();
        seenVersion = version;
      },
    });
    return open;
  }

  static #wake(due: RequestClient[]): void {
    due.sort((one, other) => (one.state.rank ?? 0) - (other.state.rank ?? 0));
    for (const { state } of due) state.alarm = undefined;
    for (const client of due) client.onAlarm?.();
  }

  close(): void {
    this.#open.all.delete(this);
  }

  /** Sends one request on each route. A batch without a route fails. */
  send(routes: readonly Route[]): Batch {
    const open: Batch['open'] = new Map();
    for (const route of routes) open.set(this.#start(route), route);
    if (open.size > 0) return this.#addBatch(open, undefined);
    return this.#addBatch(open, { target: undefined, ending: { kind: 'unknown' }, time: 0 });
  }

  /** Queues a batch with a known result without sending any request. A timeout is reported at a later poll. */
  repeat(failure: RequestFailure | undefined): void {
    this.#addBatch(new Map(), failure, failure?.ending.kind === 'silent' ? requestTimeout : 0);
  }

  /** Replaces the client's alarm. @param at virtual time; exact only if the external machine's clock is not skewed */
  setAlarm(at: number): void {
    for (const { state } of this.#open.all) {
      if (state.alarm?.at !== at) continue;
      this.state.alarm = state.alarm;
      return;
    }
    const stream = this.#nextStream;
    this.#inject(clientName, { kind: 'requests.alarm', stream, after: at - this.#swarm.world.now });
    this.state.alarm = { stream, at };
  }

  /** An unused stream ID. It is negative, because `Swarm` assigns the positive IDs. */
  get #nextStream(): number {
    return -this.#swarm.world.journal.length;
  }

  /** @returns the ID of the stream */
  #start({ from, target, probe }: Route): number {
    const stream = this.#nextStream;
    const once = { every: second, timeout: requestTimeout, count: 1 };
    this.#inject(from, { kind: 'requests.start', stream, target, ...once, ...(probe && { probe }) });
    return stream;
  }

  #inject(host: string, body: RequestsCommand): void {
    this.#swarm.world.inject({ kind: 'command', host, body });
  }

  #addBatch(open: Batch['open'], failure: RequestFailure | undefined, delay = 0): Batch {
    const { now: sentAt, struck } = this.#swarm.world;
    const batch = { sentAt, struck, failure, heldUntil: sentAt + delay, open };
    this.state.pending.push(batch);
    for (const stream of open.keys()) this.#open.byRequest.set(stream, this);
    this.#report();
    return batch;
  }

  #advance(stream: number, hop: Hop): void {
    for (const { open } of this.state.pending) {
      const route = open.get(stream);
      if (route !== undefined) open.set(stream, { ...route, hop });
    }
  }

  #end(stream: number, ending: RequestOutcome, time: number): void {
    const batch = this.state.pending.find(({ open }) => open.has(stream));
    if (batch === undefined) return;
    const route = batch.open.get(stream);
    const { target, hop } = route ?? {};
    batch.open.delete(stream);
    this.#open.byRequest.delete(stream);
    if (!isFailedRequest(ending)) batch.hasSuccess = true;
    else if (!(route && hasLostEntry(this.#swarm, route)))
      batch.failure ??= { target, ending, time, ...(hop && { hop }) };
    else if (batch.open.size === 0 && batch.failure === undefined && !batch.hasSuccess)
      this.state.pending.splice(this.state.pending.indexOf(batch), 1);
    this.#report();
  }

  /** Fails the requests whose sender is down or frozen, because such a machine would never end them. */
  #afterFault(): void {
    const { world } = this.#swarm;
    for (const [stream, { from }] of this.state.pending.flatMap(({ open }) => [...open]))
      if (!world.isUp(from) || world.isPaused(from)) this.#end(stream, { kind: 'closed' }, 0);
  }

  #report(): void {
    const { pending } = this.state;
    for (let first = pending[0]; first?.open.size === 0; first = pending[0]) {
      if (first.heldUntil > this.#swarm.world.now) return;
      pending.shift();
      this.#onResult(first);
    }
  }
}
