// Shrinks a failed run of a campaign (many runs of a user's test under injected faults) to a counterexample: the
// smallest fault schedule under which the test still fails in the same way.

import { EventBudget } from '../../lab/base/event-budget.ts';
import { isLasting } from '../../lab/observe/cause/outage-causes.ts';
import { isSameFailure, type PropertyFailure } from '../../lab/properties/failure.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { type FaultSchedule, parseSchedule, scheduleText } from '../../lab/session/faults/schedule.ts';
import type { LostZone } from '../../lab/session/faults/zones.ts';
import type { Session } from '../../lab/session/session.ts';
import type { CheckedRun } from '../run/check-test.ts';
import { checkDefinition, type TestDefinition } from '../run/check-test.ts';
import { type RerunLimits, rerunLimitsOf } from '../run/rerun-limits.ts';
import { lengthOf } from '../search/evidence.ts';
import { replaySeed, type SeedOutcome } from './outcome.ts';
import { harmfulRaces, type SavedCounterexample, servicesHit } from './saved.ts';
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

/** Undefined if the seed has passed, or its swarm was generated. */
export function failedRunOf(outcome: SeedOutcome): FailedRun | undefined {
  const { schedule, broken: failure } = outcome;
  if (failure === undefined || schedule === undefined) return undefined;
  return { seed: replaySeed(outcome), schedule: parseSchedule('schedule', schedule), failure };
}

/** Awaited before each run, with the used share of the step's events. False ends the step with its best result so far. */
export type MayContinue = (share: number) => Promise<boolean> | boolean;

/** Begins a step of a report. The returned function says whether the budget and `mayContinue` allow a further run. */
export function beginStep(budget: EventBudget, mayContinue: MayContinue): () => Promise<boolean> {
  const usedShare = budget.beginStep();
  return async () => usedShare() < 1 && (await mayContinue(usedShare()));
}

export interface ShrunkCounterexample extends Counterexample {
  /** The failing schedules that shrinking went through before this one, smallest first. */
  readonly larger: readonly FaultSchedule[];
  /** The only property that was monitored during shrinking. Undefined if all properties were monitored. */
  readonly focus: string | undefined;
}

/**
 * Shrinks a failed run while monitoring only the violated property, which is much faster, and confirms the result with
 * all properties. If that does not fail in the same way, it shrinks again and monitors all properties.
 * @returns undefined if the run does not fail in the same way again, for example because its files have changed
 */
export async function counterexampleOf(
  subject: TestDefinition,
  original: FailedRun,
  mayContinue: MayContinue,
): Promise<ShrunkCounterexample | undefined> {
  const budget = new EventBudget();
  const budgeted = { ...subject, budget };
  const shrinkWith = async (focus: string | undefined): Promise<ShrunkCounterexample | undefined> => {
    const failing: FaultSchedule[] = [];
    const mayShrink = beginStep(budget, mayContinue);
    /** Whether the smallest failing schedule so far has a cause that does not pass by itself. */
    let hasLasted = false;
    let limit: RerunLimits | undefined;
    let zones: readonly LostZone[] | undefined;
    /** The last run that failed in the same way, if it has monitored all properties. */
    let complete: Counterexample | undefined;
    /** How long the workload took under each schedule that has passed. An earlier `until` changes nothing. */
    const lengths = new Map<string, number>();
    const fails = async (schedule: FaultSchedule): Promise<boolean> => {
      const { until = 0, ...endless } = schedule;
      if (until <= (lengths.get(scheduleText(endless)) ?? -1)) return false;
      let hasAllMonitors = true;
      const onSession = ({ properties }: Session): void => {
        if (focus === undefined) return;
        properties.isMonitored = (property) => {
          hasAllMonitors &&= property === focus;
          return property === focus;
        };
      };
      const faults = fromSchedule(schedule);
      const checked = await checkDefinition(
        budgeted,
        { seed: original.seed, faults },
        { ...limit, onSession },
      );
      limit ??= rerunLimitsOf(checked);
      // With `scope.by`, the test is about the loss of whole zones, so shrinking never splits a zone.
      zones ??= subject.scope?.by === undefined ? [] : checked.run.session.faults.zones;
      const { broken } = checked;
      if (broken === undefined && until === 0) lengths.set(scheduleText(endless), lengthOf(checked.run));
      if (broken === undefined || !isSameFailure(broken, original.failure)) return false;
      // Reject a schedule with fewer targets if it turns a lasting outage into one that ends by itself. Shorter
      // faults are fine, because the report also follows the outage without the repair.
      const cause = checked.causes.of(broken);
      const lasts = cause !== undefined && isLasting(cause);
      if (hasLasted && !lasts && targetCount(schedule) < targetCount(failing[0] ?? schedule)) return false;
      hasLasted = lasts;
      failing.unshift(schedule);
      complete = hasAllMonitors ? { schedule, failure: broken, checked } : undefined;
      return true;
    };
    if (!(await fails(original.schedule))) return undefined;
    const schedule = await shrinkSchedule(original.schedule, fails, mayShrink, zones);
    const confirmed = complete ?? (await confirm(budgeted, { ...original, schedule }));
    return confirmed && { ...confirmed, larger: failing.slice(1), focus };
  };
  return (await shrinkWith(original.failure.property)) ?? (await shrinkWith(undefined));
}

function targetCount({ faults }: FaultSchedule): number {
  return faults.flatMap(({ targets }) => targets).length;
}

/** Repeats a run. Undefined if it does not fail in the same way. */
export async function confirm(
  subject: TestDefinition,
  { seed, schedule, failure }: FailedRun,
): Promise<Counterexample | undefined> {
  const checked = await checkDefinition(subject, { seed, faults: fromSchedule(schedule) });
  const { broken } = checked;
  return broken !== undefined && isSameFailure(broken, failure)
    ? { schedule, failure: broken, checked }
    : undefined;
}

/** Reruns a counterexample to fill in its `races`, and its `hit`: which service ran on each target machine. */
export async function withMeaning(
  subject: TestDefinition,
  saved: SavedCounterexample,
): Promise<SavedCounterexample> {
  const faults = fromSchedule(parseSchedule('a counterexample', saved.faults));
  const checked = await checkDefinition(subject, { seed: saved.seed, faults });
  const hit = servicesHit(checked, saved.property);
  return {
    ...saved,
    ...(Object.keys(hit).length > 0 && { hit }),
    ...harmfulRaces(checked.run.session.metRaces),
  };
}
