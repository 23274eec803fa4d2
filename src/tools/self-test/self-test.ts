// Generates the plans with which `swarmlab self-test` tests swarmlab itself, when it is given no property. Most are
// those of `generate.ts`. The others use more features, interrupt work in progress, or run round trips.

import type { Plan } from '../../lab/session/plan/plan.ts';
import { Streams } from '../../simulation/sim/random.ts';
import { generatePlan, generateWorkloadPlan, type OnPick, withSeveralSwarms } from './generate.ts';
import { containerTrips } from './round-trips/containers.ts';
import { networkTrips } from './round-trips/networks.ts';
import { orchestrationTrips } from './round-trips/orchestration.ts';
import { roundTripPlan } from './round-trips/round-trip.ts';
import { serviceTrips } from './round-trips/services.ts';
import { featureWorkloads } from './workloads/features.ts';
import { interrupted } from './workloads/interrupted.ts';
import { resourceWorkloads } from './workloads/resources.ts';
import { serviceWorkloads } from './workloads/services.ts';
import type { Workload } from './workloads/workload.ts';

/** What every generated swarm must satisfy, whatever commands run. */
export const selfTestProperty = 'all settled with exemptions';

export const roundTrips = { ...serviceTrips, ...orchestrationTrips, ...networkTrips, ...containerTrips };

const interruptible = [
  'placement',
  'updates',
  'restarts',
  'jobs',
  'addresses',
  'volumes',
  'secrets and networks',
];

export const selfTestWorkloads: readonly Workload[] = [
  ...featureWorkloads,
  ...[...serviceWorkloads, ...resourceWorkloads, ...featureWorkloads]
    .filter(({ name }) => interruptible.includes(name))
    .map((workload) => ({ ...interrupted(workload), weight: Math.ceil(workload.weight / 3) })),
];

const weightedWorkloads = selfTestWorkloads.flatMap((workload) =>
  Array.from({ length: workload.weight }, () => workload),
);

/**
 * Of seven consecutive seeds, one runs round trips and two use one of `selfTestWorkloads`. Both take turns, so
 * that a short campaign has them all.
 */
const cycle = ['round trips', 'plain', 'workload', 'plain', 'plain', 'workload', 'plain'] as const;
const tripsPerPlan = 4;
/** Of five consecutive seeds, this many continue with several swarms, unless they run round trips. */
const splitsInFive = 3;

const heading = '# Workload: ';

/** @param onPick called with each template that is picked */
export function generateSelfTest(seed: string, onPick: OnPick = () => {}): Plan {
  const random = new Streams(seed, () => {}).stream('self-test');
  const number = /^\d{1,9}$/.test(seed) ? Number(seed) : random.draw(2 ** 30);
  const kind = cycle[number % cycle.length];
  if (kind === 'round trips') {
    const all = Object.entries(roundTrips);
    const first = ((number / cycle.length) * tripsPerPlan) % all.length;
    const picked = [...all, ...all].slice(first, first + tripsPerPlan);
    const plan = roundTripPlan(
      seed,
      picked.map(([, trip]) => trip),
      random,
    );
    return named(`round trips (${picked.map(([name]) => name).join('; ')})`, plan);
  }
  const workload = weightedWorkloads[Math.floor((2 * number) / cycle.length) % weightedWorkloads.length];
  const plan =
    kind === 'plain' || workload === undefined
      ? generatePlan(seed, onPick)
      : named(workload.name, generateWorkloadPlan(seed, workload, onPick));
  return number % 5 < splitsInFive ? withSeveralSwarms(plan, onPick) : plan;
}

function named(name: string, plan: Plan): Plan {
  return { ...plan, lines: [{ at: '0s', type: heading + name }, ...plan.lines] };
}

/** The name in the heading of a plan that only the self-test generates. */
export function selfTestName({ lines }: Plan): string | undefined {
  return lines.find(({ type }) => type.startsWith(heading))?.type.slice(heading.length);
}
