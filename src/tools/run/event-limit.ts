// Limits a rerun of a test. Under other faults, or with a changed service, a script may wait for a day.

import type { CheckedRun } from './check-test.ts';

export interface EventLimit {
  readonly maxEvents: number;
}

/** @param original the run that is repeated */
export function eventLimitOf(original: CheckedRun): EventLimit {
  return { maxEvents: 4 * original.run.session.swarm.world.handled + 100_000 };
}
