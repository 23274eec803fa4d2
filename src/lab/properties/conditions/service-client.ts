// The client of the conditions `responds` and `success`: it sends requests to a service on each of its routes in turn.
// While a request would end as a recent one did, it repeats that result and sends nothing.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { second } from '../../../simulation/model/duration.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import { sharedAmong } from '../../../simulation/model/networking/probe.ts';
import { extended } from '../../../simulation/sim/extended.ts';
import { type Batch, type ClientState, RequestClient, type Route } from '../../observe/client.ts';
import { type Forecast, forecastOf } from '../../observe/request-forecast.ts';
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
  /**
   * Which requests have to be real. A repeated result is reported at a poll, not when its request would end.
   * - `all`, where a single failure matters: a request that is in flight at a change may fail against its forecast.
   * - `changes`: each that ends otherwise than the one before, or times out. A monitor needs the moment of its end.
   * - `examples`: one for each forecast.
   */
  readonly sends: 'all' | 'changes' | 'examples';
}

/** For how long the result of one request is repeated at most. */
const repeatTime = 15 * second;

/** What a client remembers, as plain data. */
interface ServiceClientState {
  readonly client: ClientState;
  /** The last one that the managers knew. A service responds without managers. */
  entrance?: Entrance | undefined;
  spread: Spread;
  turn: number;
  /** The requests whose results may be repeated. */
  examples: Example[];
}

interface Example {
  readonly batch: Batch;
  readonly forecast: Forecast;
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
const forecasters = new WeakMap<Swarm, typeof forecastOf>();
const repeatListeners = new WeakMap<Swarm, (hasFailed: boolean) => void>();

/** Replaces `forecastOf` for the clients of a swarm. */
export function setForecaster(swarm: Swarm, forecaster: typeof forecastOf): void {
  forecasters.set(swarm, forecaster);
}

/** From now on no result is repeated. That adds events, and changes nothing else in the swarm. */
export function sendEveryRequest(swarm: Swarm): void {
  setForecaster(swarm, () => undefined);
}

/** For the one observer of a swarm that counts all requests: those that are not sent leave no note. */
export function onRepeatedResult(swarm: Swarm, listener: (hasFailed: boolean) => void): void {
  repeatListeners.set(swarm, listener);
}

export function clientStates(swarm: Swarm): SavedClients {
  return new Map(Array.from(shared.get(swarm) ?? [], ([key, { state }]) => [key, state]));
}

/** In a copy of a world, the next listener of each of these clients continues where that was. */
export function restoreClients(swarm: Swarm, states: SavedClients): void {
  restored.set(swarm, states);
}

/**
 * Listeners with the same path and pace share the requests.
 * @returns a function that unsubscribes
 */
export function listenToRequests(
  swarm: Swarm,
  path: RequestPath,
  pace: Pace,
  listener: Listener,
): () => void {
  const clients = shared.get(swarm) ?? new Map<string, ServiceClient>();
  const key = [path.service, path.port, path.via, path.from, pace.interval, pace.width, pace.sends].join(' ');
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

function isBorneOut({ batch, forecast }: Example): boolean {
  return batch.open.size === 0 && (batch.failure === undefined) === (forecast.kind === 'served');
}

class ServiceClient {
  readonly listeners = new Set<Listener>();
  readonly #swarm: Swarm;
  readonly #path: RequestPath;
  readonly #client: RequestClient;
  readonly state: ServiceClientState;
  #routes: CurrentRoutes | undefined;

  constructor(swarm: Swarm, path: RequestPath, pace: Pace, saved?: ServiceClientState) {
    this.#swarm = swarm;
    this.#path = path;
    const spread = { machines: 0, containers: 0 };
    // One command after another tries other paths.
    const turn = Math.floor(swarm.world.now / pace.interval);
    this.state = saved ?? { client: { pending: [] }, spread, turn, examples: [] };
    const onResult = (batch: Batch): void => {
      for (const listener of this.listeners) listener(batch, this.state.spread);
    };
    this.#client = new RequestClient(swarm, onResult, this.state.client);
    this.#client.poll(pace.interval, () => this.#poll(pace));
  }

  close(): void {
    this.#client.close();
  }

  #poll({ width, sends }: Pace): void {
    const swarm = this.#swarm;
    const routes = this.#nextRoutes(width);
    const [route] = routes;
    if (route === undefined || width > 1 || sends === 'all') {
      this.#client.send(routes);
      this.state.examples = [];
      return;
    }
    const forecaster = forecasters.get(swarm) ?? forecastOf;
    const forecast = forecaster(swarm.world, route.from, route.target, route.probe);
    const example = this.state.examples.find(
      (each) => this.#isCurrent(each) && equalData(each.forecast, forecast),
    );
    if (example !== undefined && isBorneOut(example)) {
      const { failure } = example.batch;
      this.#client.repeat(failure && { ...failure, target: route.target });
      repeatListeners.get(swarm)?.(failure !== undefined);
      return;
    }
    const batch = this.#client.send(routes);
    if (sends === 'changes')
      this.state.examples = forecast === undefined || forecast.kind === 'lost' ? [] : [{ batch, forecast }];
    else if (forecast !== undefined && example === undefined)
      this.state.examples = [
        ...this.state.examples.filter((each) => this.#isCurrent(each)),
        { batch, forecast },
      ];
  }

  #isCurrent({ batch }: Example): boolean {
    const { now, struck } = this.#swarm.world;
    return batch.struck === struck && now - batch.sentAt < repeatTime;
  }

  #nextRoutes(width: number): readonly Required<Route>[] {
    const { routes, spread } = this.#currentRoutes();
    this.state.spread = spread;
    const length = routes.length === 0 ? 0 : Math.min(width, Math.max(routes.length, spread.machines));
    const chosen: Required<Route>[] = [];
    for (let i = 0; i < length; i++) {
      const serial = this.state.turn++;
      const route = routes[serial % routes.length];
      const probe = sharedAmong(routes.length, { serial, turn: serial });
      if (route !== undefined) chosen.push({ from: route.from, target: route.target, probe });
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
