// A counter for observers of the managers: of who runs, who leads, and what their store holds.

import type { Swarm } from '../../simulation/cluster/swarm.ts';

const counters = new WeakMap<Swarm, ManagerChanges>();

export class ManagerChanges {
  readonly #swarm: Swarm;
  #managers = 0;
  #leader: string | undefined;
  #startsAndStops = 0;

  static of(swarm: Swarm): ManagerChanges {
    const counter = counters.get(swarm) ?? new ManagerChanges(swarm);
    counters.set(swarm, counter);
    return counter;
  }

  private constructor(swarm: Swarm) {
    this.#swarm = swarm;
  }

  get version(): number {
    // A daemon that shuts down stops its manager, and Raft steps down, before the swarm notes any change.
    const managers = this.#swarm.managers().length;
    const leader = this.#swarm.leader();
    if (managers !== this.#managers || leader !== this.#leader) this.#startsAndStops += 1;
    this.#managers = managers;
    this.#leader = leader;
    return this.#swarm.changes + this.#startsAndStops;
  }
}
