// Judges one property for one set of failing machines or zones, from all runs of that set.

import { isProperSubsequence } from '../../lab/base/subsets.ts';
import { zonesMember } from '../../lab/session/faults/zones.ts';
import type { PlannedRun } from '../search/cases/named-sets.ts';
import type { Verdict } from '../sweep/evidence.ts';
import { type Judgement, judge } from '../sweep/judge.ts';
import type { Failure, RunOutcome, RunVerdict } from '../sweep/outcome.ts';
import { verdictFor, workloadProperty } from './plan.ts';
import type { Counterexample, FailureSet } from './result.ts';

/** `outcome` is undefined if the run is missing, as after an interruption. */
export type RunWithOutcome = PlannedRun & { readonly outcome: RunOutcome | undefined };

export interface SetRuns {
  readonly set: FailureSet;
  readonly runs: readonly RunWithOutcome[];
  /** The runs with extra seeds, made if a recovery came close to the time limit (a near miss). */
  readonly nearMisses: readonly RunWithOutcome[];
}

type HeldRun = PlannedRun & Extract<RunVerdict, { verdict: 'held' }>;
export type FailedRun = PlannedRun & Failure & Pick<RunOutcome, 'zones'>;

export interface SetJudgement {
  readonly setRuns: SetRuns;
  readonly verdict: Verdict;
  /** All its runs, each once. */
  readonly runs: readonly RunWithOutcome[];
  readonly held: readonly HeldRun[];
  readonly violated: readonly FailedRun[];
}

/** @param text the property */
export function judgeSet(setRuns: SetRuns, text: string): SetJudgement {
  // Remove duplicates: a run for a near miss may have the same seed as a run for a further placement.
  const byName = new Map([...setRuns.runs, ...setRuns.nearMisses].map((run) => [run.name, run]));
  const runs = [...byName.values()];
  const held: HeldRun[] = [];
  const violated: FailedRun[] = [];
  for (const { outcome, ...planned } of runs) {
    if (outcome === undefined) continue;
    const run = { ...planned, faults: outcome.schedule ?? planned.faults, ...verdictFor(outcome, text) };
    if (run.verdict === 'held') held.push(run);
    if (run.verdict === 'violated') violated.push({ ...run, ...zonesMember(outcome.zones) });
  }
  const { properties, workload } = judgeRuns(runs, [text], /* isPart */ true);
  const { verdict } = properties.find(({ property }) => property === text) ?? workload;
  return { setRuns, verdict, runs, held, violated };
}

/** @param isPart the runs are only part of the search, so they need not hit what a property depends on */
export function judgeRuns(
  runs: readonly RunWithOutcome[],
  texts: readonly string[],
  isPart: boolean,
): Judgement {
  const properties = texts.filter((text) => text !== workloadProperty);
  return judge(
    { runs: runs.map(({ name }) => name), properties, isUnderFaults: true, isPart },
    runs.flatMap(({ outcome }) => outcome ?? []),
  );
}

/** A set is not tried if a part of it fails already. */
export function isSkipped(set: FailureSet, failing: readonly FailureSet[]): boolean {
  return failing.some((other) => isProperSubsequence(other, set));
}

export function failingSeedsOf({ violated }: SetJudgement): readonly string[] {
  return [...new Set(violated.map(({ seed }) => seed))];
}

export type Conditions = Pick<Counterexample, 'dependsOnPlacement' | 'dependsOnLeader' | 'dependsOnMoment'>;

/** Finds from the set's other runs whether the violation in `example` needs a placement, leader or moment. */
export function conditionsOf(judgement: SetJudgement, example: FailedRun): Conditions {
  const { held, violated } = judgement;
  const dependsOnMoment = example.moment !== undefined;
  const dependsOnLeader =
    example.hitsLeader !== undefined &&
    violated.every(({ hitsLeader }) => hitsLeader === example.hitsLeader) &&
    held.some(({ hitsLeader }) => hitsLeader === !example.hitsLeader);
  // Placement matters if a comparable run held with a seed that never failed.
  const heldAlike = held.filter(
    ({ moment, hitsLeader }) =>
      (moment !== undefined) === dependsOnMoment && hitsLeader === example.hitsLeader,
  );
  const failingSeeds = failingSeedsOf(judgement);
  const dependsOnPlacement = heldAlike.some(({ seed }) => !failingSeeds.includes(seed));
  return { dependsOnPlacement, dependsOnLeader, dependsOnMoment };
}
