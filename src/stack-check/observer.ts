// Observes a trial from the outside: failed requests, lost data, missing replicas and time without a leader.

import { second } from '../model/duration.ts';
import { TaskState, type UpdateState } from '../model/state.ts';
import type { Session } from '../session/session.ts';
import type { Reader } from '../store/reader.ts';
import { Clients, requestInterval } from './clients.ts';
import { type DataMarker, missingMarker, type RunningTask, runningOn } from './containers.ts';
import type { RequestStats } from './result.ts';
import type { StackService } from './services.ts';

/** The observations of one service. Times are in seconds. */
export interface ServiceObservation {
  /** Undefined if the service publishes no port. */
  readonly requests: RequestStats | undefined;
  /** Whether requests still fail at the end. */
  readonly isSilent: boolean;
  /** When all replicas were running again; undefined if they are not. */
  readonly backAfter: number | undefined;
  /** Set if a task ran on a machine without its data. */
  readonly lostData: { readonly from: string; readonly to: string } | undefined;
  /** For how long two processes used the same files. */
  readonly twoWriters: number;
  readonly update: UpdateState | undefined;
  /** What was missing when a step ended; undefined if the service had recovered by itself. */
  readonly shortfall: Shortfall | undefined;
}

export interface Shortfall {
  /** Tasks that could not be scheduled, and the first error. */
  readonly waiting: { readonly replicas: number; readonly why: string };
  /** Tasks that their nodes rejected, and the first error. */
  readonly rejected: { readonly replicas: number; readonly why: string };
  /** Whether requests were failing. */
  readonly isSilent: boolean;
}

export interface Observation {
  readonly services: ReadonlyMap<string, ServiceObservation>;
  /** Seconds without a leader; Infinity if a step ended without one. */
  readonly leaderless: number;
  /** Whether the swarm settled. False if the trial timed out or stalled. */
  readonly isSettled: boolean;
  /** The duration of the trial, in seconds. */
  readonly took: number;
}

/** The state that the observer keeps for a service. */
interface ServiceState {
  readonly service: StackService;
  readonly clients: Clients | undefined;
  /** Since when the service has not been converged, in microseconds. */
  lackingSince: number | undefined;
  backAt: number;
  lostData: ServiceObservation['lostData'];
  shared: number;
  shortfall: Shortfall | undefined;
}

export class Observer {
  readonly #session: Session;
  readonly #markers: readonly DataMarker[];
  readonly #watched: readonly ServiceState[];
  readonly #began: number;
  #leaderless = 0;
  /** Whether a step ended without a leader. */
  #endedLeaderless = false;
  /** Since when there has been a leader, and every service has been converged and responding. */
  #settledSince: number | undefined;
  /** The latest store version, and when it was first seen. */
  #changed = { version: -1, at: 0 };

