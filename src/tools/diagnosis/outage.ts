// Follows the outage behind a violated property to its end. A run stops at the property's time limit, and shrinking
// ends each fault as early as it can, so a counterexample shows neither how long the outage lasts nor what takes most
// of that time. This file repeats the run without the limit, and with the faults left in force. If a fault would have
// been repaired during the outage, it also follows the run with its repairs, because the report describes that run.
// A copy of the world would not do, because a workload or a condition in TypeScript cannot continue in it.

import type { Cause } from '../../lab/observe/cause/cause.ts';
import { causeKeyOf, isLasting, longestCause, type Reading } from '../../lab/observe/cause/outage-causes.ts';
import { type DataIncident, distinctIncidents, incidentsOf } from '../../lab/observe/data/incidents.ts';
import { DataObserver } from '../../lab/observe/data/observer.ts';
import { type OutagePhases, type Phase, phasesOf } from '../../lab/observe/outages/phases.ts';
import type { RequestCounts } from '../../lab/observe/outages/recorder.ts';
import { quietPeriod } from '../../lab/observe/quiescence.ts';
import type { PropertyFailure } from '../../lab/properties/failure.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { endOf, type ScheduledFault } from '../../lab/session/faults/schedule.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { isFault, recordOf } from '../../simulation/faults/records.ts';
import { hasFaults } from '../../simulation/faults/repair.ts';
import { second } from '../../simulation/model/duration.ts';
import { type CheckedRun, checkDefinition, type TestDefinition } from '../run/check-test.ts';
import { canRepeat, rerunLimitsOf } from '../run/rerun-limits.ts';
import { openOutageOf } from '../run/violation-causes.ts';
import { type FollowedOutage, Follower, lastingCause } from './follower.ts';

/**
 * The outage if no fault is repaired while it lasts. Part of the JSON of campaigns and tolerance searches, so the keys
 * are fixed.
 */
export interface OutageLength {
  /** The length of the outage. If it is not over, how long it was followed before any repair. */
  readonly seconds: number;
  readonly isOver: boolean;
  /** Only for `responds`: how many requests failed in those seconds. */
  readonly requests?: RequestCounts;
  /** The outage has ended while all its faults were in force. */
  readonly needsNoRepair?: true;
  /** The outage is over, but a task of the service has started without its data. */
  readonly endsWithoutData?: true;
  /** The outage is not over, and the swarm has stopped changing, even after the repair of any faults. */
  readonly isEndless?: true;
  /** Set if the outage did not end by itself, and was followed further after a repair. */
  readonly repair?: {
    /** The machines that were repaired. Empty if all faults were, because no machine's return is enough. */
    readonly machines: readonly string[];
    /** How long the outage lasted after the repair. Absent if the repair did not end it. */
    readonly seconds?: number;
  };
  /** What `seconds` was spent on, in order. */
  readonly phases?: readonly Phase[];
  /** The outage of the run itself, if its schedule repairs a fault during the outage. */
  readonly withRepairs?: OutagePhases & Pick<OutageLength, 'isEndless' | 'requests'>;
}

export interface WholeOutage {
  /** When the outage began, in microseconds of virtual time. */
  readonly from: number;
  readonly length: OutageLength;
  /** The cause that accounts for most of the outage. */
  readonly cause: Cause | undefined;
  /** Set with `length.withRepairs`: the cause in the run itself. */
  readonly causeWithRepairs?: Cause | undefined;
  /** The phases, with all settings that would matter once a fix has removed the later waits. */
  readonly waits: readonly Phase[];
  /** The causes that keep the outage going if only the machines of `cause` are repaired. */
  readonly furtherCauses?: readonly Cause[];
  /** Why the repair does not end the outage, if that differs from `cause`. */
  readonly causeAfterRepair?: Cause | undefined;
  /** The sentences of `lab explain` about an election that took a large part of the outage. */
  readonly election?: string | undefined;
  /** What happens to data until the outage ends or the faults are repaired. */
  readonly data: readonly DataIncident[];
  /** The world at the end of the outage, or just before the repair that the outage waits for. */
  readonly world: SwarmWorld;
}

