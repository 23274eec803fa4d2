// Turns a failed run of a campaign into a counterexample for the report, by shrinking and diagnosing the run.

import { quoted } from '../../../lab/base/shell-words.ts';
import type { MayContinue } from '../../../tools/campaign/counterexample.ts';
import type { SeedOutcome } from '../../../tools/campaign/outcome.ts';
import type { SeedFailure } from '../../../tools/campaign/report/report.ts';
import type { RunFailure } from '../../../tools/diagnosis/diagnose.ts';
import type { UserTest } from '../../../tools/diagnosis/user-test.ts';
import { Progress } from '../../../tools/io/progress.ts';
import type { Run } from '../../../tools/report/rerun.ts';
import { optionalStep } from '../../../tools/run/optional-step.ts';
import { mayDiagnose } from '../ending.ts';

/**
 * Repeats and shrinks failed runs. A run is either a user's workload with a fault schedule, or a generated
 * plan.
 */
export interface Replayer {
  /** Returns the command line that repeats a run, or undefined if the shard does not record its test. */
  readonly command: (outcome: SeedOutcome) => string | undefined;
  /** Returns undefined if the run cannot be repeated in this process. */
  readonly run: (found: SeedFailure) => Run | undefined;
  /** Returns the failure with its log, and with the smallest schedule or plan in its outcome. */
  readonly shrink: (found: SeedFailure, steps: ShrinkSteps) => Promise<SeedFailure>;
  /** Adds the outage and the odds to a failure without shrinking it. Absent if runs have no fault schedule. */
  readonly examine?: (found: SeedFailure, mayContinue: MayContinue) => Promise<SeedFailure>;
}

interface ShrinkSteps {
  readonly mayContinue: MayContinue;
  readonly mayFix: NonNullable<UserTest['mayContinue']>;
  /** Receives the failure as soon as its faults and its outage are known. */
  readonly onShrunk: (found: RunFailure) => void;
}

interface Options {
  /** `skip` leaves the runs as they are, and `examine` only adds their outages and odds. */
  readonly shrinking: 'run' | 'skip' | 'examine';
  readonly onShrunk?: ShrinkSteps['onShrunk'] | undefined;
}

/**
 * Shrinks and diagnoses a failed run. A signal stops the shrinking, and the smallest run so far is returned.
 * @returns undefined for a run that has passed
 */
export async function investigate(
  outcome: SeedOutcome,
  replayer: Replayer,
  { shrinking, onShrunk }: Options,
): Promise<SeedFailure | undefined> {
  const { broken: failure } = outcome;
  if (failure === undefined) return undefined;
  const replayOf = (each: SeedOutcome): string =>
    replayer.command(each) ?? `swarmlab campaign FILE --seeds ${quoted(each.seed)}`;
  const progress = new Progress();
  const step = async (share: number, activity: string): Promise<boolean> => {
    progress.draw(share, `${activity} ${JSON.stringify(failure.property)}`);
    return await mayDiagnose();
  };
  const steps: ShrinkSteps = {
    mayContinue: (share) => step(share, 'shrinking the counterexample of'),
    mayFix: (share) => step(share, 'looking for a fix for'),
    onShrunk: (found) => {
      progress.end();
      onShrunk?.(found);
    },
  };
  const mayTry: MayContinue = (share) => step(share, 'trying other seeds for');
  const original = { failure, outcome, replay: replayOf(outcome) };
  const found = await optionalStep<SeedFailure>('shrink the faults', original, async () => {
    if (shrinking === 'skip') return original;
    if (shrinking === 'run') return await replayer.shrink(original, steps);
    return replayer.examine && (await mayDiagnose()) ? await replayer.examine(original, mayTry) : original;
  });
  progress.end();
  return { ...found, replay: replayOf(found.outcome), run: replayer.run(found) };
}
