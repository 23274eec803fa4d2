// The end of a run as `swarmlab run` reports it: why it failed, and its exit code.

import type { Outcome } from '../../lab/api/scenario.ts';
import { formatTime } from '../../lab/base/time.ts';
import { propertyFailureText } from '../../lab/properties/failure.ts';
import { type Check, checkText, handledFailures } from '../../lab/session/checks.ts';
import { InvariantWatch } from '../../lab/session/invariant-watch.ts';
import { simulatorErrorText } from '../../lab/session/simulator-error.ts';
import { plainSeed } from '../../simulation/sim/seed.ts';
import type { TestRun } from './test.ts';

/** `seed` is the last world's seed: `lab cluster --seed`, `lab seed` and `lab load-world` override the option. */
export interface ScriptOutcome extends Outcome {
  /** The exit status that bash would report. */
  readonly exitCode: number;
  /** How many assertions and waits of a passing run have failed, with the failure handled. Absent if none. */
  readonly handledFailures?: number;
}

/**
 * Why the run was stopped, if the workload has not said so itself.
 * @throws an error that is neither the workload's nor the simulator's
 */
export function stopText({ session, failure, error }: TestRun): string | undefined {
  if (error === undefined) return failure?.wasStopped && failure.message;
  const text = simulatorErrorText(error, session);
  if (text === undefined) throw error;
  return text;
}

/** The reasons for a failure that the workload has not printed itself. */
export function problemLines(run: TestRun): readonly string[] {
  const { session, location = `at ${formatTime(session.swarm.world.now)}` } = run;
  const { properties, checks, faults } = session;
  // A script may hide the error that a fault has caused.
  const stop = stopText(run) ?? (faults.schedule.faults.length > 0 ? run.failure?.message : undefined);
  return [
    ...(stop === undefined ? [] : [`${location}: ${stop}`]),
    ...properties.failures.map((failure) => {
      const line = properties.lines.get(failure);
      return `${line === undefined ? '' : `${line}: `}${propertyFailureText(failure)}`;
    }),
    ...checks.failed.map(assertionLine),
    ...(faults.problem === undefined ? [] : [`the faults were not tested: ${faults.problem}`]),
    ...(run.strictProblem === undefined ? [] : [run.strictProblem]),
    ...(run.failure?.advice ?? []),
  ];
}

export function assertionLine(check: Check): string {
  return check.place === undefined ? check.message : checkText(check);
}

export function scriptOutcome(run: TestRun): ScriptOutcome {
  const { beginning, properties, heldCount, notSimulated } = run.session;
  const { unchecked } = run.session.feature(InvariantWatch);
  const exitCode = run.failure?.exitCode ?? Number(problemLines(run).length > 0);
  const handled = exitCode === 0 ? handledFailures(run.session) : 0;
  return {
    exitCode,
    seed: plainSeed(beginning.seed),
    ...properties.endOfRun,
    assertions: heldCount + properties.heldBesideFailure,
    ...(handled > 0 && { handledFailures: handled }),
    ...(unchecked !== undefined && { unchecked }),
    ...notSimulated.member,
    passed: exitCode === 0,
    failure: exitCode === 0 ? undefined : `exit code ${exitCode}`,
    stack: undefined,
  };
}
