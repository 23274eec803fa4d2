// A simulated machine can crash and be back at once, but a real one has to boot.

import { endOf, type FaultSchedule, type ScheduledFault } from '../../lab/session/faults/schedule.ts';
import { bootTime } from '../../simulation/cluster/daemon/shutdown.ts';

function isTooShort({ kind, duration = bootTime }: ScheduledFault): boolean {
  return kind === 'restart' || (kind === 'crash' && duration < bootTime);
}

/** Lengthens each crash to a boot. What came after its end still does. @returns the same object if none is too short */
export function withRealCrashes(schedule: FaultSchedule): FaultSchedule {
  const [short] = schedule.faults.filter(isTooShort).sort((one, other) => one.start - other.start);
  if (short === undefined) return schedule;
  const delay = short.start + bootTime - endOf(short);
  const moved = <T extends { readonly start: number }>(each: T): T =>
    each.start > short.start && each.start >= endOf(short) ? { ...each, start: each.start + delay } : each;
  return withRealCrashes({
    ...schedule,
    faults: schedule.faults.map((fault) =>
      fault === short ? { ...fault, kind: 'crash', duration: bootTime } : moved(fault),
    ),
    ...(schedule.leaders && { leaders: schedule.leaders.map(moved) }),
  });
}
