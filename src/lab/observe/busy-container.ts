// Detects a command in a container that loops without ever waiting. The simulator throttles such a command, so a client
// that waits for it would see nothing but virtual time passing slowly.

import { isStandalone } from '../../simulation/agent/container.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { minute } from '../../simulation/model/duration.ts';

const checkInterval = minute;
/** After this many checks in a row, a throttled container counts as busy. It has then run about 900,000 steps. */
const fewestChecks = 30;

export class BusyContainerWatch {
  #checkedAt = Number.NEGATIVE_INFINITY;
  /** By container ID, in how many checks in a row it was throttled. */
  #checks = new Map<string, number>();

  /**
   * Returns the name of a container that has been busy for `fewestChecks` checks, if it is standalone or runs a
   * `docker exec`. Call it at least once per minute of virtual time.
   */
  find(swarm: Swarm): string | undefined {
    const { now } = swarm.world;
    if (Math.abs(now - this.#checkedAt) < checkInterval) return undefined;
    this.#checkedAt = now;
    const busy = swarm.machines
      .flatMap(({ name }) => [...(swarm.memoryOf(name)?.daemon.containers.values() ?? [])])
      .filter((container) => {
        const { table } = container.commands ?? {};
        if (table === undefined || table.throttle === 0 || container.phase !== 'running') return false;
        return isStandalone(container) || [...table.sessions.values()].some(({ isAttended }) => isAttended);
      });
    this.#checks = new Map(busy.map(({ id }) => [id, (this.#checks.get(id) ?? 0) + 1]));
    return busy.find(({ id }) => (this.#checks.get(id) ?? 0) >= fewestChecks)?.config.name;
  }
}
