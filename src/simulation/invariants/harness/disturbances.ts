// Tracks faults, for the checks that apply only while machines can talk to each other undisturbed.

import { isFault, recordOf } from '../../faults/records.ts';
import type { Fault } from '../../sim/fault.ts';
import type { InvariantContext } from './invariant.ts';

export class Disturbances {
  readonly #world: InvariantContext['world'];
  /** The faults of clocks, links, ports and disks that are not repaired yet. */
  #inEffect: readonly Fault[] = [];
  /**
   * The time of the last fault or repair, plus the time for which a repaired fault may still delay messages or writes.
   */
  #last: number;

  constructor(world: InvariantContext['world']) {
    this.#world = world;
    // The checks may start shortly after a fault, as in a loaded world or after `--force-new-cluster`.
    const latest = world.journal.findLast(({ input }) =>
      input.kind === 'fault' ? isFault(input.fault) : input.body.kind === 'node.stop-daemon',
    );
    this.#last = latest?.at ?? Number.NEGATIVE_INFINITY;
  }

  record(fault: Fault): void {
    this.#last = Math.max(this.#last, this.#world.now);
    this.#inEffect = [...this.#inEffect, fault].filter((each) => {
      const { setting } = recordOf(each);
      if (setting?.disturbs(each, this.#world)) return true;
      this.#last += setting?.delay?.(each) ?? 0;
      return false;
    });
  }

  /** Whether there has been no fault from `since` on, and each of the hosts is running and connected to the next. */
  isCalmSince(since: number, hosts: readonly string[]): boolean {
    const world = this.#world;
    return (
      this.#inEffect.length === 0 &&
      this.#last < since &&
      hosts.every((host, i) => {
        const next = hosts[i + 1] ?? host;
        return (
          world.isUp(host) && !world.isPaused(host) && !world.isCut(host, next) && !world.isCut(next, host)
        );
      })
    );
  }
}
