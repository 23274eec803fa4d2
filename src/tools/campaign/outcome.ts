// The outcome of one seed of a campaign. It is a line of the `--json` output, so the keys are fixed.

import { groupsOf } from '../../lab/base/groups.ts';
import type { PropertyFailure } from '../../lab/properties/failure.ts';
import { scheduleText } from '../../lab/session/faults/schedule.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import type { CheckedRun } from '../run/check-test.ts';
import type { CoveragePoint } from '../self-test/coverage.ts';
import type { Result } from '../self-test/result.ts';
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
  /** Virtual time, microseconds. */
  readonly time: number;
  readonly events: number;
  readonly digest: string;
  readonly marks: readonly CoveragePoint[];
  /** As in `Result`. */
  readonly exemptions?: readonly string[];
  /** The ID of the campaign. The command adds it when it prints the line. */
  readonly campaign?: string;
  /** Only for a seed that failed: its first failure. */
  readonly broken?: PropertyFailure;
  /** Only for a seed that failed: the record of its run, unless its world was saved without commands. */
  readonly plan?: Plan;
}

/** Whether it is the run of a saved counterexample, which has the seed with which that was found. */
export function isSaved({ run, seed }: SeedOutcome): boolean {
  return run !== seed;
}

export function seedOutcome(seed: string, checked: CheckedRun): SeedOutcome {
  const { run, broken, time, events, digest } = checked;
  const plan = broken && run.plan();
  return {
    ...{ seed, passed: broken === undefined, time, events, digest, marks: [] },
    schedule: scheduleText(run.session.faults.schedule),
    ...outcomeOf(seed, checked),
    ...(broken && { broken }),
    ...(plan && { plan }),
  };
}

/** A generated plan brings its own properties and faults, so it succeeds or fails as a whole. */
export function outcomeOfGenerated(seed: string, result: Result): SeedOutcome {
  const { broken, plan, time, events, digest, marks, exemptions, faults } = result;
  return {
    ...{ seed, passed: broken === undefined, time, events, digest, marks },
    ...(exemptions && { exemptions }),
    ...{ run: seed, faults, properties: [], workload: verdictOfFailure(broken) },
    ...(broken && { broken, plan }),
  };
}

export function verdictOfFailure(failure: PropertyFailure | undefined): RunVerdict {
  return failure ? { verdict: failure.verdict ?? 'violated', at: failure.at, cause: failure.found } : held;
}

/**
 * The first seed that failed in each way. Failures of the script's own machine come last, and count as one way.
 * @param outcomes in the order of their seeds
 */
export function firstFailures(outcomes: readonly SeedOutcome[]): readonly SeedOutcome[] {
  const firsts = groupsOf(
    outcomes.filter(({ broken }) => broken !== undefined),
    ({ broken }) => broken?.ownMachine ?? [broken?.promise, broken?.location],
  ).map(([first]) => first);
  const rank = ({ broken }: SeedOutcome): number => Number(broken?.ownMachine !== undefined);
  return firsts.sort((one, other) => rank(one) - rank(other));
}

/** As `firstFailures`, with one seed for all properties that lack the quorum, or wait for the same machines. */
export function firstOfEachCause(outcomes: readonly SeedOutcome[]): readonly SeedOutcome[] {
  return groupsOf(firstFailures(outcomes), (outcome) => {
    const { causeKind, waitsFor } =
      violationsOf(outcome).find(({ property }) => property === outcome.broken?.promise) ?? {};
    return causeKind === 'no quorum' || causeKind === 'no node' ? [causeKind, waitsFor] : outcome.run;
  }).map(([first]) => first);
}

export function violationsOf({ properties }: SeedOutcome): readonly (Observation & Failure)[] {
  return properties.flatMap((each) => (each.verdict === 'violated' ? each : []));
}
