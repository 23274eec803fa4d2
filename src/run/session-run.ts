// What the script runner and the plan runner share. Both run commands in a session, so they add output
// streams to the options of a scenario run, and an exit code to its outcome.

import { ScenarioFailure } from '../base/failure.ts';
import { explain } from '../explain/explain.ts';
import { explanationText } from '../explain/text.ts';
import { typedCommands } from '../explain/typed-commands.ts';
import type { Outcome } from '../lab/scenario.ts';
import type { Session } from '../session/session.ts';
import type { RunOptions } from './scenario.ts';

export interface ScriptOptions
  extends Pick<RunOptions, 'seed' | 'invariants' | 'trace' | 'onStart' | 'onPlan' | 'recordsWaits'> {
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

export function outcomeOf(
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
export function printExplanation(session: Session, { explain: subject, out, err }: ScriptOptions): number {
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
