// Sends the requests of `ADDRESS responds` during a trial, and records when and where they fail.

import { hasPolledSince } from '../../../lab/observe/addresses.ts';
import { type Batch, RequestClient } from '../../../lab/observe/client.ts';
import { brokenService } from '../../../lab/observe/hops.ts';
import {
  type Entrance,
  entranceOf,
  type RequestPath,
  routesOf,
} from '../../../lab/observe/request-routes.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { second } from '../../../simulation/model/duration.ts';
import type { Hop } from '../../../simulation/model/networking/traffic.ts';
import { isWebAddress } from '../../../simulation/model/networking/web-address.ts';
import type { ProjectAddress } from '../../project/routes/addresses.ts';
import type { StackService } from '../../project/services/services.ts';
import { PollObserver } from './time-bounds.ts';

/** Times are in seconds. */
export interface AddressObservation extends ProjectAddress {
  /** From the first failed request to the last, with the proxy's poll at the worst moment. */
  readonly failsFor: number;
  /** The same, for those that a proxy sent to a task that had stopped. */
  readonly staleFor: number;
  /** The full name of the service at which the last one broke. */
  readonly hop: string | undefined;
  readonly lastHop: Hop | undefined;
  /** Requests still failed at the end. */
  readonly staysDown: boolean;
}

interface Failure {
  readonly at: number;
  readonly hop: Hop | undefined;
}

const interval = second;
/** Failures that are no further apart belong to one outage. */
const maxGap = 4 * second;

export class AddressObserver {
  readonly #swarm: Swarm;
  readonly #address: ProjectAddress;
  readonly #path: RequestPath;
  readonly #entrance: Entrance | undefined;
  readonly #client: RequestClient;
  readonly #polls: PollObserver;
  readonly #failures: Failure[] = [];
  /** When a service on the route was last unstable. */
  #disturbedAt = Number.NEGATIVE_INFINITY;
  #sentAt = Number.NEGATIVE_INFINITY;
  #sent = 0;

  constructor(swarm: Swarm, address: ProjectAddress, services: readonly StackService[]) {
    const { address: text, route, port } = address;
    this.#swarm = swarm;
    this.#address = address;
    this.#path = isWebAddress(text) ? { service: text } : { service: route[0]?.fullName ?? '', port };
    this.#entrance = entranceOf(this.#path, swarm);
    const stops = services.filter(({ name }) => route.some((stop) => stop.name === name));
    this.#polls = new PollObserver(swarm, stops, address.service);
    this.#client = new RequestClient(swarm, ({ sentAt, failure }: Batch) => {
      if (failure !== undefined) this.#failures.push({ at: sentAt, hop: failure.hop });
    });
  }

  /** After its first request, it sends more only while something on the route has changed. */
  sample(isStable: (service: string) => boolean): void {
    const { now } = this.#swarm.world;
    if (!this.#address.route.every(({ name }) => isStable(name))) this.#disturbedAt = now;
    // A proxy's health check can end the failures between two requests a second apart.
    const isDue = this.#polls.check !== undefined || now - this.#sentAt >= interval;
    if (!isDue || (this.#sent > 0 && this.isHealthy)) return;
    this.#polls.sample();
    const { routes } = routesOf(this.#path, this.#entrance, this.#swarm);
    const turn = this.#sent++ % routes.length;
    this.#sentAt = now;
    this.#client.send(routes.slice(turn, turn + 1));
  }

  get #isFailing(): boolean {
    return this.#swarm.world.now - (this.#failures.at(-1)?.at ?? Number.NEGATIVE_INFINITY) <= maxGap;
  }

  /** Whether requests succeed, and its proxy knows of the last change. */
  get isHealthy(): boolean {
    const swarm = this.#swarm;
    return (
      !this.#isFailing &&
      this.#disturbedAt < swarm.world.now &&
      hasPolledSince(swarm, this.#entrance?.entry ?? '', this.#disturbedAt)
    );
  }

  get observed(): AddressObservation {
    const last = this.#failures.at(-1);
    const staleFor = this.#spanOf(this.#failures.filter(({ hop }) => hop?.problem === 'stale address'));
    return {
      ...this.#address,
      lastHop: last?.hop,
      failsFor: Math.max(staleFor, this.#spanOf(this.#failures)),
      staleFor,
      hop: last && brokenService(last.hop, this.#entrance, this.#swarm),
      staysDown: this.#isFailing,
    };
  }

  #spanOf(failures: readonly Failure[]): number {
    const [first, last] = [failures[0], failures.at(-1)];
    if (first === undefined || last === undefined) return 0;
    return (this.#polls.latestEnd(first.at, last.at, last.hop?.problem) - first.at + interval) / second;
  }
}
