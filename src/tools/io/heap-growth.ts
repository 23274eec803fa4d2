// Limits the memory of large runs. V8 lets its heap grow to four times the live data before it collects garbage, which
// suits small runs but takes gigabytes for a large swarm.

import process from 'node:process';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';

const largeProcessBytes = 350e6;
/** How far the heap of a large run may grow beyond the data that survived the last collection. */
const growthPercent = 70;
const eventsPerCheck = 4_096;

/** Makes V8 collect garbage more often once a world has made the process large. */
export function limitHeapGrowth(world: SwarmWorld): void {
  let isLimited = false;
  world.watch({
    handled: () => {
      if (isLimited || world.handled % eventsPerCheck !== 0) return;
      isLimited = process.memoryUsage.rss() > largeProcessBytes;
      // Loaded here, because most runs never need it.
      if (isLimited)
        process.getBuiltinModule('node:v8').setFlagsFromString(`--heap-growing-percent=${growthPercent}`);
    },
  });
}
