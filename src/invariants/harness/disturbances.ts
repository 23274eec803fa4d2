// Tracks faults, for the checks that apply only while machines can talk to each other undisturbed.

import type { Fault } from '../../sim/fault.ts';
import type { InvariantContext } from './invariant.ts';

const lastingKinds = ['clock', 'link', 'slow-disk', 'close', 'firewall'] as const;
type LastingFault = Extract<Fault, { readonly kind: (typeof lastingKinds)[number] }>;

/** Whether a fault changes a setting of a machine or a link, which stays in effect. */
export function isLasting(fault: { readonly kind: string }): fault is LastingFault {
  return lastingKinds.some((kind) => kind === fault.kind);
}

export class Disturbances {
  readonly #world: InvariantContext['world'];
  /** The time of the last fault or repair; infinite after a lasting fault. */
  #last = Number.NEGATIVE_INFINITY;

  constructor(world: InvariantContext['world']) {
    this.#world = world;
  }

  record(fault: Fault): void {
    this.#last = Math.max(this.#last, isLasting(fault) ? Number.POSITIVE_INFINITY : this.#world.now);
  }

  /** Whether there has been no fault from `since` on, and each of the hosts is running and connected to the next. */
  isCalmSince(since: number, hosts: readonly string[]): boolean {
    const world = this.#world;
    return (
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
