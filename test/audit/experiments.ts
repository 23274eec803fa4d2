// Runs an incident, or a variant of it, and says from the polled states what has happened.

import { fromSchedule } from '../../src/lab/session/faults/injector.ts';
import type { Session } from '../../src/lab/session/session.ts';
import { second } from '../../src/simulation/model/duration.ts';
import { type CheckOptions, checkDefinition } from '../../src/tools/run/check-test.ts';
import { scenarioWorkload } from '../../src/tools/run/scenario-workload.ts';
import { withSteps } from '../support/report-steps.ts';
import { type Incident, lastSecond, loopingImages, machinesOf, replicasOf, stepsBegin } from './incident.ts';
import { outagesIn, type Period, poll, type Snapshot, withPollsUntilNow } from './polling.ts';
import { type Ending, scenarioOf, scheduleOf } from './script.ts';

export function definitionOf(incident: Incident, ending: Ending) {
  const workload = scenarioWorkload(scenarioOf(incident, ending), { locate: () => 'incident.mjs' });
  return { workload, properties: [], ...withSteps() };
}

/**
 * Stops at the ending, so that the runner repairs no fault.
 * @param pollsFrom in seconds since `stepsBegin`. Polls cost more than the simulation does
 */
export async function runIncident(
  incident: Incident,
  ending: Ending,
  options: CheckOptions = {},
  pollsFrom = -1,
) {
  const end = (stepsBegin + ending.until) * second;
  let snapshots: readonly Snapshot[] = [];
  const checked = await checkDefinition(
    definitionOf(incident, ending),
    { seed: incident.seed, faults: fromSchedule(scheduleOf(incident), { mayMiss: true }) },
    {
      hasStory: false,
      stopsWhen: ({ swarm }) => swarm.world.now >= end,
      ...options,
      onSession: (session: Session) => {
        snapshots = poll(session.swarm, stepsBegin + pollsFrom);
        options.onSession?.(session);
      },
    },
  );
  return { checked, snapshots: withPollsUntilNow(snapshots, checked.run.session.swarm) };
}

export async function hostOfWeb(incident: Incident): Promise<string> {
  const { snapshots } = await runIncident(incident, { until: 0 });
  return snapshots.at(-1)?.containers.find(({ runs }) => runs)?.machine ?? 'worker1';
}

/** On a lossy link, each request takes random numbers that other messages would have had. */
function isDisturbedByRequests({ condition, steps }: Incident): boolean {
  return (
    condition === 'responds' && steps.some((step) => 'fault' in step && step.fault.kind === 'lossy-link')
  );
}

/** The polls of the end of a run. Both times are in seconds since `stepsBegin`. */
export async function pollsBetween(
  incident: Incident,
  from: number,
  until: number,
): Promise<readonly Snapshot[]> {
  const ending = { until, ...(isDisturbedByRequests(incident) && ({ observer: 'measure' } as const)) };
  return (await runIncident(incident, ending, {}, from)).snapshots;
}

/** The polled runs of the variants of one incident. None is made twice. */
export class Experiments {
  readonly #runs = new Map<string, { until: number; snapshots: readonly Snapshot[] }>();

  /** @param until in seconds since `stepsBegin` */
  async snapshotsOf(incident: Incident, until = lastSecond): Promise<readonly Snapshot[]> {
    const known = this.#runs.get(JSON.stringify(incident));
    if (known !== undefined && known.until >= until)
      return known.snapshots.filter(({ at }) => at <= stepsBegin + until);
    const { snapshots } = await runIncident(incident, {
      until,
      ...(isDisturbedByRequests(incident) && { observer: 'measure' }),
    });
    this.add(incident, until, snapshots);
    return snapshots;
  }

  add(incident: Incident, until: number, snapshots: readonly Snapshot[]): void {
    this.#runs.set(JSON.stringify(incident), { until, snapshots });
  }
}

/** What an outage is an outage of. `verdict` adds the rules of a property: a crash loop is one outage. */
export interface Symptom {
  readonly condition: Incident['condition'] | 'serves';
  readonly rules: 'verdict' | 'measurement';
}

export function holds(incident: Incident, { condition }: Symptom, snapshot: Snapshot): boolean {
  const healthy = snapshot.containers.filter(({ isHealthy }) => isHealthy);
  switch (condition) {
    case 'serves':
    case 'responds':
      return snapshot.containers.some(({ serves }) => serves);
    case 'one':
      return healthy.length >= 1;
    case 'quorum':
      return snapshot.hasQuorum;
    case 'all':
    case 'function':
    case 'invariant':
      return healthy.length >= replicasOf(incident);
    case 'spread':
      return new Set(healthy.map(({ machine }) => machine)).size >= machinesOf(incident);
  }
}

/** The exit codes of a container that a signal has stopped. */
const stopCodes = [0, 137, 143];

export function outagesOf(
  incident: Incident,
  symptom: Symptom,
  snapshots: readonly Snapshot[],
): readonly Period[] {
  const { rules, condition } = symptom;
  const wasHealthyAt = (time: number, id: string) =>
    snapshots.find(({ at }) => at >= time)?.containers.some((each) => each.taskId === id && each.isHealthy);
  const isTurn = (before: Snapshot, after: Snapshot, { from, isLoop }: Period): boolean =>
    rules === 'verdict' &&
    condition !== 'quorum' &&
    before.containers.some(({ taskId, image, isHealthy, isStopping, serves }) => {
      const next = after.containers.find((each) => each.taskId === taskId);
      // A container can also crash during its stop grace period.
      const hasCrashed = next?.phase === 'exited' && !(isStopping && stopCodes.includes(next.exitCode));
      const hasFailed = next?.health === 'unhealthy' || hasCrashed;
      const hasEnded =
        condition !== 'serves' ? hasFailed : isLoop ? !next?.serves : hasFailed || next?.hangs === true;
      // A container that has run through the outage is no attempt to end it.
      // One that has hung all along has not ended it either.
      const isAttempt = condition === 'serves' ? serves : !wasHealthyAt(from, taskId);
      return isHealthy && hasEnded && isAttempt && loopingImages.some((name) => image.startsWith(name));
    });
  return outagesIn(snapshots, (snapshot) => holds(incident, symptom, snapshot), isTurn);
}

/** The seconds of all outages that end after `from`. */
export function secondsDown(
  incident: Incident,
  symptom: Symptom,
  snapshots: readonly Snapshot[],
  from = 0,
): number {
  return outagesOf(incident, symptom, snapshots).reduce(
    (sum, each) => sum + (each.to > from ? each.to - each.from : 0),
    0,
  );
}
