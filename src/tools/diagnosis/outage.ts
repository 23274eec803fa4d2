// Follows the outage of a violation to its end. A run stops at the limit, and shrinking ends each fault as early as
// it can, so a counterexample shows neither how long the outage lasts nor what takes most of that time. This file
// makes the same run again, without the limit and with the faults left in force.

import type { Cause } from '../../lab/observe/cause/cause.ts';
import { isCrashLoop, isLasting, longestCause } from '../../lab/observe/cause/outage-causes.ts';
import { quorumCause } from '../../lab/observe/cause/votes.ts';
import { Quiescence, quietPeriod } from '../../lab/observe/quiescence.ts';
import type { PropertyFailure } from '../../lab/properties/failure.ts';
import type { Outage } from '../../lab/properties/result.ts';
import type { StatedProperty } from '../../lab/properties/stated-property.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { endOf, type ScheduledFault } from '../../lab/session/faults/schedule.ts';
import type { Session } from '../../lab/session/session.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { repairFault } from '../../simulation/faults/inject.ts';
import { isFault, recordOf } from '../../simulation/faults/records.ts';
import { clearFaults, hasFaults } from '../../simulation/faults/repair.ts';
import { minute, second } from '../../simulation/model/duration.ts';
import { type CheckedRun, checkDefinition, type TestDefinition } from '../run/check-test.ts';
import { eventLimitOf } from '../run/event-limit.ts';
import { currentCause, openOutageOf } from '../run/violation-causes.ts';

/** Part of the JSON of campaigns and tolerance searches, so the keys are fixed. */
export interface OutageLength {
  /** If it is not over: for how long it was followed, before any repair. */
  readonly seconds: number;
  readonly isOver: boolean;
  /** It is over, and has ended while all its faults were in force. */
  readonly needsNoRepair?: true;
  /** It is not over, and the swarm has stopped changing. That is after the repair, if there was a fault to repair. */
  readonly isEndless?: true;
  /** It is not over, and was followed further after a repair of all faults. */
  readonly repair?: {
    /** The unavailable machines that its cause names. */
    readonly machines: readonly string[];
    /** How long it lasted after the repair. Absent if that did not end it. */
    readonly seconds?: number;
  };
}

export interface WholeOutage {
  /** When it began, in microseconds of virtual time. */
  readonly from: number;
  readonly length: OutageLength;
  /** What took most of its time. */
  readonly cause: Cause | undefined;
  /** Set if the managers spent a large part of it on electing a leader. `text` has the sentences of `lab explain`. */
  readonly election?: { readonly seconds: number; readonly text: string } | undefined;
  /** At its end, or before the repair that it waits for. */
  readonly world: SwarmWorld;
}

/**
 * For how long an outage is followed, unless its cause will not pass and nothing changes any more. The longest
 * recovery of Swarm is that of a silent manager, after 16 minutes (R-R243).
 */
const horizon = 20 * minute;
/** The same for a crash loop, which costs many events and seldom ends. */
const loopHorizon = 3 * minute;
/** An election is named from this share of an outage on. */
const electionShare = 0.2;

