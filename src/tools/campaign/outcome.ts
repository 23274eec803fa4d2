// The outcome of one seed of a campaign. It is a line of the `--json` output, so the keys are fixed.

import type { PropertyFailure } from '../../lab/properties/failure.ts';
import { scheduleText } from '../../lab/session/faults/schedule.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { readSeed } from '../../lab/session/seed-format.ts';
import { plainSeed } from '../../simulation/sim/seed.ts';
import type { CheckedRun } from '../run/check-test.ts';
import {
  type Failure,
  held,
  type Observation,
  outcomeOf,
  type RunOutcome,
  type RunVerdict,
} from '../sweep/outcome.ts';

export interface SeedOutcome extends RunOutcome {
  readonly seed: string;
  readonly passed: boolean;
  /** When the run ended, in microseconds of virtual time. */
  readonly time: number;
  /** How many events the simulation handled. */
  readonly events: number;
  /** A hash of those events. Runs with the same digest were identical. */
  readonly digest: string;
  /** The rare situations that the run reached. Only the self-test records them. */
  readonly marks: readonly string[];
  /** Only in the self-test: the exemptions without which the swarm would not count as settled. */
  readonly exemptions?: readonly string[];
  /** The name of the case, if the fault search chose this run's faults (search/case.ts). */
  readonly case?: string;
  /** The ID of the campaign. The command adds it when it prints the line. */
  readonly campaign?: string;
  /** Only for a seed that failed: its first failure. */
  readonly broken?: PropertyFailure;
  /** Only for a seed that failed: the record of its run, unless its world was saved without commands. */
  readonly plan?: Plan;
}

/** Whether the run replays a saved counterexample. Other runs are cases, or have their seed as their name. */
export function isSaved(outcome: SeedOutcome): boolean {
  return outcome.run !== outcome.seed && outcome.case === undefined;
}

/** The seed that repeats a failed run. Only the plan of a stored run says whether its seed has the suffix `@1.1`. */
export function replaySeed({ seed, plan }: SeedOutcome): string {
  return plan !== undefined && plainSeed(plan.seed) === seed ? readSeed(plan.seed, plan.seedFormat) : seed;
}

/**
 * A seed passes only if its cases pass too. If its random run has passed, this returns its first failed case
 * instead.
 */
export function withFailedCase(outcome: SeedOutcome, cases: readonly SeedOutcome[]): SeedOutcome {
  const failed = cases.find(({ seed, passed }) => seed === outcome.run && !passed);
  return outcome.passed && failed !== undefined ? { ...failed, run: outcome.run } : outcome;
}

export function seedOutcome(seed: string, checked: CheckedRun): SeedOutcome {
  const { run, broken, time, events, digest } = checked;
  const plan = broken && run.plan();
  return {
    seed,
    passed: broken === undefined,
    time,
    events,
    digest,
    marks: [],
    schedule: scheduleText(run.session.faults.schedule),
    ...outcomeOf(seed, checked),
    ...(broken && { broken }),
    ...(plan && { plan: isInPlan(broken, run) ? plan : { ...plan, unrecorded: broken.found } }),
  };
}

/** Whether a replay of the plan shows the failure. A plan lacks a script's exit code and a scenario's functions. */
function isInPlan(
  { property }: PropertyFailure,
  { session, failure, error, location }: CheckedRun['run'],
): boolean {
  const result = session.properties.results.find(({ text }) => text === property);
  if (result !== undefined) return result.condition !== undefined;
  if (error !== undefined || location === undefined || failure?.isInPlan) return true;
  return session.checks.failed.some(({ kind }) => kind === 'assertion');
}

export function verdictOfFailure(failure: PropertyFailure | undefined): RunVerdict {
  if (failure === undefined) return held;
  return { verdict: failure.verdict ?? 'violated', at: failure.at, cause: failure.found };
}

export function violationsOf({ properties }: SeedOutcome): readonly (Observation & Failure)[] {
  return properties.flatMap((each) => (each.verdict === 'violated' ? each : []));
}
