// The counterexample of a campaign: the smallest fault schedule under which the user's workload still fails in
// the same way.

import { fromSchedule } from '../session/faults/injector.ts';
import type { FaultSchedule } from '../session/faults/schedule.ts';
import { isSameFailure, type PropertyFailure } from '../session/properties/failure.ts';
import type { CheckedRun } from './check-test.ts';
import { checkSubject, type Subject } from './random-run.ts';
import { shrinkSchedule } from './shrink-schedule.ts';

export interface Counterexample {
  readonly schedule: FaultSchedule;
  readonly failure: PropertyFailure;
  /** The run under that schedule. */
  readonly checked: CheckedRun;
}

export interface FailedRun {
  readonly seed: string;
  readonly schedule: FaultSchedule;
  readonly failure: PropertyFailure;
}

/**
 * @param mayContinue awaited before each further run; false keeps the smallest schedule so far
 * @returns undefined if the run does not fail in the same way again, as after its files have changed
 */
export async function counterexampleOf(
  subject: Subject,
  found: FailedRun,
  mayContinue: () => Promise<boolean> | boolean,
): Promise<Counterexample | undefined> {
  const attempt = async (schedule: FaultSchedule, limit = {}): Promise<Counterexample | undefined> => {
    const checked = await checkSubject(subject, { seed: found.seed, faults: fromSchedule(schedule) }, limit);
    const { broken } = checked;
    return broken && isSameFailure(broken, found.failure)
      ? { schedule, failure: broken, checked }
      : undefined;
  };
  let smallest = await attempt(found.schedule);
  if (smallest === undefined) return undefined;
  // Under another schedule, a script may wait for a day.
  const limit = { maxEvents: 4 * smallest.checked.run.session.swarm.world.handled + 100_000 };
  const fails = async (schedule: FaultSchedule): Promise<boolean> => {
    const next = await attempt(schedule, limit);
    smallest = next ?? smallest;
    return next !== undefined;
  };
  await shrinkSchedule(found.schedule, fails, mayContinue);
  return smallest;
}