/** Undefined for a failure without an outage, and if the run does not repeat. */
export async function wholeOutage(
  subject: TestDefinition,
  checked: CheckedRun,
  failure: PropertyFailure,
): Promise<WholeOutage | undefined> {
  const { faults, beginning, properties } = checked.run.session;
  const from = openOutageOf(checked.run.session, failure)?.from;
  if (from === undefined) return undefined;
  const { schedule, beganAt = 0 } = faults;
  const reached = schedule.faults.filter(({ start }) => beganAt + start <= failure.at);
  const repairAt = (fault: ScheduledFault): number =>
    fault.duration === undefined ? Number.POSITIVE_INFINITY : beganAt + endOf(fault);
  const isRepairedBetween = (start: number, end: number): boolean =>
    reached.some((fault) => repairAt(fault) > start && repairAt(fault) <= end);
  /** Follows the outage that begins at `start`, in a run without the repairs after `lastRepair`. */
  const follow = async (start: number, lastRepair: number): Promise<WholeOutage | undefined> => {
    const kept = reached.map((fault) => {
      const { duration: _, ...lasting } = fault;
      return repairAt(fault) > lastRepair ? lasting : fault;
    });
    const source = faults.hasSource
      ? fromSchedule({ ...schedule, faults: kept }, { mayMiss: true })
      : undefined;
    const follower = new Follower(failure.property, start, start + failure.at - from);
    await checkDefinition(
      { ...subject, ...eventLimitOf(checked), keepsGoing: true },
      { seed: beginning.seed, faults: source },
      {
        hasStory: false,
        onSession: (session) => follower.watch(session),
        onWorkloadEnd: () => follower.noteWorkloadEnd(),
      },
    );
    return await follower.result();
  };
  // A repair can interrupt an outage for a moment, as when a machine starts a task that has been replaced.
  const earlier = properties.results.findLast(({ text }) => text === failure.property)?.outages.at(-2);
  const wasInterrupted =
    earlier?.to !== undefined &&
    from - earlier.to < quietPeriod &&
    isRepairedBetween(earlier.from, earlier.to);
  return (
    (wasInterrupted ? await follow(earlier.from, earlier.from) : undefined) ??
    (await follow(from, from)) ??
    // A repair can also prolong an outage, as when a manager returns during an election.
    (isRepairedBetween(from, failure.at) ? await follow(from, failure.at) : undefined)
  );
}

/** Watches one outage in a run, repairs the faults once nothing more can change, and then ends the run. */
class Follower {
  readonly #property: string;
  readonly #from: number;
  /** When the outage exceeds its limit. */
  readonly #deadline: number;
  #session: Session | undefined;
  #outage: Outage | undefined;
  /** One for each second of the outage before the repair. */
  readonly #readings: Cause[] = [];
  #secondsWithoutLeader = 0;
  #isWorkloadOver = false;
  /** Since when the outage is waited for: since its limit, or since the repair. */
  #wait: { readonly since: number; readonly quiescence: Quiescence } | undefined;
  #isEndless = false;
  #beforeRepair: SwarmWorld | undefined;
  /** The nodes whose drain was an injected fault, which the repair has undone. */
  #drained: readonly string[] = [];

  constructor(property: string, from: number, deadline: number) {
    this.#property = property;
    this.#from = from;
    this.#deadline = deadline;
  }

