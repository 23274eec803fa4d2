// Runs a generated plan with all invariants, and records the coverage points that it reaches.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import type { Session } from '../../lab/session/session.ts';
import { RunAbandoned } from '../io/abandon.ts';
import { type CheckOptions, checkTest, failureOfError } from '../run/check-test.ts';
import { noFaults } from '../run/fault-counts.ts';
import { planWorkload } from '../run/plan-workload.ts';
import { CoverageTracker } from '../self-test/coverage.ts';
import type { Result } from './result.ts';

/** Runs a plan until it ends or a violation stops it. Errors during the run are reported in the result. */
export async function runAndCheck(
  plan: Plan,
  options: Pick<CheckOptions, 'invariants' | 'maxEvents'> = {},
): Promise<Result> {
  let coverage: CoverageTracker | undefined;
  const onSession = (session: Session): void => {
    coverage = new CoverageTracker(session.swarm);
    session.onWorldReplaced(() => coverage?.enter(session.swarm));
  };
  try {
    const test = { workload: planWorkload(plan), seed: plan.seed };
    const { run, broken, time, events, digest, faults } = await checkTest(test, {
      invariants: true,
      ...options,
      onSession,
    });
    const { exemptions } = run.session.checks;
    return {
      plan,
      ...{ broken, time, events, digest, faults },
      marks: [...(coverage?.reached ?? [])],
      ...(exemptions && { exemptions: [...exemptions] }),
      ...(coverage?.rarest !== undefined && { rarest: coverage.rarest }),
    };
  } catch (error) {
    if (error instanceof ScenarioFailure || error instanceof RunAbandoned) throw error;
    // The error came before the swarm had formed, so there is no run to report.
    return {
      plan,
      broken: failureOfError(error, 0),
      time: 0,
      events: 0,
      digest: '',
      faults: noFaults,
      marks: [],
    };
  }
}
