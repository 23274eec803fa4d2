// What runs beside a scenario while its calls let time pass: in a test, its properties and its fault schedule.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { Fibers } from '../base/fibers.ts';

export interface Background {
  readonly fibers: Fibers;
  readonly faults: {
    /** Starts the fault schedule. */
    begin(): void;
    /** Whether the schedule has yet to inject or repair something. */
    readonly isRunning: boolean;
  };
}

export function emptyBackground(swarm: Swarm): Background {
  return { fibers: new Fibers(swarm), faults: { begin: () => {}, isRunning: false } };
}
