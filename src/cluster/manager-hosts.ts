// The machines on which managers run. A wait asks for them after every event, and a swarm may have thousands of workers. An event changes only its
// own host, so all machines are searched only when that host has a new manager, after a fault, or after events that nobody has asked about.

import type { MachineShape } from './shape.ts';
import type { SwarmWorld } from './types.ts';

export class ManagerHosts {
  readonly #world: SwarmWorld;
  #hosts: readonly string[] = [];
  /** As they were at the last question. */
  #machineCount = 0;
  #handled = 0;
  #lastHost: string | undefined;

  constructor(world: SwarmWorld) {
    this.#world = world;
  }

  /** In the order of `machines`, which only grows. A host may still be listed after its manager has ended. */
  among(machines: readonly MachineShape[]): readonly string[] {
    const { handled, lastHost } = this.#world;
    const isCurrent =
      machines.length === this.#machineCount &&
      handled <= this.#handled + 1 &&
      this.#isAccountedFor(lastHost) &&
      // A watcher may have asked before the previous event was over.
      this.#isAccountedFor(this.#lastHost);
    if (!isCurrent) this.#hosts = machines.map(({ name }) => name).filter((host) => this.#hasManager(host));
    this.#machineCount = machines.length;
    this.#handled = handled;
    this.#lastHost = lastHost;
    return this.#hosts;
  }

  #isAccountedFor(host: string | undefined): boolean {
    return host !== undefined && (this.#hosts.includes(host) || !this.#hasManager(host));
  }

  #hasManager(host: string): boolean {
    const state = this.#world.stateOf(host);
    return state?.role === 'node' && state.manager !== undefined;
  }
}
