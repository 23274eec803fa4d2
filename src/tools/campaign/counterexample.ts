// The counterexample of a campaign: the smallest fault schedule under which the user's workload still fails in
// the same way.

import { isSameFailure, type PropertyFailure } from '../../lab/properties/failure.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { type FaultSchedule, parseSchedule } from '../../lab/session/faults/schedule.ts';
import type { Session } from '../../lab/session/session.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import type { CheckedRun } from '../run/check-test.ts';
import { checkSubject, type Subject } from '../run/check-test.ts';
import type { SeedOutcome } from './outcome.ts';
import { noteHits, type SavedCounterexample } from './saved.ts';
import { shrinkSchedule } from './shrink-schedule.ts';

export interface Counterexample {
  readonly schedule: FaultSchedule;
  readonly failure: PropertyFailure;
  /** The run under that schedule. */
  readonly checked: CheckedRun;
  /**
   * The world just before the last repair that came too late for the property. A shrunk fault ends as early as it
   * can, so by the time of the violation the world shows the recovery, and no longer the cause.
   */
  readonly beforeRepair?: SwarmWorld;
}

export interface FailedRun {
  readonly seed: string;
  readonly schedule: FaultSchedule;
  readonly failure: PropertyFailure;
}

/** Undefined if the seed has passed, or its swarm was generated. */
export function failedRunOf({ seed, schedule, broken: failure }: SeedOutcome): FailedRun | undefined {
  if (failure === undefined || schedule === undefined) return undefined;
  return { seed, schedule: parseSchedule('schedule', schedule), failure };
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
  return (await shrinkingSteps(subject, found, mayContinue))?.[0];
}

/** As `counterexampleOf`, followed by the larger ones that it was shrunk from. */
export async function shrinkingSteps(
  subject: Subject,
  found: FailedRun,
  mayContinue: () => Promise<boolean> | boolean,
): Promise<readonly [Counterexample, ...Counterexample[]] | undefined> {
  const attempt = async (schedule: FaultSchedule, limit = {}): Promise<Counterexample | undefined> => {
    let last: SwarmWorld | undefined;
    const onSession = (session: Session): void => {
      session.faults.onLine = (_, isRepair) => {
        if (isRepair && outageOf(session, found.failure) !== undefined) last = session.swarm.world.fork();
      };
    };
    const checked = await checkSubject(
      subject,
      { seed: found.seed, faults: fromSchedule(schedule) },
      { ...limit, onSession },
    );
    const { broken, run } = checked;
    if (broken === undefined || !isSameFailure(broken, found.failure)) return undefined;
    const since = outageOf(run.session, broken) ?? Number.POSITIVE_INFINITY;
    return { schedule, failure: broken, checked, ...(last && last.now >= since && { beforeRepair: last }) };
  };
  const first = await attempt(found.schedule);
  if (first === undefined) return undefined;
  const steps: [Counterexample, ...Counterexample[]] = [first];
  const fails = async (schedule: FaultSchedule): Promise<boolean> => {
    const next = await attempt(schedule, eventLimitOf(first.checked));
    if (next !== undefined) steps.unshift(next);
    return next !== undefined;
  };
  await shrinkSchedule(found.schedule, fails, mayContinue);
  return steps;
}

/** Runs a counterexample once more, to see what its faults hit. */
export async function withMeaning(
  subject: Subject,
  found: SavedCounterexample,
): Promise<SavedCounterexample> {
  const hit = new Map<string, string>();
  const faults = fromSchedule(parseSchedule('a counterexample', found.faults));
  const onSession = (session: Session): void => noteHits(session, found.property, hit);
  await checkSubject(subject, { seed: found.seed, faults }, { onSession });
  return hit.size === 0 ? found : { ...found, hit: Object.fromEntries(hit) };
}

/** Under another schedule, a script may wait for a day. */
export function eventLimitOf({ run }: CheckedRun): { readonly maxEvents: number } {
  return { maxEvents: 4 * run.session.swarm.world.handled + 100_000 };
}

/** When the property's current outage began; undefined if it has none. */
function outageOf({ properties }: Session, { promise }: PropertyFailure): number | undefined {
  const outage = properties.results.find(({ text }) => text === promise)?.outages.at(-1);
  return outage?.to === undefined ? outage?.from : undefined;
}
