// Finds the races of Docker that have caused a failure. A race counts only if the failure needs its harmful side.

import { groupsOf } from '../../lab/base/groups.ts';
import type { Cause } from '../../lab/observe/cause/cause.ts';
import { isSameFailure, type PropertyFailure } from '../../lab/properties/failure.ts';
import type { MetRace } from '../../lab/session/races.ts';
import type { Session } from '../../lab/session/session.ts';
import { races } from '../../simulation/model/races.ts';
import type { TestDefinition } from '../run/check-test.ts';
import { canRepeat, rerunLimitsOf } from '../run/rerun-limits.ts';
import type { CheckedFailure } from './diagnose.ts';
import { replayOf } from './user-test.ts';

/** Returns the races that caused a failure. It reruns the test with the harmless side of each suspected race. */
export async function racesBehind(
  subject: TestDefinition,
  found: CheckedFailure,
  cause: Cause | undefined,
): Promise<readonly MetRace[]> {
  const { checked, failure } = found;
  const { beginning, faults } = checked.run.session;
  const { schedule } = faults;
  const confirmed: MetRace[] = [];
  for (const race of suspects(found, cause)) {
    if (!canRepeat(checked)) break;
    const { name } = race;
    const sides = [
      ...(schedule.races ?? []).filter((each) => each.name !== name),
      { name, mode: 'never' } as const,
    ];
    const replay = replayOf(subject, beginning.seed, { ...schedule, races: sides });
    const { workloadFailure, run } = await replay((each) => ({
      ...each,
      ...rerunLimitsOf(checked),
      keepsGoing: true,
    }));
    const failsAgain = [workloadFailure, ...run.session.properties.failures].some((each) =>
      isSameFailure(each, failure),
    );
    // The race also counts if the rerun still took its harmful side, which a workload can force itself.
    if (!failsAgain || harmsIn(run.session, failure).some((each) => each.name === name)) confirmed.push(race);
  }
  return confirmed;
}

/** For each race that may explain the failure, the last time before the failure that it took its harmful side. */
function suspects({ checked, failure }: CheckedFailure, cause: Cause | undefined): readonly MetRace[] {
  if (failure.verdict === 'not tested' || (cause && !('service' in cause))) return [];
  const service = cause?.service.spec.name;
  const { session } = checked.run;
  const harms = harmsIn(session, failure).filter(({ name, subject }) => {
    const { subjectKind, isHarmBrief } = races[name];
    if (subjectKind === 'service' && subject !== (service ?? subject)) return false;
    return !isHarmBrief || session.faults.schedule.races?.some((each) => each.name === name);
  });
  return groupsOf(harms.toReversed(), ({ name }) => name).map(([latest]) => latest);
}

function harmsIn({ metRaces }: Session, failure: PropertyFailure): readonly MetRace[] {
  return metRaces.filter(({ isHarmful, at }) => isHarmful && at <= failure.at);
}

/**
 * Returns the races whose harm lasts. The search for a fix must not tune settings against them, because that would only
 * make the seeds miss the race. A race with a brief harm counts as a cause only if the fault schedule forces it, so a
 * fix has to pass with its harmful side anyway.
 */
export function lastingRaces(confirmed: readonly MetRace[] = []): readonly MetRace[] {
  return confirmed.filter(({ name }) => !races[name].isHarmBrief);
}
