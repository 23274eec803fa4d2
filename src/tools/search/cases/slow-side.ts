// A node that joins an overlay network can lose a race, and then waits 30 s. The slow side of a run is the
// same run with every such race lost. A tolerance search reports both outcomes, so it repeats each run that
// had a race on its slow side. A campaign's losses run only the slow side (losses.ts).

import { joinRacesSince } from '../../../lab/observe/join-races.ts';
import { parseSchedule, scheduleText } from '../../../lab/session/faults/schedule.ts';
import type { Session } from '../../../lab/session/session.ts';
import type { RunOutcome } from '../../sweep/outcome.ts';
import { runName } from '../../sweep/run-name.ts';
import { readSteps, stepsText } from '../case.ts';
import type { PlannedRun } from './named-sets.ts';

/**
 * Whether a node had a race since the last fault, and whether any was lost. Earlier faults need no check,
 * because each is the last fault of a shorter sequence, which has its own runs.
 */
export function joinRaceOf({ swarm, faults }: Session): Pick<RunOutcome, 'joinRace'> {
  const last = faults.schedule.faults.at(-1);
  const races = last === undefined ? [] : joinRacesSince(swarm, (faults.beganAt ?? 0) + last.start);
  return races.length === 0 ? {} : { joinRace: races.some(({ isLost }) => isLost) ? 'lost' : 'won' };
}

/** Appends the slow side of each run that had a race and in which the workload or some property held. */
export function withSlowSide(
  runs: readonly PlannedRun[],
  outcomes: ReadonlyMap<string, RunOutcome>,
): readonly PlannedRun[] {
  const slowSides = runs.flatMap((run) => {
    const outcome = outcomes.get(run.name);
    if (outcome === undefined) return [];
    const slow = slowSideOf(run);
    const hasHeld = [outcome.workload, ...outcome.properties].some(({ verdict }) => verdict === 'held');
    // The shards of 0.7.0 have the outcomes of slow sides, but no `joinRace`.
    return (outcome.joinRace !== undefined && hasHeld) || outcomes.has(slow.name) ? slow : [];
  });
  return [...runs, ...slowSides];
}

function slowSideOf(run: PlannedRun): PlannedRun {
  const steps = readSteps(run.faults);
  const schedule = parseSchedule('the faults of a run', steps?.at(-1) ?? run.faults);
  const slow = scheduleText({ ...schedule, slowJoinsAt: schedule.faults.at(-1)?.start ?? 0 });
  const faults = steps === undefined ? slow : stepsText(steps.with(-1, slow));
  return { ...run, faults, name: runName({ seed: run.seed, faults }) };
}