  watch(session: Session): void {
    const { properties } = session;
    const property = this.#property;
    this.#session = session;
    properties.graceOf = (text) => (text === property ? Number.POSITIVE_INFINITY : 0);
    properties.onTick = (all) => {
      const stated = all.find(({ monitor }) => monitor.result.text === property && monitor.isActive);
      if (stated === undefined || !this.#isDone(stated, session)) return;
      properties.keepsGoing = false;
      stated.monitor.fail('violated', 'its outage has been followed');
    };
  }

  noteWorkloadEnd(): void {
    this.#isWorkloadOver = true;
  }

  /** Call it once for each virtual second. */
  #isDone(stated: StatedProperty, session: Session): boolean {
    const { swarm } = session;
    const { now } = swarm.world;
    const { result } = stated.monitor;
    this.#outage ??= result.outages.find(({ from }) => from === this.#from);
    if (this.#outage === undefined) return false;
    // The outage may go on after a moment, if a new task crashes. An `eventually` property waits for that itself.
    if (this.#outage.to !== undefined)
      return result.operator !== 'eventually' && now - this.#outage.to > quietPeriod;
    const cause = currentCause(stated, session);
    if (this.#beforeRepair === undefined) {
      if (cause !== undefined) this.#readings.push(cause);
      if (quorumCause(swarm) !== undefined) this.#secondsWithoutLeader += 1;
    }
    if (now <= this.#deadline || this.#mayStillEnd(cause, swarm)) return false;
    return this.#beforeRepair !== undefined || !this.#repair(session);
  }

  #mayStillEnd(cause: Cause | undefined, swarm: Swarm): boolean {
    const { now } = swarm.world;
    this.#wait ??= { since: now, quiescence: new Quiescence(swarm) };
    this.#isEndless = this.#wait.quiescence.isReached() && this.#isWorkloadOver;
    // Some recoveries change nothing in the swarm until their end, such as the start of a program.
    if (this.#isEndless && cause !== undefined && isLasting(cause) && cause.kind !== 'silent manager')
      return false;
    const isLooping = cause !== undefined && isCrashLoop(cause);
    return now - this.#wait.since < (isLooping ? loopHorizon : horizon);
  }

  /** @returns false if no fault is in force */
  #repair({ swarm, faults }: Session): boolean {
    const drains = faults.schedule.faults.filter(
      ({ kind, duration }) => kind === 'drain' && duration === undefined,
    );
    if (!hasFaults(swarm) && drains.length === 0) return false;
    this.#beforeRepair = swarm.world.fork();
    [this.#wait, this.#isEndless] = [undefined, false];
    this.#drained = drains.flatMap(({ targets }) => targets);
    for (const drain of drains) repairFault(swarm, drain);
    clearFaults(swarm);
    return true;
  }

  /** Undefined if the outage has not occurred, or has ended within its limit. */
  async result(): Promise<WholeOutage | undefined> {
    const session = this.#session;
    // An outage can be over between two seconds.
    const outage =
      this.#outage ??
      session?.properties.results
        .flatMap(({ text, outages }) => (text === this.#property ? outages : []))
        .find(({ from }) => from === this.#from);
    if (session === undefined || outage === undefined) return undefined;
    const { from, to } = outage;
    const { swarm } = session;
    const world = this.#beforeRepair ?? swarm.world;
    if (to !== undefined && to < this.#deadline) return undefined;
    if (to !== undefined && this.#beforeRepair === undefined) {
      const seconds = (to - from) / second;
      const needsNoRepair = hasFaults(swarm) && !hasRepairBetween(world, from, to);
      return {
        from,
        length: { seconds, isOver: true, ...(needsNoRepair && { needsNoRepair }) },
        cause: longestCause(this.#readings),
        election: await this.#election(world, from, to),
        world,
      };
    }
    // What is left when nothing more changes takes all the remaining time.
    const cause = longestCause(this.#readings.slice(-quietPeriod / second));
    const repair = this.#beforeRepair && {
      machines: cause === undefined ? [] : awaitedMachines(cause, this.#drained),
      ...(to !== undefined && { seconds: (to - world.now) / second }),
    };
    const isEndless = this.#isEndless && to === undefined;
    const seconds = (world.now - from) / second;
    return {
      from,
      length: { seconds, isOver: false, ...(isEndless && { isEndless }), ...(repair && { repair }) },
      cause,
      world,
    };
  }

  async #election(world: SwarmWorld, from: number, to: number): Promise<WholeOutage['election']> {
    const seconds = this.#secondsWithoutLeader;
    if (seconds === 0 || seconds * second < electionShare * (to - from)) return undefined;
    // Imported late, because the code that explains a run is slow to load.
    const text = (await import('../../lab/explain/raft/election-text.ts')).electionText(world, from, to);
    return text === undefined ? undefined : { seconds, text };
  }
}

function hasRepairBetween({ journal }: SwarmWorld, from: number, to: number): boolean {
  return journal.some(
    ({ at, input }) =>
      at > from &&
      at <= to &&
      input.kind === 'fault' &&
      isFault(input.fault) &&
      recordOf(input.fault).isMaintenance?.(input.fault) === true,
  );
}

/** A node that the workload has drained or paused is no fault, so the repair has not brought it back. */
function awaitedMachines(cause: Cause, drainedByFaults: readonly string[]): readonly string[] {
  if (cause.kind === 'no quorum') return cause.absent.map(({ host }) => host);
  const holder = cause.kind === 'shortfall' ? cause.obstacle : cause.kind === 'updating' ? cause.lost : cause;
  const outages = holder !== undefined && 'outages' in holder ? holder.outages : [];
  return outages.flatMap(({ state, machines }) =>
    state === 'drained' || state === 'paused'
      ? machines.filter((name) => drainedByFaults.includes(name))
      : machines,
  );
}
