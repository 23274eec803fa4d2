// Measures outages with the monitor of a property that has no limit.

import type { Probe } from '../../../lab/properties/conditions/probe.ts';
import { Monitor } from '../../../lab/properties/monitor.ts';
import type { PropertyResult } from '../../../lab/properties/result.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { second } from '../../../simulation/model/duration.ts';

export class Gauge {
  readonly #monitor: Monitor;

  constructor(probe: Probe, { world }: Swarm) {
    const result: PropertyResult = {
      text: '',
      operator: 'always',
      within: Number.POSITIVE_INFINITY,
      wasTrue: false,
      outages: [],
    };
    this.#monitor = new Monitor(result, probe, world, () => {});
    this.#monitor.start();
    this.#monitor.endStartup();
  }

  sample(): void {
    this.#monitor.sample();
  }

  get isMet(): boolean {
    return this.#monitor.metSince !== undefined;
  }

  /** In seconds, including an outage that has not ended. */
  get outages(): { readonly total: number; readonly longest: number } {
    const { result, now } = this.#monitor;
    const lengths = result.outages.map(({ from, to = now }) => (to - from) / second);
    return { total: lengths.reduce((sum, length) => sum + length, 0), longest: Math.max(0, ...lengths) };
  }
}
