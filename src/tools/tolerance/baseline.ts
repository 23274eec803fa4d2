// A tolerance search makes sets of machines fail, to find how many failures a property survives. It first
// runs the workload (the user's script or scenario) without faults, once for each seed. That run is the
// baseline. It shows when faults can begin, which machines can fail, and which properties apply.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import type { PropertyResult } from '../../lab/properties/result.ts';
import { type FaultSource, fromSchedule } from '../../lab/session/faults/injector.ts';
import { scheduleText } from '../../lab/session/faults/schedule.ts';
import type { Session } from '../../lab/session/session.ts';
import { type CheckedRun, checkDefinition, type TestDefinition } from '../run/check-test.ts';
import { failedCommandText, firstUnexplained } from '../run/failed-commands.ts';
import type { Workload } from '../run/workload.ts';
import { type Placement, placementOf } from '../search/arrangement.ts';
import { type Moment, watchMoments } from '../search/cases/moments.ts';
import { forkOf } from '../search/fork.ts';
import { harmfulSchedules } from '../search/harmful-sides.ts';
import { settle } from '../search/steps.ts';
import { outcomeOf, type RunOutcome } from '../sweep/outcome.ts';

export interface Baseline {
  readonly checked: CheckedRun;
  readonly outcome: RunOutcome;
  /** The same run on the harmful side of each race that it met. Each is named by its schedule. */
  readonly repeats: readonly RunOutcome[];
  /** The swarm at the earliest time for a fault: at `lab faults begin`, or else the same as `settled`. */
  readonly first: Sight;
  /** The swarm once the workload has ended and it is quiet. */
  readonly settled: Sight;
  /** A copy of the run in that quiet state; undefined if other runs have to start from scratch. */
  readonly fork: Workload | undefined;
  /** Only with `lab faults begin`: the time of each later Raft commit, container start and stop. */
  readonly moments: readonly Moment[] | undefined;
}

/** A snapshot of the swarm, taken at a time when other runs will inject their faults. */
interface Sight extends Placement {
  /** That time, in microseconds since faults could begin. */
  readonly start: number;
  /** The properties that are no longer monitored by then. */
  readonly ended: readonly PropertyResult[];
}

/** @throws ScenarioFailure if the workload itself fails */
export async function runBaseline(subject: TestDefinition, seed: string): Promise<Baseline> {
  let first: Sight | undefined;
  let settled: Sight | undefined;
  let fork: Workload | undefined;
  let moments: readonly Moment[] | undefined;
  // This fault source injects nothing. It only takes the snapshots.
  const faults: FaultSource = function* (injector, session) {
    if (injector.isDuringWorkload) [first, moments] = [snapshotOf(session), watchMoments(session.swarm)];
    yield* settle(session);
    [settled, fork] = [snapshotOf(session), forkOf(session)];
  };
  const checked = await checkDefinition(subject, { seed, faults });
  const { session, error, failure } = checked.run;
  if (error instanceof ScenarioFailure) throw error;
  if (checked.workloadFailure !== undefined)
    throw new ScenarioFailure(
      [
        `it fails even without faults, so fix that first: ${checked.workloadFailure.found}`,
        ...(failure?.advice ?? []),
      ].join('\n'),
    );
  const failedCommand = await firstUnexplained({ ...subject, seed, faults }, checked);
  if (failedCommand !== undefined) throw new ScenarioFailure(failedCommandText(failedCommand));
  settled ??= snapshotOf(session);
  const repeats: RunOutcome[] = [];
  for (const harmful of harmfulSchedules(session)) {
    const schedule = { ...harmful, until: settled.start };
    const repeat = await checkDefinition(subject, { seed, faults: fromSchedule(schedule) });
    repeats.push(outcomeOf(scheduleText(schedule), repeat));
  }
  return {
    first: first ?? settled,
    settled,
    fork,
    moments,
    checked,
    repeats,
    outcome: outcomeOf(seed, checked),
  };
}

function snapshotOf(session: Session): Sight {
  const { faults, properties } = session;
  const inForce = new Set(properties.inForce.map(({ monitor }) => monitor.result));
  return {
    start: faults.elapsed,
    ...placementOf(session),
    ended: properties.results.filter((result) => !inForce.has(result)),
  };
}