  /** @param spared machines that the trial does not affect */
  constructor(
    session: Session,
    services: readonly StackService[],
    markers: readonly DataMarker[],
    spared: readonly string[],
  ) {
    this.#session = session;
    this.#markers = markers;
    this.#began = session.swarm.world.now;
    this.#watched = services.map((service) => ({
      service,
      clients: service.port && new Clients(session, service, service.port.publishedPort, spared),
      lackingSince: undefined,
      backAt: this.#began,
      lostData: undefined,
      shared: 0,
      shortfall: undefined,
    }));
  }

  /** Call once every `requestInterval`. */
  sample(): void {
    const { lab, swarm } = this.#session;
    const { now } = swarm.world;
    const running = runningOn(swarm);
    const hasLeader = swarm.leader() !== undefined;
    if (!hasLeader) this.#leaderless += requestInterval;
    let isHealthy = hasLeader;
    for (const watched of this.#watched) {
      const { service, clients } = watched;
      clients?.send(running);
      watched.lostData ??= this.#lostData(service, running);
      if (sharesFiles(service, running)) watched.shared += requestInterval;
      const isConverged = hasLeader && lab.converged(service.fullName);
      if (!isConverged) watched.lackingSince ??= now;
      else if (watched.lackingSince !== undefined) {
        watched.lackingSince = undefined;
        watched.backAt = now;
      }
      if (!isConverged || clients?.silentSince !== undefined) isHealthy = false;
    }
    if (isHealthy) this.#settledSince ??= now;
    else this.#settledSince = undefined;
    const version = Math.max(0, ...swarm.managers().map(([, { store }]) => store.version));
    if (version !== this.#changed.version) this.#changed = { version, at: now };
  }

  /** Records what is still missing at the end of a step, before the next step can repair it. */
  endStep(): void {
    const { swarm } = this.#session;
    const state = swarm.state();
    if (swarm.leader() === undefined) this.#endedLeaderless = true;
    for (const watched of this.#watched)
      if (watched.lackingSince !== undefined) watched.shortfall ??= this.#shortfallOf(watched, state);
  }

  /** For how long the swarm has been settled, in microseconds. */
  get settledFor(): number {
    return this.#settledSince === undefined ? 0 : this.#session.swarm.world.now - this.#settledSince;
  }

  /** For how long the store has not changed, in microseconds. */
  get unchangedFor(): number {
    return this.#session.swarm.world.now - this.#changed.at;
  }

  /** Whether every update has ended, successfully or not. */
  get areUpdatesOver(): boolean {
    const { swarm } = this.#session;
    const state = swarm.state();
    return this.#watched.every(({ service }) => {
      const update = state?.get('service', service.id)?.updateStatus?.state;
      return update !== undefined && update !== 'updating' && update !== 'rollback_started';
    });
  }

  #lostData(service: StackService, running: readonly RunningTask[]): ServiceObservation['lostData'] {
    const missing = missingMarker(this.#session.swarm, running, service, this.#markers);
    return missing && { from: missing.marker.machine, to: missing.machine };
  }

  observed(isSettled: boolean): Observation {
    const { swarm } = this.#session;
    const state = swarm.state();
    return {
      services: new Map(
        this.#watched.map((watched) => [watched.service.name, this.#seen(watched, state)] as const),
      ),
      leaderless: this.#endedLeaderless ? Number.POSITIVE_INFINITY : this.#leaderless / second,
      isSettled,
      took: (swarm.world.now - this.#began) / second,
    };
  }

  #seen(
    { service, clients, lackingSince, backAt, lostData, shared, shortfall }: ServiceState,
    state: Reader | undefined,
  ): ServiceObservation {
    return {
      requests: clients?.measured,
      isSilent: clients?.silentSince !== undefined,
      backAfter: lackingSince === undefined ? (backAt - this.#began) / second : undefined,
      lostData,
      twoWriters: shared / second,
      update: state?.get('service', service.id)?.updateStatus?.state,
      shortfall,
    };
  }

  #shortfallOf({ service, clients }: ServiceState, state: Reader | undefined): Shortfall {
    const tasks = state?.tasksOfService(service.id) ?? [];
    const waiting = tasks.filter(
      ({ desiredState, status }) => desiredState <= TaskState.Running && status.state <= TaskState.Pending,
    );
    const rejected = tasks.filter(
      ({ meta, status }) => meta.createdAt >= this.#began && status.state === TaskState.Rejected,
    );
    return {
      waiting: { replicas: waiting.length, why: waiting[0]?.status.err ?? '' },
      rejected: { replicas: rejected.length, why: rejected[0]?.status.err ?? '' },
      isSilent: clients?.silentSince !== undefined,
    };
  }
}

/** Whether two tasks of a single-writer service share a machine, and thus a volume. */
function sharesFiles({ id, profile, data }: StackService, running: readonly RunningTask[]): boolean {
  if (profile.writer !== 'single' || data.length === 0) return false;
  const machines = running.filter(({ serviceId }) => serviceId === id).map(({ machine }) => machine);
  return new Set(machines).size < machines.length;
}
