// Wraps a trial, one failure or operation of the stack check, as a workload that the test runner can execute.
// It runs the trial's commands and faults in a copy of the deployed swarm, and observes the services and
// their addresses (URLs and published ports) under light load.

import { describedData } from '../../../lab/observe/data/mounts.ts';
import { DataObserver, type DataUse } from '../../../lab/observe/data/observer.ts';
import { OutageRecorder } from '../../../lab/observe/outages/recorder.ts';
import { Quiescence, quietPeriod } from '../../../lab/observe/quiescence.ts';
import type { Property } from '../../../lab/properties/conditions/condition.ts';
import { isTrue } from '../../../lab/properties/conditions/probe.ts';
import { createProbe } from '../../../lab/properties/conditions/probes.ts';
import type { Plan } from '../../../lab/session/plan/plan.ts';
import type { Session } from '../../../lab/session/session.ts';
import { Terminals } from '../../../lab/shell/terminals.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { millisecond, parseDuration, second } from '../../../simulation/model/duration.ts';
import { sampleInterval, settleTime } from '../../project/deploy/settle.ts';
import type { ProjectAddress } from '../../project/routes/addresses.ts';
import type { StackService } from '../../project/services/services.ts';
import { startupTime, updateTime } from '../../project/services/timing.ts';
import type { Workload } from '../../run/workload.ts';
import { playStep } from '../../search/steps.ts';
import { type AddressObservation, AddressObserver } from './address-observer.ts';
import { hasUpdateEnded, type ServiceObservation, ServiceObserver } from './service-observer.ts';
import { type Detection, DetectionObserver } from './time-bounds.ts';
import type { Trial, TrialAction } from './trials.ts';

/** The state that trials start from. */
export interface TrialBase {
  readonly session: Session;
  /** The services to observe. */
  readonly services: readonly StackService[];
  /** The addresses to observe, except those that the requests to single services already cover. */
  readonly addresses: readonly ProjectAddress[];
}

export interface TrialRecord {
  /** By name. */
  readonly services: ReadonlyMap<string, ServiceObservation>;
  /** What the services did with their data. */
  readonly data: readonly DataUse[];
  /** How requests to each address fared. Empty in trials that the report's address table does not show. */
  readonly addresses: readonly AddressObservation[];
  /** How long the managers took to mark a lost machine down. Undefined if that did not happen. */
  readonly detection: Detection | undefined;
  /** Seconds without a leader that reaches a majority; Infinity if a step ended without one. */
  readonly leaderless: number;
  /** The duration of the trial, in seconds. */
  readonly took: number;
  /** The number of simulated events, which measures its cost. */
  readonly events: number;
  /** All commands since the world was created. */
  readonly plan: Plan;
}

/** When the trial begins in its plan, in microseconds. */
export function startOf({ plan, took }: TrialRecord): number {
  return parseDuration(plan.until ?? '0s') - Math.round(took * second);
}

/** The longest time for one step, in addition to the startup time of the slowest image. */
const stepTimeout = 300 * second;

/** The check does not wait for an update that is configured to take longer than this. */
const maxUpdateTime = 1800 * second;

/** The time for the host paths added for the trials to reach the disks, so that they survive a power cut. */
const syncTime = 50 * millisecond;

/** The wait after a step of `arrangement`, for a task to be replaced or for a proxy to poll. */
const moveTime = 20 * second;

/** How long a bad image is observed after its update has ended. */
const badImageTime = 15 * second;

export function trialWorkload(
  trial: Trial,
  base: TrialBase,
  properties: readonly Property[],
  onEnd: (record: TrialRecord) => void,
): Workload {
  return {
    setup: { cluster: { managers: 1 }, fresh: true },
    start: (session) => ({
      location: () => undefined,
      run: async () => {
        session.copy(base.session);
        const terminals = new Terminals({ session, print: () => {} });
        if (trial.leader !== undefined) {
          perform({ faults: `lead ${trial.leader}` }, session, terminals);
          await terminals.advance(session.swarm.world.now + quietPeriod, () => true);
        }
        for (const step of trial.arrangement ?? []) {
          for (const action of step) perform(action, session, terminals);
          const time = moveTime + Math.max(0, ...base.services.map(startupTime));
          await terminals.advance(session.swarm.world.now + time, () => true);
        }
        if (trial.group === 'power cut')
          await terminals.advance(session.swarm.world.now + syncTime, () => true);
        for (const property of properties) session.properties.add(property);
        onEnd(await playSteps(trial, { ...base, session }, terminals));
        return undefined;
      },
    }),
  };
}

