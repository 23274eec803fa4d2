// Watches one outage in a repeated run, in which the property has no time limit. It waits until the outage ends or
// nothing more can change. In the second case it repairs the machines that the cause names, or else all faults, and
// waits again.

import type { Cause } from '../../lab/observe/cause/cause.ts';
import { isCrashLoop, isLasting, longestCause, type Reading } from '../../lab/observe/cause/outage-causes.ts';
import { createWaitLog, type WaitLog } from '../../lab/observe/outages/phases.ts';
import { type Outage, outageHorizon } from '../../lab/observe/outages/recorder.ts';
import { WaitWatcher } from '../../lab/observe/outages/wait-watcher.ts';
import { shortRun } from '../../lab/observe/outages/waits.ts';
import { Quiescence, quietPeriod } from '../../lab/observe/quiescence.ts';
import { currentWaits } from '../../lab/properties/question.ts';
import type { StatedProperty } from '../../lab/properties/stated-property.ts';
import type { FaultSchedule } from '../../lab/session/faults/schedule.ts';
import type { Session } from '../../lab/session/session.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { repairFault } from '../../simulation/faults/inject.ts';
import { bringBack, clearFaults, hasFaults } from '../../simulation/faults/repair.ts';
import { minute, second } from '../../simulation/model/duration.ts';
import { currentCause } from '../run/violation-causes.ts';
import { awaitedMachines } from './awaited.ts';

export interface FollowedOutage {
  readonly session: Session;
  readonly outage: Outage;
  /** The cause in each second before the repair. */
  readonly readings: Reading[];
  readonly waits: WaitLog;
  repair?: Repair;
  /** Whether the repair has left a fault in force. */
  hasFaultsLeft?: boolean;
  /** The last cause after the repair. */
  causeAfterRepair?: Cause | undefined;
  /** The outage has not ended, and the swarm has stopped changing. */
  isEndless?: boolean;
}

interface Repair {
  readonly worldBefore: SwarmWorld;
  /** The machines that were repaired. Empty if all faults were repaired. */
  readonly machines: readonly string[];
}

/** A crash loop costs many events and seldom ends, so it is followed for a shorter time. */
const loopHorizon = 3 * minute;

/** For this many seconds of an outage, its cause is read in each second. */
const exactReadings = 600;

/** Each step is one virtual second in which the property is monitored. */
type Steps<Result> = Generator<undefined, Result, StatedProperty>;

export class Follower {
  readonly #property: string;
  readonly #from: number;
  /** The outage is followed at least until its time limit has passed and all scheduled repairs have happened. */
  readonly #deadline: number;
  /** The causes that were left after the repairs of earlier runs, each of which repaired more than the one before. */
  readonly #further: readonly Reading[];
  readonly #waits = createWaitLog();
  #session: Session | undefined;
  #followed: FollowedOutage | undefined;
  #isWorkloadOver = false;
  isDone = false;

  constructor(property: string, from: number, deadline: number, further: readonly Reading[]) {
    this.#property = property;
    this.#from = from;
    this.#deadline = deadline;
    this.#further = further;
  }

