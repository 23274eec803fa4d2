// The user's own test, in a form that the search for a fix can repeat with changed services or machines. A fix is
// reported as tested only if this test passes with it. Each kind of test, such as a campaign, implements `UserTest`.

import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { type FaultSchedule, isEmptySchedule, parseSchedule } from '../../lab/session/faults/schedule.ts';
import { type CheckedRun, checkDefinition, type TestDefinition } from '../run/check-test.ts';
import type { FaultOptions } from '../search/fault-options.ts';
import { caveatsOf } from '../sweep/caveats.ts';
import { judge } from '../sweep/judge.ts';
import { hasFailed, outcomeOf, type RunOutcome } from '../sweep/outcome.ts';
import { type CaveatOptions, reviewed } from '../sweep/review.ts';

/** Applies a fix to a test, as the test's author would. */
export type Change = (subject: TestDefinition) => TestDefinition;

/** Repeats one run, with the same seed and faults. */
export type Replay = (change: Change) => Promise<CheckedRun>;

/** Receives each run of a test. It throws to end the test early. */
export type OnRun = (outcome: RunOutcome, replay: Replay) => Promise<void>;

export interface UserTest {
  /** The words that follow "Tested in" in a report, such as `the same campaign`. */
  readonly name: string;
  /** Set if the user's test may have more runs than `repeat` makes. No fix is then called tested. */
  readonly isPart?: boolean;
  /** Set if the test makes only one run. Its report then has a smaller budget. */
  readonly isOneRun?: boolean;
  /** Set if the test is a command, to which the user can add `--set`. */
  readonly takesSet?: boolean | undefined;
  /** Which machines the test lets fail together. Absent if the user has chosen each fault. */
  readonly faults?: FaultOptions | undefined;
  /** The faults that the user has chosen. A failed run has only those that came before its failure. */
  readonly schedule?: FaultSchedule | undefined;
  /** Awaited between two runs, with the used share of its events. False ends the search for a fix, as after Ctrl-C. */
  readonly mayContinue?: (share: number) => Promise<boolean> | boolean;
  /**
   * Makes the runs of the test with a change.
   * @param made the runs that have just been replayed with this change, and need not be made again
   * @returns whether the test passes. It can fail without a failed run, for example if no run checked a property
   */
  repeat(change: Change, onRun: OnRun, made?: readonly CheckedRun[]): Promise<boolean>;
}

export function replayOf(subject: TestDefinition, seed: string, schedule: FaultSchedule | string): Replay {
  return (change) => {
    const parsed = typeof schedule === 'string' ? parseSchedule('the faults of a run', schedule) : schedule;
    // A fault may miss: a change may have moved a task off the machine on which it was to be killed.
    const faults = isEmptySchedule(parsed) ? undefined : fromSchedule(parsed, { mayMiss: true });
    return checkDefinition(change(subject), { seed, faults });
  };
}

/** The test to repeat after `--bail` has stopped a search: only the failed run, with its faults before shrinking. */
export function failingRun(
  subject: TestDefinition,
  seed: string,
  schedule: FaultSchedule | string,
  faults: FaultOptions | undefined,
): UserTest {
  const replay = replayOf(subject, seed, schedule);
  return {
    name: 'the failing run only',
    isPart: true,
    faults,
    repeat: async (change, onRun) => {
      const outcome = outcomeOf(seed, await replay(change));
      await onRun(outcome, replay);
      return !hasFailed(outcome);
    },
  };
}

/** Whether runs pass as one test. `options` says which caveats (warnings about a passed test) make it fail. */
export function passTogether(
  outcomes: readonly RunOutcome[],
  isUnderFaults: boolean,
  options: CaveatOptions,
): boolean {
  const judgement = judge({ runs: outcomes.map(({ run }) => run), isUnderFaults }, outcomes);
  return reviewed(judgement, caveatsOf(judgement, undefined), options).verdict === 'held';
}

/** A test without a search: one run for each seed, under the faults that the user has given. */
export function givenRuns(
  subject: TestDefinition,
  seeds: readonly string[],
  schedule: FaultSchedule | undefined,
  options: CaveatOptions,
): UserTest {
  return {
    name: seeds.length === 1 ? 'this run only' : `the same ${seeds.length} seeds`,
    isOneRun: seeds.length === 1,
    schedule,
    repeat: async (change, onRun, made = []) => {
      const outcomes: RunOutcome[] = [];
      for (const seed of seeds) {
        const replay: Replay = (each) =>
          checkDefinition(each(subject), { seed, faults: schedule && fromSchedule(schedule) });
        // Reuse a replayed run only if neither it nor the test has faults, because a replay lets a fault miss.
        const same = made.find(
          ({ run: { session } }) => !schedule && !session.faults.hasSource && session.beginning.seed === seed,
        );
        const outcome = outcomeOf(seed, same ?? (await replay(change)));
        outcomes.push(outcome);
        await onRun(outcome, replay);
      }
      return passTogether(outcomes, (schedule?.faults.length ?? 0) > 0, options);
    },
  };
}
