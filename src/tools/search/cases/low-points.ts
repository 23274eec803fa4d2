// Records the low points of a run without faults: the periods in which a service has fewer replicas, or fewer
// machines that it may use, than before or after the workload. A loss that the service otherwise survives can
// take it down then, so workload.ts aims faults at them. For example, a script that drains two of three workers
// gives `web` a low point with one machine.

import { watchCommits } from '../../../lab/observe/events/change-feed.ts';
import { ContainerTracker } from '../../../lab/observe/running.ts';
import { eligibleMachines } from '../../../lab/properties/placement.ts';
import type { Session } from '../../../lab/session/session.ts';
import { type Layout, layoutOf } from '../../../lab/setup/layout.ts';
import { second } from '../../../simulation/model/duration.ts';
import { equalData } from '../../../simulation/model/equal.ts';

export interface LowPoint {
  readonly service: string;
  /** Microseconds since faults began. */
  readonly since: number;
  /** How long it lasted, in microseconds. */
  readonly length: number;
  /** What the service has left: the machine of each healthy replica, or the machines that it may use. */
  readonly machines: readonly string[];
  /** The swarm at `since`. */
  readonly layout: Layout;
}

type Sample = Omit<LowPoint, 'length'>;

/** The replicas of a new service start within about this time of each other, which is no low point. */
const startTime = second;
/** Bounds the work for a long rolling update. */
const maxLowPoints = 5;

/**
 * @returns a function that gives the low points so far. It has one list for the machines of each service, and
 * then one for the replicas of each service. Each list begins with its lowest point.
 */
export function recordLowPoints({ swarm, faults }: Session): () => readonly (readonly LowPoint[])[] {
  const tracker = ContainerTracker.of(swarm);
  const usable = new Map<string, Sample[]>();
  const replicas = new Map<string, Sample[]>();
  const sample = (histories: Map<string, Sample[]>, machinesOf: (service: string) => readonly string[]) => {
    const stored = swarm.state()?.list('service');
    if (stored === undefined) return;
    const services = stored.map(({ spec }) => spec.name);
    for (const service of new Set([...histories.keys(), ...services])) {
      const history = histories.get(service) ?? [];
      const machines = services.includes(service) ? machinesOf(service) : [];
      if (equalData(machines, history.at(-1)?.machines)) continue;
      history.push({ service, since: faults.elapsed, machines, layout: layoutOf(swarm) });
      histories.set(service, history);
    }
  };
  let [seenVersion, seenFaults, hasNewRecords] = [-1, -1, false];
  const handled = (): void => {
    if (hasNewRecords || swarm.world.struck !== seenFaults)
      sample(usable, (service) => eligibleMachines(swarm, service).filter((name) => swarm.world.isUp(name)));
    if (hasNewRecords || tracker.version !== seenVersion)
      sample(replicas, (service) =>
        tracker.list(service).flatMap(({ machine, isHealthy }) => (isHealthy ? machine : [])),
      );
    [seenVersion, seenFaults, hasNewRecords] = [tracker.version, swarm.world.struck, false];
  };
  watchCommits(swarm.world, ({ events }) => {
    hasNewRecords ||= events.some(({ kind }) => kind === 'node' || kind === 'service');
  });
  handled();
  swarm.watch({ handled });
  return () => [...usable.values(), ...replicas.values()].map(lowPointsOf);
}

/** The last sample is never a low point: it outlasts the workload, so levels 1 to 4 of the search cover it. */
function lowPointsOf(history: readonly Sample[]): readonly LowPoint[] {
  const counts = history.map(({ machines }) => machines.length);
  // The peak counts only for a service that the workload creates and removes. A start-first update exceeds
  // the usual number.
  const usual = Math.max(counts[0] ?? 0, counts.at(-1) ?? 0) || Math.max(...counts);
  const firstFall = counts.findIndex((count, i) => count < (counts[i - 1] ?? 0));
  const candidates = history
    .slice(0, -1)
    .map((each, i) => ({ ...each, length: (history[i + 1]?.since ?? 0) - each.since }))
    .filter(({ length }, i) => length >= startTime || (firstFall >= 0 && i >= firstFall && length > 0))
    .filter(({ machines }) => machines.length > 0 && machines.length < usual)
    .sort((one, other) => one.machines.length - other.machines.length || other.length - one.length);
  const points: LowPoint[] = [];
  for (const candidate of candidates) {
    const isWorse = ({ length, machines }: LowPoint): boolean =>
      length >= candidate.length && machines.every((name) => candidate.machines.includes(name));
    if (points.length < maxLowPoints && !points.some(isWorse)) points.push(candidate);
  }
  return points;
}
