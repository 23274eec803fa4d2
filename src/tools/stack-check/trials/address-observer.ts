// Sends the requests of `ADDRESS responds` during a trial, and records when and where they fail.

import { hasPolledSince } from '../../../lab/observe/addresses.ts';
import { recordedRequest } from '../../../lab/observe/client.ts';
import { brokenService } from '../../../lab/observe/hops.ts';
import { type Outage, OutageRecorder, observedEnd } from '../../../lab/observe/outages/recorder.ts';
import { type Entrance, entranceOf } from '../../../lab/observe/request-routes.ts';
import { ServiceClient } from '../../../lab/observe/service-client.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { second } from '../../../simulation/model/duration.ts';
import type { Hop } from '../../../simulation/model/networking/traffic.ts';
import { isWebAddress } from '../../../simulation/model/networking/web-address.ts';
import type { ProjectAddress } from '../../project/routes/addresses.ts';
import type { StackService } from '../../project/services/services.ts';
import { PollObserver } from './time-bounds.ts';

/** Times are in seconds. */
export interface AddressObservation extends ProjectAddress {
  /** The longest outage of its requests, with the proxy's poll at the worst moment. */
  readonly failsFor: number;
  /** Like `failsFor`, but only for the requests that a proxy sent to a task that had stopped. */
  readonly staleFor: number;
  /** The full name of the service at which the last failed request broke. */
  readonly hop: string | undefined;
  readonly lastHop: Hop | undefined;
  /** Requests still failed at the end. */
  readonly staysDown: boolean;
}

export class AddressObserver {
  readonly #swarm: Swarm;
  readonly #address: ProjectAddress;
  readonly #entrance: Entrance | undefined;
  readonly #polls: PollObserver;
  readonly #failures = new OutageRecorder();
  readonly #staleFailures = new OutageRecorder();
  /** Where the last failed request of each outage broke. */
  readonly #lastHops = new Map<Outage | undefined, Hop | undefined>();
  /** When a service on the route was last unstable. */
  #disturbedAt = Number.NEGATIVE_INFINITY;

  constructor(swarm: Swarm, address: ProjectAddress, services: readonly StackService[]) {
    const { address: text, route, port } = address;
    const path = isWebAddress(text) ? { service: text } : { service: route[0]?.fullName ?? '', port };
    this.#swarm = swarm;
    this.#address = address;
    this.#entrance = entranceOf(path, swarm);
    const stops = services.filter(({ name }) => route.some((stop) => stop.name === name));
    this.#polls = new PollObserver(swarm, stops, address.service);
    new ServiceClient(swarm, path, 'outages', (batch) => {
      const { failure } = batch;
      const isStale = failure?.hop?.problem === 'stale address';
      for (const recorder of isStale ? [this.#failures, this.#staleFailures] : [this.#failures]) {
        recorder.recordRequest(recordedRequest(batch));
        if (failure !== undefined) this.#lastHops.set(recorder.open, failure.hop);
      }
    });
  }

  sample(isStable: (service: string) => boolean): void {
    if (!this.#address.route.every(({ name }) => isStable(name))) this.#disturbedAt = this.#swarm.world.now;
    if (!this.isHealthy) this.#polls.sample();
  }

  /** Whether requests succeed, and its proxy knows of the last change. */
  get isHealthy(): boolean {
    const swarm = this.#swarm;
    return (
      this.#failures.open === undefined &&
      this.#disturbedAt < swarm.world.now &&
      hasPolledSince(swarm, this.#entrance?.entry ?? '', this.#disturbedAt)
    );
  }

  get observed(): AddressObservation {
    const last = this.#failures.outages.at(-1);
    const lastHop = this.#lastHops.get(last);
    const staleFor = this.#longest(this.#staleFailures);
    return {
      ...this.#address,
      lastHop,
      failsFor: Math.max(staleFor, this.#longest(this.#failures)),
      staleFor,
      hop: last && brokenService(lastHop, this.#entrance, this.#swarm),
      staysDown: this.#failures.open !== undefined,
    };
  }

  /** In whole seconds. */
  #longest({ outages }: OutageRecorder): number {
    const lengths = outages.map((outage) => {
      const end = observedEnd(outage, this.#swarm.world.now);
      return this.#polls.latestEnd(outage.from, end, this.#lastHops.get(outage)?.problem) - outage.from;
    });
    return Math.ceil(Math.max(0, ...lengths) / second);
  }
}
