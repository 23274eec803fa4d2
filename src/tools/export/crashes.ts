// Lengthens the crashes of a test that is exported to a real swarm. A simulated machine can crash and be back at once,
// but a real one has to boot.

import { endOf, type FaultSchedule, type ScheduledFault } from '../../lab/session/faults/schedule.ts';
import { bootTime } from '../../simulation/cluster/daemon/shutdown.ts';
import type { Workload } from '../run/workload.ts';

function isTooShort({ kind, duration = bootTime }: ScheduledFault): boolean {
  return kind === 'restart' || (kind === 'crash' && duration < bootTime);
}

/**
 * Lengthens each short crash to `bootTime`, and delays the faults that followed its end by as much.
 * @returns the same object if no crash is too short
 */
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

/**
 * Wraps a workload so that `lab restart` and `lab repair` wait until `bootTime` has passed since its `lab crash`.
 * runner/workload.sh does the same on a real swarm.
 */
export function waitingForBoots(workload: Workload): Workload {
  return {
    ...workload,
    start: (session, io) => {
      const offUntil = new Map<string, number>();
      const holdsLabUntil = ([command, ...rest]: readonly string[]): number => {
        const hosts = command === 'repair' ? [...offUntil.keys()] : rest.flatMap((each) => each.split(','));
        if (command === 'crash')
          for (const host of hosts) offUntil.set(host, session.swarm.world.now + bootTime);
        if (command !== 'restart' && command !== 'repair') return 0;
        return Math.max(0, ...hosts.map((host) => offUntil.get(host) ?? 0));
      };
      return workload.start(session, { ...io, holdsLabUntil });
    },
  };
}