/** Each step ends when the swarm has settled or stalled, or after a timeout. */
async function playSteps(
  { steps, touched, group, isRelease }: Trial,
  { session, services, addresses }: TrialBase,
  terminals: Terminals,
): Promise<TrialRecord> {
  const { swarm } = session;
  const { world } = swarm;
  const { now: began, handled } = world;
  const names = swarm.machines.map(({ name }) => name);
  // Clients send from machines that the trial spares, if there are any.
  const spared = touched.length === names.length ? names : names.filter((name) => !touched.includes(name));
  const data = new DataObserver(world, { covers: (name) => describedData(world, name).length > 0 });
  // A release judges only addresses, so remove each `probe`, which sends requests to a single service.
  const observers = services.map(
    (service) =>
      new ServiceObserver(swarm, isRelease ? { ...service, probe: undefined } : service, services, data),
  );
  const byName = new Map(observers.map((each) => [each.service.name, each]));
  const isInAddressTable = isRelease || group === 'deploy' || group === 'machine lost';
  const addressObservers = isInAddressTable
    ? addresses.map((address) => new AddressObserver(swarm, address, services))
    : [];
  const [lostMachine] = group === 'machine lost' ? touched : [];
  const detection = lostMachine === undefined ? undefined : new DetectionObserver(swarm, lostMachine);
  const quorum = createProbe({ kind: 'has quorum' }, session, 'always');
  const leaderless = new OutageRecorder();
  leaderless.record(isTrue(quorum), began);
  const updateTimes = /image|update/.test(group) ? services.map(updateTime) : [];
  const timeout =
    stepTimeout +
    Math.max(0, ...services.map(startupTime), ...updateTimes.filter((time) => time <= maxUpdateTime));
  let [lastUnhealthyAt, lastUpdatingAt, hadLeader] = [began, began, true];

  const observe = async (): Promise<void> => {
    await terminals.advance(world.now + sampleInterval, () => true);
    leaderless.record(isTrue(quorum), world.now);
    detection?.sample();
    for (const observer of observers) observer.sample(spared);
    for (const observer of addressObservers) observer.sample((name) => byName.get(name)?.isHealthy ?? true);
    if (leaderless.open || [...observers, ...addressObservers].some(({ isHealthy }) => !isHealthy))
      lastUnhealthyAt = world.now;
    if (group !== 'bad image' || !areUpdatesOver(swarm, services)) lastUpdatingAt = world.now;
  };
  // A step is over if nothing changes any more, if all has been healthy for `settleTime`, or `badImageTime`
  // after the updates to a bad image have ended. In other trials, `lastUpdatingAt` is always the present.
  const isOver = (quiescence: Quiescence): boolean =>
    quiescence.isReached() ||
    world.now - lastUnhealthyAt > settleTime ||
    world.now - lastUpdatingAt > badImageTime;

  for (const step of steps) {
    const start = world.now;
    for (const action of step) {
      while (world.now < start + (action.after ?? 0) * second) await observe();
      perform(action, session, terminals);
    }
    // The machines of a power cut come back one after the other.
    while (group === 'power cut' && session.faults.isRunning) await observe();
    const quiescence = new Quiescence(swarm);
    const deadline = world.now + timeout;
    lastUnhealthyAt = world.now;
    do await observe();
    while ((!isOver(quiescence) || terminals.isBusy) && world.now < deadline);
    hadLeader &&= leaderless.open === undefined;
    for (const observer of observers) observer.endStep(swarm.state());
  }
  return {
    services: new Map(observers.map((each) => [each.service.name, each.observed(swarm.state())])),
    data: data.uses,
    addresses: addressObservers.map(({ observed }) => observed),
    detection: detection?.observed,
    leaderless: hadLeader ? leaderless.seconds(world.now).total : Number.POSITIVE_INFINITY,
    took: (world.now - began) / second,
    events: world.handled - handled,
    plan: session.plan,
  };
}

function perform(action: TrialAction, session: Session, terminals: Terminals): void {
  if ('faults' in action) session.faults.inject(() => playStep(session, action.faults));
  else terminals.type(action.on ?? session.swarm.machines[0]?.name ?? '', action.type);
}

function areUpdatesOver(swarm: Swarm, services: readonly StackService[]): boolean {
  return services.every(({ id }) =>
    hasUpdateEnded({ update: swarm.state()?.get('service', id)?.updateStatus?.state }),
  );
}
