// Limits the memory of large runs. V8 lets its heap grow to four times the live data before it collects garbage, which
// suits small runs but takes gigabytes for a large swarm.

import process from 'node:process';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';

/** From each size of the process on, how far the heap may grow beyond the data that survived the last collection. */
const limits = [
  { bytes: 350e6, percent: 200 },
  { bytes: 850e6, percent: 70 },
];
const eventsPerCheck = 4_096;

/** Makes V8 collect garbage more often once a world has made the process large. */
export function limitHeapGrowth(world: SwarmWorld): void {
  let next = 0;
  world.watch({
    handled: () => {
      if (world.handled % eventsPerCheck !== 0) return;
      const limit = limits[next];
      if (limit === undefined || process.memoryUsage.rss() <= limit.bytes) return;
      next += 1;
      // Loaded here, because most runs never need it.
      process.getBuiltinModule('node:v8').setFlagsFromString(`--heap-growing-percent=${limit.percent}`);
    },
  });
}
