// The run of a seed without faults. It shows when faults can begin, what can fail, and which properties apply.

import { ScenarioFailure } from '../base/failure.ts';
import { minute, second } from '../model/duration.ts';
import { Quiescence } from '../observe/quiescence.ts';
import type { PropertyResult } from '../properties/result.ts';
import { type CheckedRun, checkSubject, type Subject } from '../run/check-test.ts';
import { failedCommandText, firstUnexplained } from '../run/failed-commands.ts';
import type { Workload } from '../run/workload.ts';
import type { FaultSource } from '../session/faults/injector.ts';
import { type Layout, layoutOf } from '../session/faults/layout.ts';
import type { Session } from '../session/session.ts';
import { type Outcome, outcomeOf } from '../sweep/outcome.ts';
import { forkOf } from './fork.ts';
import { type Moment, watchMoments } from './moments.ts';

export interface Baseline {
  readonly checked: CheckedRun;
  readonly outcome: Outcome;
  /** When a set fails, in microseconds since faults began. */
  readonly start: number;
  /** The swarm at that time. */
  readonly layout: Layout;
  /** The properties that have ended by then. */
  readonly ended: readonly PropertyResult[];
  /** The world at that time; undefined if runs have to start from scratch. */
  readonly fork?: Workload | undefined;
  /** Only with `lab faults begin`: the moments after that line. */
  readonly moments?: readonly Moment[];
}

/** In a swarm that keeps changing, faults begin after it has made no progress for this long. */
const settlingLimit = 5 * minute;

/** @throws ScenarioFailure if the workload itself fails */
export async function runBaseline(subject: Subject, seed: string): Promise<Baseline> {
  let seen: Omit<Baseline, 'checked' | 'outcome'> | undefined;
  const faults: FaultSource = function* (injector, session) {
    if (injector.isDuringWorkload) {
      seen = { ...observe(session), moments: watchMoments(session.swarm) };
      return;
    }
    const quiescence = new Quiescence(session.swarm, session.swarm.world.now);
    while (!quiescence.isReached() && quiescence.withoutProgressFor < settlingLimit)
      yield* injector.waitUntil(injector.elapsed + second);
    // So does the injector before a fault.
    session.swarm.advance(0);
    seen = { ...observe(session), fork: forkOf(session) };
  };
  const checked = await checkSubject(subject, { seed, faults });
  const { session, error } = checked.run;
  if (error instanceof ScenarioFailure) throw error;
  if (checked.workloadFailure !== undefined)
    throw new ScenarioFailure(
      `it fails even without faults, so fix that first: ${checked.workloadFailure.found}`,
    );
  const command = await firstUnexplained({ ...subject, seed, faults }, checked.failed);
  if (command !== undefined) throw new ScenarioFailure(failedCommandText(command));
  return { ...(seen ?? observe(session)), checked, outcome: outcomeOf(seed, checked) };
}

function observe({ swarm, faults, properties }: Session): Pick<Baseline, 'start' | 'layout' | 'ended'> {
  const inForce = new Set(properties.inForce.map(({ monitor }) => monitor.result));
  return {
    start: faults.elapsed,
    layout: layoutOf(swarm),
    ended: properties.results.filter((result) => !inForce.has(result)),
  };
}