/** An election is explained if it takes at least this share of an outage. */
const electionShare = 0.2;

/** Undefined for a failure without an outage, if the run does not repeat, and if the budget of its report runs out. */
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
  const isInjectedBetween = (start: number, end: number): boolean =>
    reached.some((fault) => beganAt + fault.start > start && beganAt + fault.start <= end);
  let isComplete = true;
  /**
   * Follows the outage that begins at `start`, in a run without the repairs after `lastRepair`.
   * @param further the causes that were left after smaller repairs
   */
  const follow = async (
    start: number,
    lastRepair: number,
    further: readonly Reading[] = [],
  ): Promise<Followed | undefined> => {
    isComplete &&= canRepeat(checked);
    if (!isComplete) return undefined;
    const kept = reached.map((fault) => {
      const { duration: _, ...lasting } = fault;
      return repairAt(fault) > lastRepair ? lasting : fault;
    });
    const source = faults.hasSource
      ? fromSchedule({ ...schedule, faults: kept }, { mayMiss: true })
      : undefined;
    const deadline = start + failure.at - from;
    const repairs = kept.map(repairAt).filter(Number.isFinite);
    const follower = new Follower(failure.property, start, Math.max(deadline, ...repairs), further);
    await checkDefinition(
      { ...subject, ...rerunLimitsOf(checked), keepsGoing: true },
      { seed: beginning.seed, faults: source },
      {
        hasStory: false,
        onSession: (session) => follower.watch(session),
        onWorkloadEnd: () => follower.noteWorkloadEnd(),
        stopsWhen: () => follower.isDone,
      },
    );
    const followed = follower.result();
    if (followed?.hasFaultsLeft && followed.outage.to === undefined)
      return await follow(start, lastRepair, [...further, followed.causeAfterRepair]);
    const outage = await describe(followed, deadline, further);
    return followed && outage && { outage, readings: followed.readings, lastRepair };
  };
  // A repair can interrupt an outage for a moment, as when a machine starts a task that has been replaced. If another
  // fault comes in that moment, the second outage is a new one.
  const earlier = properties.results.findLast(({ text }) => text === failure.property)?.outages.at(-2);
  const wasInterrupted =
    earlier?.to !== undefined &&
    from - earlier.to < quietPeriod &&
    isRepairedBetween(earlier.from, earlier.to) &&
    !isInjectedBetween(earlier.to, from);
  const found =
    (wasInterrupted ? await follow(earlier.from, earlier.from) : undefined) ??
    (await follow(from, from)) ??
    // A repair can also prolong an outage, as when a manager returns during an election.
    (isRepairedBetween(from, failure.at) ? await follow(from, failure.at) : undefined);
  // If the last fault was repaired just before its effect, the outage looks shorter than it would have been.
  const lastStart = Math.max(...reached.map(({ start }) => beganAt + start));
  const isCutShort =
    found?.outage.length.isOver &&
    !found.outage.length.needsNoRepair &&
    isRepairedBetween(Math.max(lastStart, from - quietPeriod), from);
  const unrepaired = (isCutShort ? await follow(from, lastStart) : undefined) ?? found;
  if (unrepaired === undefined || !isComplete) return undefined;
  const { outage, lastRepair } = unrepaired;
  const end = outage.length.isOver ? outage.from + outage.length.seconds * second : Number.POSITIVE_INFINITY;
  const isRepairedInTime = reached.some((fault) => repairAt(fault) > lastRepair && repairAt(fault) < end);
  if (!isRepairedInTime) return outage;
  const own = await follow(from, Number.POSITIVE_INFINITY);
  return own && withOwnRun(outage, own);
}

interface Followed {
  readonly outage: WholeOutage;
  readonly readings: readonly Reading[];
  /** The run had no repairs after this time. */
  readonly lastRepair: number;
}

