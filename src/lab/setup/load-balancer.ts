// The options of `lab.loadBalancer`, and the handle that it returns.

import type { LoadBalancerConfig } from '../../simulation/cluster/traffic/load-balancer.ts';
import { maxRetries, type Retries, retryPolicies } from '../../simulation/cluster/traffic/retries.ts';
import { ScenarioFailure, unlikeExample } from '../base/failure.ts';
import { duration, list, number, oneOf, options, text, time } from '../base/validate.ts';
import type { SwarmSource } from '../observe/views.ts';

export interface LoadBalancerOptions {
  /** The port to listen on. Default: 80. */
  readonly port?: number;
  /** Each is a machine and a port, such as `worker1:8080`. */
  readonly backends: readonly string[];
  /** The interval between health checks of a backend. Default: `2s`. */
  readonly healthEvery?: string;
  /** The timeout for a response once connected, and for a whole health check. Default: `1s`. */
  readonly timeout?: string;
  /**
   * The timeout for connecting. Default: a quarter of `timeout`, so that the four attempts of `same` fit into
   * it.
   */
  readonly connectTimeout?: string;
  /** Consecutive passed health checks before a backend is marked up. Default: 2. */
  readonly rise?: number;
  /** Consecutive failed health checks before a backend is marked down. Default: 3. */
  readonly fall?: number;
  /**
   * The retry policy for failed requests.
   * - `same` (default): retry a failed connection three times on the same backend, as HAProxy does.
   * - `next`: try the next backend and skip the failed one for 10 s, as nginx does.
   * - `none`: do not retry.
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

/** @throws ScenarioFailure for an invalid option */
export function balancerConfig(given: LoadBalancerOptions): Omit<LoadBalancerConfig, 'role' | 'addr'> {
  check('loadBalancer', given);
  list(text)('loadBalancer.backends', given.backends);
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
  if (checkEvery <= 0) throw new ScenarioFailure('loadBalancer.healthEvery must be greater than 0');
  const responseTimeout = duration('loadBalancer.timeout', timeout);
  return {
    port,
    backends: backends.map(parseBackend),
    checkEvery,
    timeout: responseTimeout,
    connectTimeout:
      connectTimeout === undefined
        ? Math.floor(responseTimeout / (1 + maxRetries))
        : duration('loadBalancer.connectTimeout', connectTimeout),
    rise,
    fall,
    retries,
  };
}

function parseBackend(text: string): { readonly host: string; readonly port: number } {
  const [, host, port] = /^([a-z][a-z0-9-]*):(\d+)$/.exec(text) ?? [];
  if (host === undefined || port === undefined) {
    throw unlikeExample('a backend', 'worker1:8080', text);
  }
  return { host, port: Number(port) };
}

export class LoadBalancer {
  readonly name: string;
  readonly #source: SwarmSource;

  constructor(source: SwarmSource, name: string) {
    this.#source = source;
    this.name = name;
  }

  /**
   * The backends that are marked up, such as `worker1:8080`. Empty while the load balancer's machine is down.
   */
  up(): readonly string[] {
    const { world } = this.#source.swarm;
    const config = world.configOf(this.name);
    const state = world.stateOf(this.name);
    if (config.role !== 'load-balancer' || state?.role !== 'load-balancer') return [];
    return config.backends
      .filter((_, index) => state.backends[index]?.up === true)
      .map(({ host, port }) => `${host}:${port}`);
  }
}
