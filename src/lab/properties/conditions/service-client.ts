// The client of the conditions `responds` and `success`: it sends requests to a service on each of its routes in turn.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { extended } from '../../../simulation/sim/extended.ts';
import { type Batch, type ClientState, RequestClient, type Route } from '../../observe/client.ts';
import {
  type Entrance,
  entranceOf,
  type RequestPath,
  type Routes,
  routesOf,
} from '../../observe/request-routes.ts';
import { ContainerTracker } from '../../observe/running.ts';

/** How a batch was spread over the swarm. */
export interface Spread extends Omit<Routes, 'routes'> {
  readonly containers: number;
}

export type Listener = (batch: Batch, spread: Spread) => void;

export interface Pace {
  /** Microseconds between two batches. */
  readonly interval: number;
  /** The most requests in a batch, each through another machine. */
  readonly width: number;
}

/** 2^32 divided by the golden ratio. Its multiples have no period. */
const goldenRatio = 0x9e3779b9;

/** What a client remembers, as plain data. */
export interface ServiceClientState {
  readonly client: ClientState;
  readonly shifter: ClientState;
  /** The last one that the managers knew. A service responds without managers. */
  entrance?: Entrance | undefined;
  spread: Spread;
  turn: number;
}

interface CurrentRoutes {
  readonly routes: Routes['routes'];
  readonly spread: Spread;
  /** It increases with every change of the swarm or of a container. */
  readonly version: number;
}

/** By path and pace. */
export type SavedClients = Map<string, ServiceClientState>;

const shared = new WeakMap<Swarm, Map<string, ServiceClient>>();
const restored = new WeakMap<Swarm, SavedClients>();

export function clientStates(swarm: Swarm): SavedClients {
  return new Map(Array.from(shared.get(swarm) ?? [], ([key, { state }]) => [key, state]));
}

/** In a copy of a world, the next listener of each of these clients continues where that was. */
export function restoreClients(swarm: Swarm, states: SavedClients): void {
  restored.set(swarm, states);
}

/**
 * Listeners with the same path and pace share the requests: two clients in step could each be given the same
 * container every time.
 * @returns a function that unsubscribes
 */
export function listenToRequests(
  swarm: Swarm,
  path: RequestPath,
  pace: Pace,
  listener: Listener,
): () => void {
  const clients = shared.get(swarm) ?? new Map<string, ServiceClient>();
  const key = [path.service, path.port, path.via, path.from, pace.interval, pace.width].join(' ');
  const client = clients.get(key) ?? new ServiceClient(swarm, path, pace, restored.get(swarm)?.get(key));
  restored.get(swarm)?.delete(key);
  shared.set(swarm, clients.set(key, client));
  client.listeners.add(listener);
  return () => {
    if (!client.listeners.delete(listener) || client.listeners.size > 0) return;
    client.close();
    clients.delete(key);
  };
}

class ServiceClient {
  readonly listeners = new Set<Listener>();
  readonly #swarm: Swarm;
  readonly #path: RequestPath;
  readonly #client: RequestClient;
  /** Sends the requests that only move a round robin on. */
  readonly #shifter: RequestClient;
  readonly state: ServiceClientState;
  #routes: CurrentRoutes | undefined;

  constructor(swarm: Swarm, path: RequestPath, { interval, width }: Pace, saved?: ServiceClientState) {
    this.#swarm = swarm;
    this.#path = path;
    const spread = { machines: 0, containers: 0 };
    this.state = saved ?? { client: { pending: [] }, shifter: { pending: [] }, spread, turn: 0 };
    this.#shifter = new RequestClient(swarm, () => {}, this.state.shifter);
    const onResult = (batch: Batch): void => {
      for (const listener of this.listeners) listener(batch, this.state.spread);
    };
    this.#client = new RequestClient(swarm, onResult, this.state.client);
    this.#client.poll(interval, () => this.#nextRoutes(width));
  }

  close(): void {
    this.#client.close();
    this.#shifter.close();
  }

  #nextRoutes(width: number): readonly Route[] {
    const { routes, spread } = this.#currentRoutes();
    this.state.spread = spread;
    // A load balancer takes its backends in turn. Beside another client with the same pace, this one would always
    // get the same backend, so it skips one at irregular intervals.
    if (routes.length > 0 && !spread.isIdeal && Math.imul(this.state.turn + 1, goldenRatio) >>> 30 === 0)
      this.#shifter.send(routes);
    const length = routes.length === 0 ? 0 : Math.min(width, Math.max(routes.length, spread.machines));
    const chosen: Route[] = [];
    for (let i = 0; i < length; i++) {
      const route = routes[this.state.turn++ % routes.length];
      if (route !== undefined) chosen.push(route);
    }
    return chosen;
  }

  #currentRoutes(): CurrentRoutes {
    const swarm = this.#swarm;
    const tracker = ContainerTracker.of(swarm);
    const version = swarm.changes + tracker.version;
    if (this.#routes?.version === version) return this.#routes;
    if (swarm.state() !== undefined || this.state.entrance?.port === undefined)
      this.state.entrance = entranceOf(this.#path, swarm);
    const { routes, ...spread } = routesOf(this.#path, this.state.entrance, swarm);
    const containers = tracker.list(this.state.entrance?.service ?? '').length;
    this.#routes = { routes, spread: extended(spread, { containers }), version };
    return this.#routes;
  }
}
