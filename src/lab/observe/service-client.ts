// The client for the conditions `responds` and `success`. It sends requests to a service on each route in turn. If a
// request is forecast to end as a recent one did (request-forecast.ts), it repeats that result and sends nothing.
//
// The times and the routes of its requests follow from the virtual time, and not from when the client was created. So
// a property and a measurement of one service see the same requests, although each has its own client.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { millisecond, second } from '../../simulation/model/duration.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { sharedAmong } from '../../simulation/model/networking/probe.ts';
import { assert } from '../../simulation/sim/assert.ts';
import { type Batch, type ClientState, RequestClient, type Route } from './client.ts';
import { openRoute } from './default-balancer.ts';
import { maxFailureGap } from './outages/recorder.ts';
import { type Forecast, forecastOf } from './request-forecast.ts';
import {
  type Entrance,
  entranceOf,
  type RequestPath,
  type Routes,
  routesOf,
  servicesBehind,
} from './request-routes.ts';
import { ContainerTracker, isServing } from './running.ts';

/**
 * - `steady`: one request per second.
 * - `outages`: as `steady`, but at the rate of `lab load` while requests fail or may begin to fail.
 * - `lossless`: always at that rate, and no result is repeated, because a request that is in flight during a change may
 * fail despite its forecast.
 * - `all machines`: once per second, a batch with one request through each machine.
 */
export type Pace = 'steady' | 'outages' | 'lossless' | 'all machines';

/** The interval of `lab load`. */
export const fastInterval = 100 * millisecond;
/** The time in which gossip tells every machine of a new container. */
export const gossipTime = second;
const maxMachinesPerBatch = 20;
/** In a large swarm, the pace `outages` sends up to this many requests in each fast interval. */
const maxRequestsPerPoll = 4;
/** The maximum time for which the result of one request is repeated. */
const repeatTime = 15 * second;

/** How the latest requests were spread over the swarm. */
export type Spread = Omit<Routes, 'routes'>;

/** The state of a `ServiceClient`, as plain data. */
export interface ServiceClientState {
  readonly client: ClientState;
  /** The last entrance that the managers knew. It is kept because a service responds even without managers. */
  entrance?: Entrance | undefined;
  spread: Spread;
  /** The services that send the requests, or that the requests pass through. */
  services: readonly string[];
  /** The requests whose results may be repeated. */
  examples: SampleRequest[];
  /** A key made of the number of faults and the container counts of `services`, to detect changes. */
  situation: string;
  /** Until this virtual time, the pace `outages` is fast. */
  fastUntil: number;
}

interface SampleRequest {
  readonly batch: Batch;
  readonly forecast: Forecast;
}

interface CurrentRoutes {
  readonly routes: readonly Route[];
  /** It increases with every change of the swarm or of a container. */
  readonly version: number;
}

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

/** Sets the swarm's only listener for repeated results. Those requests are not sent, so no note reports them. */
export function onRepeatedResult(swarm: Swarm, listener: (hasFailed: boolean) => void): void {
  repeatListeners.set(swarm, listener);
}

export function createServiceClientState(): ServiceClientState {
  return {
    client: { pending: [] },
    spread: { machines: 0 },
    services: [],
    examples: [],
    situation: '',
    fastUntil: -1,
  };
}

function matchesForecast({ batch, forecast }: SampleRequest): boolean {
  return batch.open.size === 0 && (batch.failure === undefined) === (forecast.kind === 'served');
}

export class ServiceClient {
  readonly #swarm: Swarm;
  readonly #path: RequestPath;
  readonly #pace: Pace;
  readonly #client: RequestClient;
  readonly #state: ServiceClientState;
  #routes: CurrentRoutes | undefined;

  /**
   * @param onResult called when a batch has ended. It must not read the swarm.
   * @param state in a copy of a world, the state of the original's client
   */
  constructor(
    swarm: Swarm,
    path: RequestPath,
    pace: Pace,
    onResult: (batch: Batch, spread: Spread) => void,
    state = createServiceClientState(),
  ) {
    this.#swarm = swarm;
    this.#path = path;
    this.#pace = pace;
    this.#state = state;
    const isCopy = state.client.rank !== undefined;
    const onBatch = (batch: Batch): void => {
      if (batch.failure !== undefined) this.#stayFast();
      onResult(batch, state.spread);
    };
    this.#client = new RequestClient(swarm, onBatch, state.client);
    this.#client.onAlarm = () => this.#poll();
    this.#client.onChange = () => this.#followChanges();
    if (!isCopy) this.#poll();
  }

  close(): void {
    this.#client.close();
  }

