// The periods in which a service that had been up had no healthy container, other than those told to stop.

import type { ContainerTracker } from '../running.ts';
import type { Downtime } from './swarm-event.ts';

export class Downtimes {
  readonly #tracker: ContainerTracker;
  /** By the name of each service that should be up: `starting` until it first is, or since when it is down. */
  readonly #services = new Map<string, 'starting' | 'up' | number>();
  readonly #ended: Downtime[] = [];
  #version = -1;

  constructor(tracker: ContainerTracker) {
    this.#tracker = tracker;
  }

  /** @param shouldBeUp false for a job, and for a service that is removed or scaled to 0 */
  set(service: string, shouldBeUp: boolean): void {
    if (!shouldBeUp) this.#services.delete(service);
    else if (!this.#services.has(service)) this.#services.set(service, 'starting');
    this.#version = -1;
  }

  /** Call it after every event. @returns whether a downtime has ended */
  update(now: number): boolean {
    if (this.#services.size === 0 || this.#version === this.#tracker.versionWithStops) return false;
    this.#version = this.#tracker.versionWithStops;
    const before = this.#ended.length;
    for (const [service, state] of this.#services) {
      const isUp = this.#tracker.count(service).healthy > this.#tracker.countStopping(service);
      if (isUp && typeof state === 'number') this.#ended.push({ service, from: state, to: now });
      if (isUp || state === 'up') this.#services.set(service, isUp ? 'up' : now);
    }
    return this.#ended.length > before;
  }

  /** Prepends earlier downtimes. */
  recall(downtimes: readonly Downtime[]): void {
    this.#ended.unshift(...downtimes);
  }

  list(): readonly Downtime[] {
    return [...this.#ended];
  }
}
