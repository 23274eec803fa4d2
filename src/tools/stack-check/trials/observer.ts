// Observes a trial from the outside: every service, and the time without a leader.

import { ConvergenceCache, isConverged } from '../../../lab/observe/converged.ts';
import { Quiescence } from '../../../lab/observe/quiescence.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { type Fiber, sleepUntil } from '../../../simulation/engine/fiber.ts';
import { second } from '../../../simulation/model/duration.ts';
import type { StackService } from '../../project/services/services.ts';
import { requestInterval } from './clients.ts';
import { type ServiceObservation, ServiceObserver } from './service-observer.ts';

export interface Observation {
  /** By name. */
  readonly services: ReadonlyMap<string, ServiceObservation>;
  /** Seconds without a leader; Infinity if a step ended without one. */
  readonly leaderless: number;
  /** The duration of the trial, in seconds. */
  readonly took: number;
}

export class Observer {
  readonly #swarm: Swarm;
  readonly #spared: readonly string[];
  readonly #observers: readonly ServiceObserver[];
  readonly #convergence = new ConvergenceCache();
  readonly #began: number;
  #leaderless = 0;
  /** Since when there has been a leader, and every service has been healthy. */
  #settledSince: number | undefined;
  readonly #quiescence: Quiescence;
  /** Whether nothing more would change by itself at the latest sample. */
  hasStalled = false;
  /** The services that were not healthy at the latest sample. */
  unhealthy: readonly StackService[] = [];

  /** @param spared machines that the trial does not affect */
  constructor(swarm: Swarm, services: readonly StackService[], spared: readonly string[]) {
    this.#swarm = swarm;
    this.#spared = spared;
    this.#quiescence = new Quiescence(swarm);
    this.#began = swarm.world.now;
    this.#observers = services.map((service) => new ServiceObserver(swarm, service, services));
  }

  /** Takes a sample every `requestInterval`, until it is cancelled. */
  *run(onSample: () => void = () => {}): Fiber<void> {
    for (;;) {
      this.#sample();
      onSample();
      yield* sleepUntil(this.#swarm.world.now + requestInterval);
    }
  }

  #sample(): void {
    const swarm = this.#swarm;
    const { world } = swarm;
    const state = swarm.leader() === undefined ? undefined : swarm.state();
    if (state === undefined) this.#leaderless += requestInterval;
    const converged = this.#observers.map(({ service: { id } }) => {
      const service = state?.get('service', id);
      return (
        state !== undefined && service !== undefined && isConverged(world, state, service, this.#convergence)
      );
    });
    for (const [i, observer] of this.#observers.entries())
      observer.sample(this.#spared, converged[i] === true);
    this.unhealthy = this.#observers.filter(({ isHealthy }) => !isHealthy).map(({ service }) => service);
    if (state !== undefined && this.unhealthy.length === 0) this.#settledSince ??= world.now;
    else this.#settledSince = undefined;
    this.hasStalled = this.#quiescence.isReached();
  }

  /** Records what is still missing at the end of a step, before the next step can repair it. */
  endStep(): void {
    if (this.#swarm.leader() === undefined) this.#leaderless = Number.POSITIVE_INFINITY;
    const state = this.#swarm.state();
    for (const observer of this.#observers) observer.endStep(state);
  }

  /** For how long the swarm has been settled, in microseconds. */
  get settledFor(): number {
    return this.#settledSince === undefined ? 0 : this.#swarm.world.now - this.#settledSince;
  }

  /** Whether every update has ended, successfully or not. */
  get areUpdatesOver(): boolean {
    const state = this.#swarm.state();
    return this.#observers.every(({ service }) => {
      const update = state?.get('service', service.id)?.updateStatus?.state;
      return update !== undefined && update !== 'updating' && update !== 'rollback_started';
    });
  }

  get observed(): Observation {
    const state = this.#swarm.state();
    return {
      services: new Map(this.#observers.map((each) => [each.service.name, each.observed(state)])),
      leaderless: this.#leaderless / second,
      took: (this.#swarm.world.now - this.#began) / second,
    };
  }
}
