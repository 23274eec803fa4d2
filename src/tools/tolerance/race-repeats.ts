// A tolerance search reports both sides of a race, so the repeat with the harmful side (search/harmful-sides.ts)
// is a run with a name and an outcome of its own.

import { listOf } from '../../lab/base/wording.ts';
import { parseSchedule, scheduleText } from '../../lab/session/faults/schedule.ts';
import { type RaceName, raceNames, races } from '../../simulation/model/races.ts';
import { readSteps, stepsText } from '../search/case.ts';
import type { PlannedRun } from '../search/cases/named-sets.ts';
import { luckyRaces, withHarmfulSide } from '../search/harmful-sides.ts';
import type { RunOutcome } from '../sweep/outcome.ts';
import { runName } from '../sweep/run-name.ts';
import { verdictFor } from './plan.ts';
import type { FailureSet } from './result.ts';

/** Appends the repeats of each run that met a race, and in which the workload or some property held. */
export function withRaceRepeats(
  runs: readonly PlannedRun[],
  outcomes: ReadonlyMap<string, RunOutcome>,
): readonly PlannedRun[] {
  const repeats = runs.flatMap((run) => {
    const outcome = outcomes.get(run.name);
    if (outcome === undefined) return [];
    const hasHeld = [outcome.workload, ...outcome.properties].some(({ verdict }) => verdict === 'held');
    const lucky = hasHeld ? luckyRaces(outcome.races ?? []) : [];
    return raceNames.flatMap((race) => {
      const repeat = repeatOf(run, race);
      // A stored shard may have the outcomes of repeats without saying which races a run met.
      return lucky.includes(race) || outcomes.has(repeat.name) ? repeat : [];
    });
  });
  return [...runs, ...repeats];
}

function repeatOf(run: PlannedRun, race: RaceName): PlannedRun {
  const steps = readSteps(run.faults);
  const schedule = parseSchedule('the faults of a run', steps?.at(-1) ?? run.faults);
  const forced = scheduleText(withHarmfulSide(schedule, race));
  const faults = steps === undefined ? forced : stepsText(steps.with(-1, forced));
  return { ...run, faults, name: runName({ seed: run.seed, faults }) };
}

/** Names the sets that break a property in some runs, and only on the harmful side of a race. */
export function raceNotes(
  property: string,
  failing: readonly {
    readonly set: FailureSet;
    readonly runs: readonly { readonly outcome: RunOutcome | undefined }[];
  }[],
): readonly string[] {
  return raceNames.flatMap((race) => {
    const isHarmed = (outcome: RunOutcome) =>
      outcome.races?.some(({ name, isHarmful }) => name === race && isHarmful);
    const sets = failing.flatMap(({ set, runs }) => {
      const outcomes = runs.flatMap(({ outcome }) => outcome ?? []);
      const having = (verdict: string) =>
        outcomes.filter((each) => verdictFor(each, property).verdict === verdict);
      const violated = having('violated');
      return violated.length > 0 && violated.every(isHarmed) && having('held').length > 0
        ? set.join('+')
        : [];
    });
    if (sets.length === 0) return [];
    return `${JSON.stringify(property)} is broken by ${listOf(sets, 6)} only when ${races[race].harm()}, as happens in some real runs`;
  });
}