  watch(session: Session): void {
    const { properties } = session;
    const isFollowed = ({ monitor }: StatedProperty): boolean => monitor.result.text === this.#property;
    const steps = this.#follow(session);
    steps.next();
    this.#session = session;
    properties.graceOf = (text) => (text === this.#property ? Number.POSITIVE_INFINITY : 0);
    properties.onStated = (stated) => isFollowed(stated) && this.#logWaits(stated, session);
    properties.onTick = (all) => {
      const stated = all.find((each) => isFollowed(each) && each.monitor.isActive);
      this.isDone ||= stated !== undefined && steps.next(stated).done === true;
    };
  }

  noteWorkloadEnd(): void {
    this.#isWorkloadOver = true;
  }

  /** Undefined if the outage has not occurred. */
  result(): FollowedOutage | undefined {
    // An outage can begin and end between two ticks, so look for it once more.
    return this.#followed ?? (this.#session && this.#find(this.#session));
  }

  #find(session: Session): FollowedOutage | undefined {
    const outage = session.properties.results
      .flatMap(({ text, outages }) => (text === this.#property ? outages : []))
      .find(({ from }) => from === this.#from);
    return outage && { session, outage, readings: [], waits: this.#waits };
  }

  #logWaits({ monitor }: StatedProperty, session: Session): void {
    const { swarm } = session;
    const watcher = new WaitWatcher(swarm, () =>
      currentWaits(monitor, session).concat(monitor.metSince === undefined ? [] : shortRun),
    );
    const isLogged = (): boolean =>
      swarm.world.now >= this.#from && monitor.isActive && this.#followed?.repair === undefined;
    swarm.watch({ handled: (event) => isLogged() && watcher.handled(this.#waits, event) });
    monitor.onTurn = () => isLogged() && watcher.read(this.#waits);
  }

  *#follow(session: Session): Steps<void> {
    let stated: StatedProperty;
    do {
      stated = yield;
      this.#followed = this.#find(session);
    } while (this.#followed === undefined);
    const hasEnded = yield* this.#awaitEnd(this.#followed, stated);
    if (hasEnded || !repair(this.#followed, this.#further) || !(yield* this.#awaitEnd(this.#followed, yield)))
      return;
    // A repair may help only for a moment, as when a thawed machine stops a task that is not restarted.
    const outage = stated.monitor.result.outages.at(-1);
    if (outage === undefined || outage.to !== undefined) return;
    const relapse = { ...this.#followed, outage };
    if (!(yield* this.#awaitEnd(relapse, yield)))
      this.#followed = { ...relapse, outage: { ...outage, from: this.#from } };
  }

  /** @returns false if the outage has not ended, and nothing more changes or the horizon has passed */
  *#awaitEnd(followed: FollowedOutage, first: StatedProperty): Steps<boolean> {
    const { session, outage, readings } = followed;
    const { swarm } = session;
    const since = Math.max(swarm.world.now, this.#deadline);
    let quiescence: Quiescence | undefined;
    for (let stated = first; ; stated = yield) {
      const { now } = swarm.world;
      followed.isEndless = false;
      if (outage.to !== undefined) {
        // The outage may go on after a moment, if a new task crashes. An `eventually` property waits for that itself.
        if (stated.property.operator !== 'eventually' && now - outage.to > quietPeriod) return true;
        continue;
      }
      // Before the deadline, which may be hours away, read the cause less and less often, to save memory.
      const isSkipped =
        now < this.#deadline && readings.length % Math.ceil((readings.length + 1) / exactReadings) > 0;
      const cause = isSkipped ? readings.at(-1) : currentCause(stated, session);
      if (followed.repair !== undefined) followed.causeAfterRepair = cause;
      else readings.push(cause);
      if (now <= this.#deadline) continue;
      quiescence ??= new Quiescence(swarm);
      followed.isEndless = quiescence.isReached() && this.#isWorkloadOver;
      // Some recoveries change nothing in the swarm until their end, such as the start of a program.
      if (followed.isEndless && cause && isLasting(cause) && cause.kind !== 'silent manager') return false;
      if (now - since >= (cause && isCrashLoop(cause) ? loopHorizon : outageHorizon)) return false;
    }
  }
}

/** The cause of an outage that does not end: the main cause in its last quiet period, which would last for ever. */
export function lastingCause(readings: readonly Reading[]): Cause | undefined {
  return longestCause(readings.slice(-quietPeriod / second), readings);
}

/** @returns false if no fault is in force */
function repair(followed: FollowedOutage, further: readonly Reading[]): boolean {
  const { swarm, faults } = followed.session;
  const drained = lastingDrains(faults.schedule).flatMap(({ targets }) => targets);
  if (!hasFaults(swarm) && drained.length === 0) return false;
  const awaitedBy = (causes: readonly Reading[]): readonly string[] => [
    ...new Set(causes.flatMap((cause) => (cause ? awaitedMachines(cause, drained) : []))),
  ];
  const causes = [lastingCause(followed.readings), ...further];
  // If the last cause names no further machine, another kind of fault is in the way.
  const machines = awaitedBy(causes).length > awaitedBy(causes.slice(0, -1)).length ? awaitedBy(causes) : [];
  // Setting `repair` ends the log of waits, which must not include the repair.
  followed.repair = { worldBefore: swarm.world.fork(), machines };
  if (machines.length === 0) repairAll(swarm, faults.schedule);
  else {
    repairFault(swarm, { kind: 'drain', targets: drained.filter((name) => machines.includes(name)) });
    bringBack(swarm, machines);
    followed.hasFaultsLeft = hasFaults(swarm) || drained.some((name) => !machines.includes(name));
  }
  return true;
}

/** Also undoes the drains that were injected faults. */
export function repairAll(swarm: Swarm, schedule: FaultSchedule): void {
  for (const drain of lastingDrains(schedule)) repairFault(swarm, drain);
  clearFaults(swarm);
}

function lastingDrains({ faults }: FaultSchedule): FaultSchedule['faults'] {
  return faults.filter(({ kind, duration }) => kind === 'drain' && duration === undefined);
}
