// The end of a run as `swarmlab run` reports it: why it failed, and its exit code.

import type { Outcome } from '../../lab/api/scenario.ts';
import { formatTime } from '../../lab/base/time.ts';
import { propertyFailureText } from '../../lab/properties/failure.ts';
import { type Check, checkText, handledFailures } from '../../lab/session/checks.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { simulatorErrorText } from '../../lab/session/simulator-error.ts';
import { plainSeed } from '../../simulation/sim/seed.ts';
import { withRefusal } from './refused-plan.ts';
import { runTest, type Test, type TestOptions, type TestRun } from './test.ts';

export interface ScriptOptions extends TestOptions {
  readonly seed: string;
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** Called after the run with a plan that replays it. */
  readonly onPlan?: (plan: Plan) => void;
}

/** `seed` is that of the last world: `lab cluster --seed`, `lab seed` and `lab load-world` override the option. */
export interface ScriptOutcome extends Outcome {
  /** The exit status that bash would report. */
  readonly exitCode: number;
  /** How many assertions of a passing run were false, with the failure handled. Absent if none. */
  readonly handledFailures?: number;
}

/** Runs a test, and prints why it failed after the workload's own output. */
export async function runAndPrint(test: Test, options: ScriptOptions): Promise<ScriptOutcome> {
  let isAtLineStart = true;
  const tracked = (print: (text: string) => void) => (text: string) => {
    if (text !== '') isAtLineStart = text.endsWith('\n');
    print(text);
  };
  const [out, err] = [tracked(options.out), tracked(options.err)];
  const run = await runTest(test, { ...options, out, err });
  for (const line of problemLines(run)) err(`${isAtLineStart ? '' : '\n'}${line}\n`);
  options.onPlan?.(withRefusal(run.plan() ?? run.session.plan, run));
  return scriptOutcome(run);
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
  const { properties, failedAssertions, faults } = session;
  // A script may hide the error that a fault has caused.
  const stop = stopText(run) ?? (faults.schedule.faults.length > 0 ? run.failure?.message : undefined);
  return [
    ...(stop === undefined ? [] : [`${location}: ${stop}`]),
    ...properties.failures.map((failure) => {
      const line = properties.lines.get(failure);
      return `${line === undefined ? '' : `${line}: `}${propertyFailureText(failure)}`;
    }),
    ...failedAssertions.map(assertionLine),
    ...(faults.problem === undefined ? [] : [`the faults were not tested: ${faults.problem}`]),
    ...(run.strictProblem === undefined ? [] : [run.strictProblem]),
    ...(run.failure?.advice ?? []),
  ];
}

export function assertionLine(check: Check): string {
  return check.place === undefined ? check.message : checkText(check);
}

export function scriptOutcome(run: TestRun): ScriptOutcome {
  const { beginning, properties, heldCount, timedOutWaits, unchecked, notSimulated } = run.session;
  const exitCode = run.failure?.exitCode ?? Number(problemLines(run).length > 0);
  const handled = exitCode === 0 ? handledFailures(run.session) : 0;
  return {
    exitCode,
    seed: plainSeed(beginning.seed),
    ...properties.endOfRun,
    assertions: heldCount + properties.heldBesideFailure,
    promises: heldCount + properties.heldBesideFailure,
    ...(timedOutWaits > 0 && { timedOutWaits }),
    ...(handled > 0 && { handledFailures: handled }),
    ...(unchecked !== undefined && { unchecked }),
    ...notSimulated.member,
    passed: exitCode === 0,
    failure: exitCode === 0 ? undefined : `exit code ${exitCode}`,
    stack: undefined,
  };
}
