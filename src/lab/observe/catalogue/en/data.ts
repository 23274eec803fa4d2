// English text that says where a service's data is. Explanations, the story (the event log) and the headline use it.

import type { Whereabouts } from '../../data/incidents.ts';

export function whereaboutsText({ fate, place, machine }: Whereabouts): string {
  return {
    kept: `the data in ${place} stays on ${machine}`,
    'in its container': `the data in ${place} is still in the old container on ${machine}`,
    'ends with its container': `the data in ${place} ended with its container on ${machine}`,
    'volume removed': `the volume ${place} was removed from ${machine}`,
    'disk erased': `the disk of ${machine} was erased, and ${place} with it`,
    emptied: `${place} was emptied on ${machine}`,
    'lost in a crash': `${machine} crashed before files of ${place} had reached its disk`,
    'under old hostname': `the data on ${machine} is stored under the hostname of the old container, and each container gets a new hostname`,
  }[fate];
}
