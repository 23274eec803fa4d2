// Reads a plan from a file, and runs it with the files of that folder.

import { readFileSync, statSync } from 'node:fs';
import { ScenarioFailure } from '../base/failure.ts';
import { fileText } from '../base/file-text.ts';
import { mirrorFolder } from '../io/folder.ts';
import type { Plan } from '../session/plan/plan.ts';
import { maxPlanLength, readPlan } from '../session/plan/read.ts';
import { runPlan } from './plan.ts';
import type { ScriptOptions, ScriptOutcome } from './session-run.ts';

/** @throws ScenarioFailure if the file is missing or is not a valid plan */
export function readPlanFile(file: string): Plan {
  const stat = statSync(file, { throwIfNoEntry: false });
  if (stat?.isFile() !== true) throw new ScenarioFailure('there is no such file');
  // UTF-16 has two bytes per character.
  if (stat.size > 2 * maxPlanLength) throw new ScenarioFailure('the file is too large for a plan');
  return readPlan(fileText(readFileSync(file)));
}

export function replayPlan(plan: Plan, folder: string, options: ScriptOptions): Promise<ScriptOutcome> {
  return runPlan(plan, { ...options, fill: mirrorFolder(folder) });
}
