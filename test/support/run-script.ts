// Runs a script file or a plan, and prints what it prints.

import type { Plan } from '../../src/lab/session/plan/plan.ts';
import { withEndOf } from '../../src/tools/run/plan.ts';
import { planWorkload } from '../../src/tools/run/plan-workload.ts';
import { runAndPrint, type ScriptOptions, type ScriptOutcome } from '../../src/tools/run/session-run.ts';
import type { Fill } from '../../src/tools/run/workload.ts';
import { filesBeside, readWorkload, workloadOf } from '../../src/tools/run/workload-file.ts';

/** @throws ScenarioFailure if the file does not exist */
export async function runScript(file: string, options: ScriptOptions): Promise<ScriptOutcome> {
  const spec = readWorkload(file, 'script');
  const files = filesBeside(file);
  if (spec.kind === 'plan') return runPlan(spec.plan, { ...options, seed: spec.plan.seed, fill: files.fill });
  return runAndPrint({ workload: workloadOf(spec, files), seed: options.seed }, options);
}

interface PlanOptions extends ScriptOptions {
  readonly fill?: Fill;
}

/** The exit code is 1 if an assertion or property fails, or if a line cannot be run. */
export function runPlan(plan: Plan, { onPlan, ...options }: PlanOptions): Promise<ScriptOutcome> {
  return runAndPrint(
    { workload: planWorkload(plan, options.fill), seed: options.seed },
    { ...options, ...(onPlan && { onPlan: (recorded) => onPlan(withEndOf(plan, recorded)) }) },
  );
}
