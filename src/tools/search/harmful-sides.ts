// A run that has taken the harmless side of a race (simulation/model/races.ts) may have passed by luck, so a
// search repeats it with the harmful side. It forces one race at a time, because one harmful side can hide
// another: a rollback that comes early cancels the extra slot.
// In a campaign, the repeats are part of the same run, so shards need no coordination.

import { fromSchedule } from '../../lab/session/faults/injector.ts';
import type { FaultSchedule, ScheduledRace } from '../../lab/session/faults/schedule.ts';
import type { Session } from '../../lab/session/session.ts';
import { type RaceName, raceNames, races, type SystemFacts } from '../../simulation/model/races.ts';
import {
  type CheckedRun,
  type CheckOptions,
  checkDefinition,
  type TestDefinition,
} from '../run/check-test.ts';
import type { SideTaken } from '../sweep/outcome.ts';

/** The races whose harmless side was taken at least once. */
export function luckyRaces(met: readonly SideTaken[]): readonly RaceName[] {
  return raceNames.filter((name) =>
    met.some((each) => each.name === name && !each.isHarmful && !each.isIncidental),
  );
}

/** The races that a planned loss of a machine forces at once, from the moment of the loss. */
export function racesOfLoss(system: SystemFacts): readonly ScheduledRace[] {
  return raceNames
    .filter((name) => races[name].isForcedInLosses?.(system))
    .map((name) => ({ name, mode: 'always', start: 0 }));
}

/** The sides that make a new swarm behave like one with a history. */
export const historySides: readonly ScheduledRace[] = raceNames
  .filter((name) => races[name].history !== undefined)
  .map((name) => ({ name, mode: 'always' }));

export function withHarmfulSide(schedule: FaultSchedule, name: RaceName): FaultSchedule {
  const start = races[name].forcedFrom === 'start' ? undefined : schedule.faults.at(-1)?.start;
  const race: ScheduledRace = { name, mode: 'always', ...(start !== undefined && { start }) };
  return { ...schedule, races: [...(schedule.races ?? []), race] };
}

/** The races that the run has met, and whose side `withHarmfulSide` can still change. */
export function racesInReach({ metRaces, faults }: Session): readonly SideTaken[] {
  const last = faults.schedule.faults.at(-1);
  const since = last === undefined ? 0 : (faults.beganAt ?? 0) + last.start;
  return metRaces.filter(({ name, at }) => races[name].forcedFrom === 'start' || at >= since);
}

/** The schedules with which a search repeats a run. */
export function harmfulSchedules(session: Session): readonly FaultSchedule[] {
  const { schedule } = session.faults;
  return luckyRaces(racesInReach(session))
    .filter((name) => !schedule.races?.some((each) => each.name === name))
    .map((name) => withHarmfulSide(schedule, name));
}

/** @returns the first repeat that fails, or else the given run with its `repeats` */
export async function tryHarmfulSides(
  subject: TestDefinition,
  checked: CheckedRun,
  options: CheckOptions = {},
): Promise<CheckedRun> {
  if (checked.broken !== undefined) return checked;
  const { session } = checked.run;
  const repeats: CheckedRun[] = [];
  for (const schedule of harmfulSchedules(session)) {
    const faults = fromSchedule(schedule, { mayMiss: true });
    const repeat = await checkDefinition(subject, { seed: session.beginning.seed, faults }, options);
    if (repeat.broken !== undefined) return repeat;
    repeats.push(repeat);
  }
  return repeats.length === 0 ? checked : { ...checked, repeats };
}
