// A recovery near its limit may exceed it with another seed. So such a run is repeated with many more.

import type { RunOutcome } from '../sweep/outcome.ts';
import { runName } from '../sweep/run-name.ts';
import { type PlannedRun, type PropertyPlan, type SearchPlan, verdictFor } from './plan.ts';

/** From which share of its limit a recovery gets how many further seeds, in all. Each look follows the one before. */
export const looks = [
  { share: 0.6, seeds: 30 },
  { share: 0.9, seeds: 200 },
] as const;

/**
 * The slowest run of a set with further seeds, if it is near the limit and none is violated. A shard sees only some
 * outcomes, but the slowest of all is also the slowest of its shard, so no run is missing in the end.
 * @param runs those of one set
 */
export function closerRuns(
  { closerSeeds = [] }: SearchPlan,
  { text, within }: PropertyPlan,
  runs: readonly PlannedRun[],
  outcomes: ReadonlyMap<string, RunOutcome>,
): readonly PlannedRun[] {
  const run = slowestOf(runs, text, outcomes)?.run;
  let closer: readonly PlannedRun[] = [];
  if (run === undefined || within === 0) return closer;
  for (const { share, seeds } of looks) {
    const time = slowestOf([run, ...closer], text, outcomes)?.time ?? 0;
    if (time <= share * within || !closer.every(({ name }) => outcomes.has(name))) break;
    closer = closerSeeds
      .slice(0, seeds)
      .map((seed) => ({ ...run, seed, name: runName({ seed, faults: run.faults }) }));
  }
  return closer;
}

/** @returns undefined if a run violates the property, or none has an outage */
function slowestOf(
  runs: readonly PlannedRun[],
  text: string,
  outcomes: ReadonlyMap<string, RunOutcome>,
): { readonly run: PlannedRun; readonly time: number } | undefined {
  let slowest: ReturnType<typeof slowestOf>;
  for (const run of runs) {
    const outcome = outcomes.get(run.name);
    const verdict = outcome && verdictFor(outcome, text);
    if (verdict?.verdict === 'violated') return undefined;
    if (verdict?.verdict === 'held' && verdict.recovery > (slowest?.time ?? 0))
      slowest = { run, time: verdict.recovery };
  }
  return slowest;
}
