// Runs a script file, and prints what it prints.

import { runPlan } from '../../src/tools/run/plan.ts';
import { runAndPrint, type ScriptOptions, type ScriptOutcome } from '../../src/tools/run/session-run.ts';
import { filesBeside, readWorkload, workloadOf } from '../../src/tools/run/workload-file.ts';

/** @throws ScenarioFailure if the file does not exist */
export async function runScript(file: string, options: ScriptOptions): Promise<ScriptOutcome> {
  const spec = readWorkload(file, 'script');
  const files = filesBeside(file);
  if (spec.kind === 'plan') return runPlan(spec.plan, { ...options, seed: spec.plan.seed, fill: files.fill });
  return runAndPrint({ workload: workloadOf(spec, files, options.watchdog), seed: options.seed }, options);
}
