// A load balancer outside the swarm, as a script asks for it and looks at it.

import { ScenarioFailure } from '../base/failure.ts';
import { duration, list, number, oneOf, options, text, time } from '../base/validate.ts';
import type { LoadBalancerConfig } from '../cluster/load-balancer.ts';
import { maxRetries, type Retries, retryPolicies } from '../cluster/retries.ts';
import type { Swarm } from '../cluster/swarm.ts';

export interface LoadBalancerOptions {
  /** Where it listens; default 80. */
  readonly port?: number;
  /** `worker1:8080`: a port of a machine each. */
  readonly backends: readonly string[];
  /** From one health check of a backend to the next; default `2s`. */
  readonly healthEvery?: string;
  /** How long a backend may take to answer a request once it has the connection, or for a whole check; default `1s`. */
  readonly timeout?: string;
  /** How long it may take until it has the connection; default a quarter of `timeout`, so that all four tries of `same` fit into that. */
  readonly connectTimeout?: string;
  /** So many good checks in a row bring a backend back; default 2. */
  readonly rise?: number;
  /** So many bad ones take it out; default 3. */
  readonly fall?: number;
  /**
   * Who gets a request that a backend has failed. `same`, the default: the same one, three times more, if there was no connection, as with
   * HAProxy. `next`: the next one, as with nginx, and a backend that has failed gets no requests for 10 s. `none`: nobody.
   */
  readonly retries?: Retries;
}

const check = options<LoadBalancerOptions>({
  port: number,
  backends: list(text),
  healthEvery: time,
  timeout: time,
  connectTimeout: time,
  rise: number,
  fall: number,
  retries: oneOf(...retryPolicies),
});

/** @throws ScenarioFailure when there can be no such load balancer */
export function balancerConfig(given: LoadBalancerOptions): Omit<LoadBalancerConfig, 'role' | 'addr'> {
  check('loadBalancer', given);
  const {
    port = 80,
    backends,
    healthEvery = '2s',
    timeout = '1s',
    connectTimeout,
    rise = 2,
    fall = 3,
    retries = 'same',
  } = given;
  for (const [what, count] of [
    ['port', port],
    ['rise', rise],
    ['fall', fall],
  ] as const) {
    if (!Number.isSafeInteger(count) || count < 1) {
      throw new ScenarioFailure(`loadBalancer.${what} must be a whole number from 1, not ${count}`);
    }
  }
  const checkEvery = duration('loadBalancer.healthEvery', healthEvery);
  if (checkEvery <= 0) throw new ScenarioFailure('loadBalancer.healthEvery must be more than nothing');
  const answerIn = duration('loadBalancer.timeout', timeout);
  return {
    port,
    backends: backends.map(parseBackend),
    checkEvery,
    timeout: answerIn,
    connectTimeout:
      connectTimeout === undefined
        ? Math.floor(answerIn / (1 + maxRetries))
        : duration('loadBalancer.connectTimeout', connectTimeout),
    rise,
    fall,
    retries,
  };
}

function parseBackend(text: string): { readonly host: string; readonly port: number } {
  const [, host, port] = /^([a-z][a-z0-9-]*):(\d+)$/.exec(text) ?? [];
  if (host === undefined || port === undefined) {
    throw new ScenarioFailure(`a backend must be like worker1:8080, not ${JSON.stringify(text)}`);
  }
  return { host, port: Number(port) };
}

export class LoadBalancer {
  readonly name: string;
  readonly #swarm: Swarm;

  constructor(swarm: Swarm, name: string) {
    this.#swarm = swarm;
    this.name = name;
  }

  /** The backends that it gives requests to now, such as `worker1:8080`; none while its machine is down. */
  up(): readonly string[] {
    const { world } = this.#swarm;
    const config = world.configOf(this.name);
    const state = world.stateOf(this.name);
    if (config.role !== 'load-balancer' || state?.role !== 'load-balancer') return [];
    return config.backends
      .filter((_, index) => state.backends[index]?.up === true)
      .map(({ host, port }) => `${host}:${port}`);
  }
}
