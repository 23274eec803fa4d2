// The option `replay` of `plans`, which repeats one run. A run that includes TypeScript code needs it,
// because no command line can repeat such a run.

import { literalOf } from '../../lab/base/literal.ts';
import type { Check, Seed } from '../../lab/base/validate.ts';
import {
  boolean,
  checkedLater,
  seed as checkSeed,
  list,
  options,
  text,
  time,
} from '../../lab/base/validate.ts';
import { parseSchedule } from '../../lab/session/faults/schedule.ts';
import type { Plan, PlanLine } from '../../lab/session/plan/plan.ts';
import { racesMember } from '../../lab/session/races.ts';
import { recordedSeed } from '../../lab/session/seed-format.ts';
import type { ClusterRequest } from '../../lab/setup/cluster.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import { wholeNumber } from '../../tools/search/fault-options.ts';
import type { TestPlan } from './plan-options.ts';

/** A run whose faults were injected from a schedule, and not by its command lines. */
export interface Replay {
  readonly seed: Seed;
  /** With `workers`, the size of the swarm, unless `cluster` or the workload gives it. */
  readonly managers?: number;
  readonly workers?: number;
  /** A fault schedule, such as `crash manager1 at 2s for 10s`. */
  readonly faults: string;
}

/** A run whose faults were injected by its command lines. This replay replaces all other options. */
export interface LinesReplay extends Pick<Plan, 'cluster' | 'fresh' | 'until'> {
  readonly seed: Seed;
  /** A string runs on the first manager, when the line before it has ended. */
  readonly lines: readonly (string | PlanLine)[];
}

const checkSchedule = options<Replay>({
  seed: checkSeed,
  managers: wholeNumber(1),
  workers: wholeNumber(0),
  faults: text,
});

const checkLines = options<LinesReplay>({
  seed: checkSeed,
  cluster: checkedLater,
  fresh: boolean,
  until: time,
  lines: list(checkedLater),
});

export const checkReplay: Check = (what, value) => {
  const { seed, lines, faults } = isRecord(value) ? value : {};
  (lines === undefined ? checkSchedule : checkLines)(what, value);
  checkSeed(`${what}.seed`, seed);
  if (lines !== undefined) return;
  text(`${what}.faults`, faults);
  parseSchedule(`${what}.faults`, String(faults));
};

export function planOfReplay({ seed, lines, ...rest }: LinesReplay): Plan {
  return {
    swarmlab: 'plan',
    version: 1,
    ...recordedSeed(String(seed)),
    ...rest,
    ...racesMember({ seed: String(seed) }),
    lines: lines.map((line) => (typeof line === 'string' ? { at: '0s', type: line } : line)),
  };
}

/**
 * @param cluster the swarm of the run. It is not the plan's if the workload has made its own
 * @param isFlaky whether the same seed and schedule gave another result the second time
 */
export function replayText(
  plan: TestPlan,
  cluster: ClusterRequest,
  faults: string,
  isFlaky: boolean,
): string {
  return [
    ...(isFlaky
      ? [
          '// This did not fail again, so its faults are not shrunk. Does the test use real timers, random numbers,',
          '// concurrent requests, or state from an earlier run?',
        ]
      : []),
    ...(plan.chainedValues ?? []).map((value) => `// Call chain on fc.constant(${value}).`),
    '// Add this to the options of plans():',
    `replay: ${literalOf({ seed: plan.seed, ...sizeOf(plan, cluster), faults })},`,
  ].join('\n');
}

/** Returns the parts of the swarm's size that a replay states. */
function sizeOf({ projectSwarm }: TestPlan, { managers, workers = 0 }: ClusterRequest): Partial<Replay> {
  if (projectSwarm === undefined || projectSwarm.cluster !== undefined) return { managers, workers };
  return projectSwarm.size ?? {};
}

export function linesReplayText({ seed, cluster, fresh, until, lines: all }: Plan): string {
  const lines = all.map((line) => (line.at === '0s' && line.on === undefined ? line.type : line));
  return [
    '// Check the same properties with plans() and only this option:',
    `replay: ${literalOf({ seed, cluster, fresh, until, lines })},`,
  ].join('\n');
}
