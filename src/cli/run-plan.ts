// `swarmlab run PLAN.json` for the command line. Part of the rim: reads files.

import { readFileSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { exitCodes } from '../base/exit-codes.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { fileText } from '../base/file-text.ts';
import { complain } from '../io/output.ts';
import { replayPlan } from '../run/plan-file.ts';
import type { Plan } from '../session/plan/plan.ts';
import { mostCharacters, readPlan } from '../session/plan/read.ts';
import type { RunFlags } from './run-scenario.ts';
import { runPrinting } from './run-script.ts';

/** The seed is the plan's, unless there is another. */
export interface PlanFlags extends Omit<RunFlags, 'seed'> {
  readonly seed: string | undefined;
}

/** Runs the plan of a file. @returns the exit code */
export async function planCommand(file: string, flags: PlanFlags): Promise<number> {
  let plan: Plan;
  try {
    plan = readPlanFile(file);
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    complain(`${file}: ${error.message}`);
    return exitCodes.failed;
  }
  const folder = dirname(resolve(file));
  return await runPrinting(file, { ...flags, seed: flags.seed ?? plan.seed }, (options) =>
    replayPlan(plan, folder, options),
  );
}

/** @throws ScenarioFailure */
function readPlanFile(file: string): Plan {
  const stat = statSync(file, { throwIfNoEntry: false });
  if (stat?.isFile() !== true) throw new ScenarioFailure('there is no such file');
  // UTF-16 has two bytes for a character.
  if (stat.size > 2 * mostCharacters) throw new ScenarioFailure('the file is too large for a plan');
  return readPlan(fileText(readFileSync(file)));
}
