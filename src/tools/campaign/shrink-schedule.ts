// Shrinks the fault schedule of a failing run until no fault can be removed or shortened. The workload and the
// seed stay as they are. Besides faults, a schedule has changes of leader (`leaders`), the earliest end of
// the run (`until`), and the sides of races (`races`). These are shrunk too.

import {
  endOf,
  type FaultSchedule,
  type ScheduledFault,
  scheduleText,
} from '../../lab/session/faults/schedule.ts';
import { type LostZone, splitTargets } from '../../lab/session/faults/zones.ts';
import { bootTime } from '../../simulation/cluster/daemon/shutdown.ts';
import { minute, second } from '../../simulation/model/duration.ts';

/**
 * @param fails whether the run fails in the same way under another schedule
 * @param mayContinue awaited before each run; once it returns false, the smallest schedule so far is the result
 * @param zones a fault keeps all or none of the machines of each
 */
export async function shrinkSchedule(
  found: FaultSchedule,
  fails: (schedule: FaultSchedule) => Promise<boolean>,
  mayContinue: () => Promise<boolean> | boolean,
  zones: readonly LostZone[] = [],
): Promise<FaultSchedule> {
  // One pass shortens a time and another rounds it up again, so skipping known schedules is needed to terminate.
  const seen = new Set([scheduleText(found)]);
  let smallest = found;
  for (let hasShrunk = true; hasShrunk; ) {
    hasShrunk = false;
    for (const schedule of smallerSchedules(smallest, zones)) {
      const text = scheduleText(schedule);
      if (seen.has(text)) continue;
      seen.add(text);
      if (!(await mayContinue())) return smallest;
      hasShrunk = await fails(schedule);
      if (!hasShrunk) continue;
      smallest = schedule;
      break;
    }
  }
  return smallest;
}

/** The time after a change of leader by which every node has a session with the new leader. */
const handOverTime = 10 * second;

/** Yields the schedules to try in place of this one. The largest reductions come first. */
export function* smallerSchedules(
  schedule: FaultSchedule,
  zones: readonly LostZone[] = [],
): Generator<FaultSchedule, void, void> {
  const { faults, leaders = [], races = [], until } = schedule;
  const replaced = (old: ScheduledFault, ...others: readonly ScheduledFault[]): FaultSchedule => ({
    ...schedule,
    faults: faults.flatMap((fault) => (fault === old ? others : fault)),
  });
  yield { faults: [] };
  if (races.length > 0) yield { faults: [], races };
  if (until !== undefined) yield { faults, ...(races.length > 0 && { races }) };
  for (const [i, race] of races.entries()) {
    yield { ...schedule, races: races.toSpliced(i, 1) };
    if ((race.start ?? 0) > 0) yield { ...schedule, races: races.with(i, { ...race, start: 0 }) };
  }
  for (const fault of faults.toReversed()) yield { ...schedule, faults: [fault] };
  for (const fault of faults) yield replaced(fault);
  for (const change of leaders) yield { ...schedule, leaders: leaders.filter((other) => other !== change) };
  // Move the last change of leader to time 0, and start the faults as soon after it as possible.
  const [first] = faults;
  const last = leaders.at(-1);
  if (first !== undefined && last !== undefined && last.start < first.start) {
    const shift = first.start - handOverTime;
    const moved = faults.map((fault) => ({ ...fault, start: fault.start - shift }));
    if (shift > 0) yield { ...schedule, faults: moved, leaders: [{ ...last, start: 0 }] };
  }
  // Replace the fault that ends last with a wait, in case the failure only needs the run to last that long.
  const end = Math.max(until ?? 0, ...faults.map(endOf));
  for (const fault of faults) if (endOf(fault) === end) yield { ...replaced(fault), until: end };
  for (const fault of faults) {
    const { zones: whole, others } = splitTargets(fault, zones);
    const units = [...whole.map(({ machines }) => machines), ...others.map((name) => [name])];
    if (units.length < 2) continue;
    const half = Math.floor(units.length / 2);
    for (const kept of [
      units.slice(0, half),
      units.slice(half),
      ...units.map((_, i) => units.toSpliced(i, 1)),
    ])
      yield replaced(fault, { ...fault, targets: kept.flat() });
  }
  yield* earlier(schedule);
  for (const fault of faults)
    for (const duration of shorter(fault.duration ?? 0, shortestOf(fault)))
      yield replaced(fault, { ...fault, duration });
  for (const time of shorter(until ?? 0)) yield { ...schedule, until: time };
  for (const fault of faults)
    for (const round of [Math.floor, Math.ceil]) {
      yield replaced(fault, { ...fault, start: round(fault.start / second) * second });
    }
}

/**
 * The shortest duration to try. A real machine needs time to boot after a crash. A drain and its end are two docker
 * commands, which neither a user nor the replay of a plan can run in the same moment.
 */
function shortestOf({ kind, duration = 0 }: ScheduledFault): number {
  if (kind === 'drain') return Math.min(duration, second);
  return kind === 'crash' ? Math.min(duration, bootTime) : 0;
}

/**
 * Yields shorter times in whole seconds, from `least` upwards, halving the distance to `time` at each step.
 * For 20 s and a `least` of 0, it yields 0, 10, 15, 18 and 19 s.
 */
function* shorter(time: number, least = 0): Generator<number, void, void> {
  const seconds = Math.ceil(time / second);
  for (let less = seconds - Math.ceil(least / second); less >= 1; less = Math.floor(less / 2))
    yield (seconds - less) * second;
}

/**
 * For each fault, yields a schedule in which that fault and all later ones start earlier. Unless it overlaps
 * an earlier fault, it stays a minute after their ends, so that the swarm can recover. Otherwise more
 * machines could be down at once than the campaign allows.
 */
function* earlier(schedule: FaultSchedule): Generator<FaultSchedule, void, void> {
  const { faults } = schedule;
  for (const { start } of faults) {
    const before = faults.filter((fault) => fault.start < start);
    const isOverlapping = before.some((fault) => endOf(fault) > start);
    const earliest = Math.max(
      0,
      ...before.map((fault) => (isOverlapping ? fault.start : endOf(fault) + minute)),
    );
    if (start <= earliest) continue;
    // Faults that are still in effect at `start` are shortened by as much as the later faults move.
    const inEffect = before.filter((fault) => endOf(fault) > start);
    const less = Math.min(
      start - earliest,
      ...inEffect.map((fault) => endOf(fault) - fault.start - shortestOf(fault)),
    );
    const moved = faults.map((fault) => {
      if (fault.start >= start) return { ...fault, start: fault.start - less };
      const isCut = fault.duration !== undefined && endOf(fault) > start;
      return isCut ? { ...fault, duration: endOf(fault) - less - fault.start } : fault;
    });
    yield { ...schedule, faults: moved };
  }
}
