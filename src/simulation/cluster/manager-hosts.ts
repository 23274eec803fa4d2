// A cache of the hosts that run managers. Code that waits for a condition queries them after every event, and a swarm
// may have thousands of workers. An event changes only its own host, so all machines are scanned only if that host has
// a new manager, after a fault, or if several events have passed since the last query.

import type { MachineShape } from './shape.ts';
import type { SwarmWorld } from './types.ts';

export class ManagerHosts {
  readonly #world: SwarmWorld;
  #hosts: readonly string[] = [];
  /** At the last query: the number of machines, the number of handled events, and the last event's host. */
  #machineCount = 0;
  #handled = 0;
  #lastHost: string | undefined;

  constructor(world: SwarmWorld) {
    this.#world = world;
  }

  /**
   * The manager hosts, in the order of `machines`, which only grows. A host may still be listed after its
   * manager has stopped.
   */
  among(machines: readonly Pick<MachineShape, 'name'>[]): readonly string[] {
    const { handled, lastHost } = this.#world;
    const isCurrent =
      machines.length === this.#machineCount &&
      handled <= this.#handled + 1 &&
      this.#isAccountedFor(lastHost) &&
      // A watcher may have queried before the previous event had finished.
      this.#isAccountedFor(this.#lastHost);
    if (!isCurrent) this.#hosts = machines.map(({ name }) => name).filter((host) => this.#hasManager(host));
    this.#machineCount = machines.length;
    this.#handled = handled;
    this.#lastHost = lastHost;
    return this.#hosts;
  }

  /** Whether the host of an event is known, and is either listed already or has no manager. */
  #isAccountedFor(host: string | undefined): boolean {
    return host !== undefined && (this.#hosts.includes(host) || !this.#hasManager(host));
  }

  #hasManager(host: string): boolean {
    const state = this.#world.stateOf(host);
    return state?.role === 'node' && state.manager !== undefined;
  }
}
