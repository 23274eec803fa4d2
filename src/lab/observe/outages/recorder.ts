// Finds the outages of a condition: the periods in which it is false. Properties, measurements, explanations, the
// timeline and the stack check all record them here. A verdict adds its own rules on top (properties/monitor.ts).

import { minute, second } from '../../../simulation/model/duration.ts';
import type { Phase } from './phases.ts';

/**
 * For how long an outage is followed before it counts as one that does not end. The longest recovery of Swarm is that
 * of a silent manager, after 16 minutes (R-R243).
 */
export const outageHorizon = 20 * minute;

/** A stretch of virtual time, in microseconds. */
export interface Outage {
  readonly from: number;
  /** Absent if it has not ended. */
  to?: number;
  /** Only in a measurement: when the end of its world, or the final repair, has cut it short. */
  cutAt?: number;
  /** Only in a measurement, once it has ended or was cut short. */
  phases?: readonly Phase[];
}

/** It keeps all its state in its arguments, which are plain data, so that a copy of a world can continue. */
export class OutageRecorder {
  /** Oldest first. */
  readonly outages: Outage[];
  readonly #state: { outage?: Outage };

  /** @param state its `outage` is the current or latest one */
  constructor(outages: Outage[] = [], state: { outage?: Outage } = {}) {
    this.outages = outages;
    this.#state = state;
  }

  /** The outage that is in progress. */
  get open(): Outage | undefined {
    const { outage } = this.#state;
    return outage?.to === undefined ? outage : undefined;
  }

  /** Call it whenever the condition may have changed. @returns the outage that has just begun or ended */
  record(isTrue: boolean, now: number): Outage | undefined {
    const { open } = this;
    if (isTrue === (open === undefined)) return undefined;
    if (open !== undefined) open.to = now;
    else {
      this.#state.outage = { from: now };
      this.outages.push(this.#state.outage);
    }
    return this.#state.outage;
  }

  /** In seconds, with an open outage until `now`. */
  seconds(now: number): { readonly total: number; readonly longest: number } {
    const lengths = this.lengths(now).map((length) => length / second);
    return { total: lengths.reduce((sum, each) => sum + each, 0), longest: Math.max(0, ...lengths) };
  }

  /** The length of each outage in microseconds, and of an open one until `now`. */
  lengths(now: number): readonly number[] {
    return this.outages.map(({ from, to, cutAt }) => (cutAt ?? to ?? now) - from);
  }
}