  /** An outage usually begins with a fault, or with a change of a container on the path. */
  #followChanges(): void {
    if (this.#pace !== 'outages') return;
    const { now, struck } = this.#swarm.world;
    const state = this.#state;
    const tracker = ContainerTracker.of(this.#swarm);
    const counts = state.services.map((service) => {
      const { healthy, total } = tracker.count(service);
      return `${healthy}/${total}/${tracker.countStopping(service)}`;
    });
    const situation = `${struck} ${counts}`;
    if (situation === state.situation) return;
    state.situation = situation;
    this.#stayFast();
    if ((state.client.alarm?.at ?? now) > now + fastInterval) this.#setAlarm(fastInterval);
  }

  /** Keeps the fast pace until a failure could no longer belong to the same outage. */
  #stayFast(): void {
    if (this.#pace === 'outages') this.#state.fastUntil = this.#swarm.world.now + maxFailureGap;
  }

  /** Sets the alarm 1 µs after the next multiple of `interval`, to see faults at such round times immediately. */
  #setAlarm(interval: number): void {
    const { now } = this.#swarm.world;
    this.#client.setAlarm((Math.floor((now - 1) / interval) + 1) * interval + 1);
  }

  #poll(): void {
    const routes = this.#currentRoutes();
    const { now } = this.#swarm.world;
    const { fastUntil, spread } = this.#state;
    const isFast = now <= fastUntil;
    const interval = isFast || this.#pace === 'lossless' ? fastInterval : second;
    const tick = Math.floor(now / interval);
    this.#setAlarm(interval);
    if (routes.length === 0) this.#client.send([]);
    else if (this.#pace === 'all machines') {
      const length = Math.min(maxMachinesPerBatch, Math.max(routes.length, spread.machines));
      this.#client.send(Array.from({ length }, (_, i) => this.#probedRoute(routes, tick * length + i)));
    } else {
      const length = isFast ? this.#requestsPerPoll(spread) : 1;
      for (let i = 0; i < length; i++) this.#sendOrRepeat(this.#probedRoute(routes, tick * length + i));
    }
  }

  /** The route of the request with this number. There must be a route. */
  #probedRoute(routes: readonly Route[], serial: number): Required<Route> {
    const { entrance, spread } = this.#state;
    const turn = serial % routes.length;
    const skipsClosed = spread.isIdeal && entrance !== undefined && !this.#awaitsGossip(entrance);
    const route = skipsClosed ? openRoute(this.#swarm, entrance.entry, routes, turn) : routes[turn];
    assert(route !== undefined, 'a request has a route');
    return {
      from: route.from,
      target: route.target,
      probe: sharedAmong(routes.length, { serial, turn: serial }),
      wasOpen: route.wasOpen,
    };
  }

  /** A script that has waited for a new service may ask any machine next, so the wait lasts until gossip has told them all. */
  #awaitsGossip({ entry }: Entrance): boolean {
    if (this.#pace !== 'all machines') return false;
    const since = this.#swarm.world.now - gossipTime;
    return !ContainerTracker.of(this.#swarm)
      .list(entry)
      .some((each) => isServing(each) && each.task.status.timestamp <= since);
  }

  /** Enough to retry each machine and container pair within `maxFailureGap`, so that its failures form one outage. */
  #requestsPerPoll({ machines }: Spread): number {
    const containers = ContainerTracker.of(this.#swarm).count(this.#state.entrance?.service ?? '').total;
    const needed = Math.ceil((machines * containers * fastInterval) / maxFailureGap);
    return Math.min(Math.max(needed, 1), maxRequestsPerPoll);
  }

  #sendOrRepeat(route: Required<Route>): void {
    const swarm = this.#swarm;
    const state = this.#state;
    const forecaster = this.#pace === 'lossless' ? undefined : (forecasters.get(swarm) ?? forecastOf);
    const forecast = forecaster?.(swarm.world, route.from, route.target, route.probe);
    const example = state.examples.find(
      (each) => this.#isCurrent(each) && equalData(each.forecast, forecast),
    );
    if (example !== undefined && matchesForecast(example)) {
      const { failure } = example.batch;
      this.#client.repeat(failure && { ...failure, target: route.target });
      repeatListeners.get(swarm)?.(failure !== undefined);
      return;
    }
    const batch = this.#client.send([route]);
    if (forecast !== undefined && example === undefined)
      state.examples = [...state.examples.filter((each) => this.#isCurrent(each)), { batch, forecast }];
  }

  #isCurrent({ batch }: SampleRequest): boolean {
    const { now, struck } = this.#swarm.world;
    return batch.struck === struck && now - batch.sentAt < repeatTime;
  }

  #currentRoutes(): readonly Route[] {
    const swarm = this.#swarm;
    const state = this.#state;
    const version = swarm.changes + ContainerTracker.of(swarm).version;
    if (this.#routes?.version === version) return this.#routes.routes;
    if (swarm.state() !== undefined || state.entrance?.port === undefined) {
      state.entrance = entranceOf(this.#path, swarm);
      state.services = servicesBehind(state.entrance, swarm).concat(this.#path.from ?? []);
      this.#followChanges();
    }
    const { routes, ...spread } = routesOf(this.#path, state.entrance, swarm);
    state.spread = spread;
    this.#routes = { routes, version };
    return routes;
  }
}