function withOwnRun(unrepaired: WholeOutage, { outage, readings }: Followed): WholeOutage {
  const { seconds, isOver, isEndless, requests, phases = [] } = outage.length;
  const withRepairs = {
    seconds,
    isOver,
    ...(isEndless && { isEndless }),
    ...(requests && { requests }),
    phases,
  };
  // Prefer the cause of the run without repairs, provided that the run with repairs has had that cause too.
  const { cause } = unrepaired;
  const alike = readings.filter((each) => each && cause && isSameCause(each, cause));
  // If the repair changes nothing, the first readings show how the task was lost. A machine that returns hides that.
  // A quorum that was lost only for a moment says less than the election after it.
  const isBrief = cause && !('service' in cause) && 5 * alike.length < readings.length;
  const isAlike =
    cause && !isBrief && isLasting(cause) && (isOver || (outage.cause && isSameCause(outage.cause, cause)));
  return {
    ...unrepaired,
    from: outage.from,
    length: { ...unrepaired.length, withRepairs },
    causeWithRepairs: (isAlike && longestCause(alike, readings)) || outage.cause,
    causeAfterRepair: undefined,
    election: outage.election,
    data: distinctIncidents([...outage.data, ...unrepaired.data]),
  };
}

export function isSameCause(one: Cause, other: Cause): boolean {
  return one.kind === other.kind && causeKeyOf(one) === causeKeyOf(other);
}

/** Undefined if the outage has not occurred, or has ended within its limit. */
async function describe(
  followed: FollowedOutage | undefined,
  deadline: number,
  further: readonly Reading[],
): Promise<WholeOutage | undefined> {
  if (followed === undefined) return undefined;
  const { outage, session, readings, waits, repair, isEndless } = followed;
  const { from, to, requests } = outage;
  const { swarm } = session;
  const world = repair?.worldBefore ?? swarm.world;
  if (to !== undefined && to < deadline) return undefined;
  const data = incidentsOf(DataObserver.of(swarm.world)).filter(
    ({ at }) => at <= (repair ? world.now : (to ?? world.now)),
  );
  if (to !== undefined && repair === undefined) {
    const seconds = (to - from) / second;
    const needsNoRepair = hasFaults(swarm) && !hasRepairBetween(world, from, to);
    const phases = phasesOf(waits, from, to, true);
    const cause = longestCause(readings);
    const service = cause && 'service' in cause ? cause.service.spec.name : undefined;
    const endsWithoutData = data.some(
      ({ kind, at, access }) => kind === 'loss' && at >= from && access.service === service,
    );
    return {
      from,
      length: {
        seconds,
        isOver: true,
        ...(requests && { requests }),
        ...(needsNoRepair && { needsNoRepair }),
        ...(endsWithoutData && { endsWithoutData }),
        phases,
      },
      cause,
      data,
      waits: phasesOf(waits, from, to, true, /* hasAllSettings */ true),
      election: await electionOf(phases, world, from, to),
      world,
    };
  }
  const cause = lastingCause(readings);
  const awaited = repair && {
    machines: repair.machines,
    ...(to !== undefined && { seconds: (to - world.now) / second }),
  };
  const length = {
    seconds: (world.now - from) / second,
    isOver: false,
    ...(isEndless && { isEndless }),
    ...(awaited && { repair: awaited }),
    phases: phasesOf(waits, from, world.now, false),
  };
  const after = to === undefined ? followed.causeAfterRepair : undefined;
  const isOther = after !== undefined && causeKeyOf(after) !== (cause && causeKeyOf(cause));
  // If no repair ends the outage, report no further causes, because the list would be incomplete.
  const furtherCauses = to === undefined ? [] : further.filter((each) => each !== undefined);
  const allWaits = phasesOf(waits, from, world.now, false, /* hasAllSettings */ true);
  return {
    from,
    length,
    cause,
    data,
    waits: allWaits,
    furtherCauses,
    causeAfterRepair: isOther ? after : undefined,
    world,
  };
}

async function electionOf(phases: readonly Phase[], world: SwarmWorld, from: number, to: number) {
  const seconds = phases.reduce((sum, each) => (each.kind === 'election' ? sum + each.seconds : sum), 0);
  if (seconds === 0 || seconds * second < electionShare * (to - from)) return undefined;
  // Imported late, because the code that explains a run is slow to load.
  return (await import('../../lab/explain/raft/election-text.ts')).electionText(world, from, to);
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
