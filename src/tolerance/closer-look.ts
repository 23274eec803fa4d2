// A recovery near its limit may exceed it with another seed. So such a run is repeated with many more.

import type { Outcome } from '../sweep/outcome.ts';
import { runName } from '../sweep/run-name.ts';
import { type PlannedRun, type PropertyPlan, type SearchPlan, verdictFor } from './plan.ts';

/** A recovery is near its limit from this share of it. */
const nearShare = 0.6;

/**
 * The slowest run of a set with further seeds, if it is near the limit and none is violated. A shard sees only some
 * outcomes, but the slowest of all is also the slowest of its shard, so no run is missing in the end.
 * @param runs those of one set
 */
export function closerRuns(
  { closerSeeds = [] }: SearchPlan,
  { text, within }: PropertyPlan,
  runs: readonly PlannedRun[],
  outcomes: ReadonlyMap<string, Outcome>,
): readonly PlannedRun[] {
  let slowest: { readonly run?: PlannedRun; readonly time: number } = { time: nearShare * within };
  for (const run of runs) {
    const outcome = outcomes.get(run.name);
    const verdict = outcome && verdictFor(outcome, text);
    if (verdict?.verdict === 'violated') return [];
    if (verdict?.verdict === 'held' && verdict.recovery > slowest.time)
      slowest = { run, time: verdict.recovery };
  }
  const { run } = slowest;
  if (run === undefined || within === 0) return [];
  return closerSeeds.map((seed) => ({ ...run, seed, name: runName({ seed, faults: run.faults }) }));
}
