// `swarmlab run` for a plan.

import { dirname, resolve } from 'node:path';
import { readPlanFile, replayPlan } from '../run/plan-file.ts';
import type { RunFlags } from './run-common.ts';
import { reportingFailure, runPrinting } from './run-script.ts';

export interface PlanFlags extends Omit<RunFlags, 'seed'> {
  /** Default: the seed of the plan. */
  readonly seed: string | undefined;
}

/** @returns the exit code */
export function planCommand(file: string, flags: PlanFlags): Promise<number> {
  return reportingFailure(file, () => {
    const plan = readPlanFile(file);
    return runPrinting(file, { ...flags, seed: flags.seed ?? plan.seed }, (options) =>
      replayPlan(plan, dirname(resolve(file)), options),
    );
  });
}
