// The plan of one seed of a campaign: the user's own lines, then faults that the seed picks.

import { formatDuration, parseDuration } from '../model/duration.ts';
import type { Plan } from '../session/plan/plan.ts';
import { type Stream, Streams } from '../sim/random.ts';
import {
  defaultMaxMachines,
  faultKinds,
  faultLines,
  type PlannedFault,
  type Targets,
  targetsOf,
} from './fault-rounds.ts';

const maxRounds = 3;
/** The time after a fault is less than this, in seconds. */
const maxGap = 20;

/** The setup, run with this seed in place of its own, and then at least one fault. */
export function withFaults(setup: Plan, seed: string): Plan {
  const { until, ...plan } = setup;
  const last = Math.max(0, ...plan.lines.map(({ at }) => parseDuration(at)));
  const at = until ?? formatDuration(last);
  return { ...plan, seed, lines: [...plan.lines, ...faultsOf(setup, seed).map((type) => ({ at, type }))] };
}

/** How many lines precede the faults that `withFaults` has added; undefined if it has not made the plan. */
export function setupLength(plan: Plan): number | undefined {
  const faults = faultsOf(plan, plan.seed);
  const length = plan.lines.length - faults.length;
  return faults.every((type, i) => plan.lines[length + i]?.type === type) ? length : undefined;
}

function faultsOf(setup: Plan, seed: string): readonly string[] {
  const random = new Streams(seed, () => {}).stream('trouble');
  const targets = targetsOf(setup.cluster);
  let faults: readonly string[] = [];
  // In a small swarm every pick may be a manager that the quorum needs.
  while (faults.length === 0 && targets.managers.length + targets.workers.length > 0) {
    const rounds = Array.from({ length: 1 + random.draw(maxRounds) }, () => randomRound(targets, random));
    faults = faultLines(setup.cluster, rounds);
  }
  return faults;
}

/**
 * A pick that the limits do not allow is skipped. A change to the order or range of the draws changes the run
 * of every seed.
 */
function randomRound(targets: Targets, random: Stream): readonly PlannedFault[] {
  const { managers, workers, maxMachines, maxManagers } = targets;
  const machines = [...workers, ...managers];
  const round: PlannedFault[] = [];
  for (let picks = 1 + random.draw(defaultMaxMachines); picks > 0; picks--) {
    const kind = faultKinds[random.draw(faultKinds.length)] ?? 'crash';
    const machine = machines[random.draw(Math.max(1_000, machines.length)) % machines.length] ?? '';
    const after = random.draw(maxGap);
    const hit = round.map((fault) => fault.machine);
    if (hit.includes(machine) || hit.length >= maxMachines) continue;
    if (managers.includes(machine) && hit.filter((name) => managers.includes(name)).length >= maxManagers)
      continue;
    round.push({ kind, machine, after });
  }
  return round;
}
