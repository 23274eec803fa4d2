// Runs a test for `swarmlab run`: passes its output on, prints why it failed, and gives its exit code.

import { ScenarioFailure } from '../base/failure.ts';
import { formatTime } from '../base/time.ts';
import { explain } from '../explain/explain.ts';
import { explanationText } from '../explain/text.ts';
import { typedCommands } from '../explain/typed-commands.ts';
import type { Outcome } from '../lab/scenario.ts';
import { propertyFailureText } from '../properties/failure.ts';
import { checkText } from '../session/checks.ts';
import type { Session } from '../session/session.ts';
import { simulatorErrorText } from '../session/simulator-error.ts';
import type { RunOptions } from './scenario.ts';
import { runTest, type Test, type TestOptions } from './test.ts';

export interface ScriptOptions
  extends Pick<RunOptions, 'seed' | 'invariants' | 'trace' | 'onStart' | 'onPlan'>,
    Pick<TestOptions, 'onSession' | 'sharesSometimes' | 'keepsGoing' | 'skipsRepair'> {
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** The subject to explain once the run has ended. */
  readonly explain?: string;
  /** Ends the process if a single command computes without end. Default: false. */
  readonly watchdog?: boolean;
}

/** `seed` is that of the last world: `lab cluster --seed`, `lab seed` and `lab load-world` override the option. */
export interface ScriptOutcome extends Outcome {
  /** The exit status that bash would report. */
  readonly exitCode: number;
}

export async function runAndPrint(test: Test, options: ScriptOptions): Promise<ScriptOutcome> {
  let isAtLineStart = true;
  const tracked = (print: (text: string) => void) => (text: string) => {
    if (text !== '') isAtLineStart = text.endsWith('\n');
    print(text);
  };
  const [out, err] = [tracked(options.out), tracked(options.err)];
  const { session, failure, error, location, plan } = await runTest(test, { ...options, out, err });
  const stop =
    error === undefined ? failure?.wasStopped && failure.message : simulatorErrorText(error, session);
  if (error !== undefined && stop === undefined) throw error;
  const problems = [
    ...(stop === undefined ? [] : [`${location ?? `at ${formatTime(session.swarm.world.now)}`}: ${stop}`]),
    ...session.properties.failures.map(propertyFailureText),
    ...session.failedAssertions.map((check) =>
      check.place === undefined ? check.message : checkText(check),
    ),
    ...(session.faults.problem === undefined
      ? []
      : [`the faults were not tested: ${session.faults.problem}`]),
  ];
  if (stop !== undefined && !isAtLineStart) err('\n');
  for (const problem of problems) err(`${problem}\n`);
  const status = failure?.exitCode ?? Number(problems.length > 0);
  const explained = stop === undefined ? printExplanation(session, options) : 0;
  options.onPlan?.(plan() ?? session.plan);
  return outcomeOf(session, status || explained);
}

function outcomeOf(
  { beginning, properties, heldCount, timedOutWaits, unchecked }: Session,
  exitCode: number,
): ScriptOutcome {
  return {
    exitCode,
    seed: beginning.seed,
    ...properties.endOfRun,
    promises: heldCount,
    ...(timedOutWaits > 0 && { timedOutWaits }),
    ...(unchecked !== undefined && { unchecked }),
    passed: exitCode === 0,
    failure: exitCode === 0 ? undefined : `exit code ${exitCode}`,
    stack: undefined,
  };
}

/**
 * Prints the explanation that the options ask for, if any.
 *
 * @returns the exit code: 1 if the subject does not exist
 */
function printExplanation(session: Session, { explain: subject, out, err }: ScriptOptions): number {
  if (subject === undefined) return 0;
  try {
    out(`\n${explanationText(explain(session.swarm.world, subject, typedCommands(session.story)))}\n`);
    return 0;
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    err(`--explain ${subject}: ${error.message}\n`);
    return 1;
  }
}
