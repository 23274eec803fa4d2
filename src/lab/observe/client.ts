// The client with which conditions and the stack check send requests. It only injects inputs and watches
// events, so it works no matter who steps the world.

import { clientName } from '../../simulation/cluster/shape.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { RequestOutcome, RequestsCommand, Target } from '../../simulation/cluster/traffic/requests.ts';
import { second } from '../../simulation/model/duration.ts';
import type { Hop, HttpRequest } from '../../simulation/model/networking/traffic.ts';
import type { PortConfig } from '../../simulation/model/spec.ts';

const requestTimeout = second;

export interface Route {
  /** The machine that sends the request. */
  readonly from: string;
  readonly target: Target;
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
  /** How long it took, microseconds. */
  readonly time: number;
  /** Where it broke. Absent if it came no further than its target. */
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
  /** The streams of the requests in flight, each with its last hop. */
  readonly open: Map<number, Route & { readonly hop?: Hop }>;
}

/** What a client remembers, as plain data. */
export interface ClientState {
  /** Oldest first. */
  readonly pending: Batch[];
  /** The stream whose next request is the time to poll. */
  timer?: number;
}

/** The open clients of a swarm. A note or a timer wakes only the one that has its stream. */
interface OpenClients {
  readonly all: Set<RequestClient>;
  readonly byRequest: Map<number, RequestClient>;
  readonly byTimer: Map<number, RequestClient>;
}

const clients = new WeakMap<Swarm, OpenClients>();

/** Where a client without a route sends the request that sets its timer. */
function nowhere(): Route {
  return { from: clientName, target: { kind: 'port', host: clientName, port: 0, protocol: 'tcp' } };
}

export class RequestClient {
  readonly #swarm: Swarm;
  readonly #onResult: (batch: Batch) => void;
  readonly state: ClientState;
  readonly #open: OpenClients;
  #onTime: (() => void) | undefined;

  /**
   * @param onResult called when a batch has ended, in the order of sending. It may not read the swarm.
   * @param state that of a client in the world of which this one is a copy
   */
  constructor(swarm: Swarm, onResult: (batch: Batch) => void, state: ClientState = { pending: [] }) {
    this.state = state;
    this.#swarm = swarm;
    this.#onResult = onResult;
    if (!swarm.world.hostNames().includes(clientName)) swarm.addClient(clientName);
    this.#open = RequestClient.#openIn(swarm);
    this.#open.all.add(this);
    for (const { open } of state.pending)
      for (const stream of open.keys()) this.#open.byRequest.set(stream, this);
    if (state.timer !== undefined) this.#open.byTimer.set(state.timer, this);
  }

  /** The open clients of a swarm share one watcher, because a watcher stays for the life of its world. */
  static #openIn(swarm: Swarm): OpenClients {
    const known = clients.get(swarm);
    if (known !== undefined) return known;
    const open: OpenClients = { all: new Set(), byRequest: new Map(), byTimer: new Map() };
    const { all, byRequest, byTimer } = open;
    clients.set(swarm, open);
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
        if (kind === 'fault')
          for (const client of all) client.#afterFault(body.kind === 'restart' && body.host);
        else if (kind === 'timer' && body.kind === 'requests.next') {
          const client = byTimer.get(body.stream);
          byTimer.delete(body.stream);
          if (client !== undefined && all.has(client) && client.state.timer === body.stream)
            client.#onTime?.();
        }
      },
    });
    return open;
  }

  close(): void {
    this.#open.all.delete(this);
  }

  /** Sends one request on each route. A batch without a route fails. */
  send(routes: readonly Route[]): void {
    const open: Batch['open'] = new Map();
    for (const route of routes) open.set(this.#start(route, 1, second), route);
    this.#addBatch(open);
  }

  /**
   * Sends a batch from the external machine now, and then every `interval` microseconds. Its clock is the
   * timer of a stream that is stopped after its first request: a journal has no other way to set one.
   */
  poll(interval: number, nextRoutes: () => readonly Route[]): void {
    this.#onTime = () => this.#sendPolled(interval, nextRoutes());
    // A copy has its timer already.
    if (this.state.timer === undefined) this.#onTime();
  }

  #sendPolled(interval: number, routes: readonly Route[]): void {
    const first = routes[0]?.from === clientName ? routes[0] : undefined;
    const more = routes.slice(first === undefined ? 0 : 1);
    const stream = this.#start(first ?? nowhere(), 2, interval);
    this.#inject(clientName, { kind: 'requests.stop', stream });
    this.state.timer = stream;
    this.#open.byTimer.set(stream, this);
    const open: Batch['open'] = new Map();
    if (first !== undefined) open.set(stream, first);
    for (const route of more) open.set(this.#start(route, 1, interval), route);
    this.#addBatch(open);
  }

  /** @returns the ID of the stream. It is negative, because `Swarm` assigns the positive ones. */
  #start({ from, target }: Route, count: number, every: number): number {
    const stream = -this.#swarm.world.journal.length;
    this.#inject(from, { kind: 'requests.start', stream, target, every, timeout: requestTimeout, count });
    return stream;
  }

  #inject(host: string, body: RequestsCommand): void {
    this.#swarm.world.inject({ kind: 'command', host, body });
  }

  #addBatch(open: Batch['open']): void {
    const { now: sentAt, struck } = this.#swarm.world;
    const failure: RequestFailure | undefined =
      open.size === 0 ? { target: undefined, ending: { kind: 'unknown' }, time: 0 } : undefined;
    this.state.pending.push({ sentAt, struck, failure, open });
    for (const stream of open.keys()) this.#open.byRequest.set(stream, this);
    this.#report();
  }

  #advance(stream: number, hop: Hop): void {
    for (const { open } of this.state.pending) {
      const route = open.get(stream);
      if (route !== undefined) open.set(stream, { from: route.from, target: route.target, hop });
    }
  }

  #end(stream: number, ending: RequestOutcome, time: number): void {
    const batch = this.state.pending.find(({ open }) => open.has(stream));
    if (batch === undefined) return;
    const { target, hop } = batch.open.get(stream) ?? {};
    if (isFailedRequest(ending)) batch.failure ??= { target, ending, time, ...(hop && { hop }) };
    batch.open.delete(stream);
    this.#open.byRequest.delete(stream);
    this.#report();
  }

  /** A machine that goes down loses its requests and timers, and one that is frozen does not end them. */
  #afterFault(restarted: string | false): void {
    const { world } = this.#swarm;
    for (const [stream, { from }] of this.state.pending.flatMap(({ open }) => [...open]))
      if (!world.isUp(from) || world.isPaused(from)) this.#end(stream, { kind: 'closed' }, 0);
    if (restarted === clientName) this.#onTime?.();
  }

  #report(): void {
    const { pending } = this.state;
    for (let first = pending[0]; first?.open.size === 0; first = pending[0]) {
      pending.shift();
      this.#onResult(first);
    }
  }
}
