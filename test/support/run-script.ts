// Runs a script file or a plan, and prints what it prints.

import type { Plan } from '../../src/lab/session/plan/plan.ts';
import { withEndOf } from '../../src/tools/run/plan.ts';
import { planWorkload } from '../../src/tools/run/plan-workload.ts';
import { withRefusal } from '../../src/tools/run/refused-plan.ts';
import { problemLines, type ScriptOutcome, scriptOutcome } from '../../src/tools/run/session-run.ts';
import { runTest, type Test, type TestOptions } from '../../src/tools/run/test.ts';
import type { Fill } from '../../src/tools/run/workload.ts';
import { filesBeside, readWorkload, workloadOf } from '../../src/tools/run/workload-file.ts';

export interface ScriptOptions extends TestOptions {
  readonly seed: string;
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** Called after the run with a plan that replays it. */
  readonly onPlan?: (plan: Plan) => void;
}

/** Runs a test, and prints why it failed after the workload's own output. */
export async function runAndPrint(test: Test, options: ScriptOptions): Promise<ScriptOutcome> {
  let isAtLineStart = true;
  const tracked = (print: (text: string) => void) => (text: string) => {
    if (text !== '') isAtLineStart = text.endsWith('\n');
    print(text);
  };
  const [out, err] = [tracked(options.out), tracked(options.err)];
  const run = await runTest(test, { ...options, out, err });
  for (const line of problemLines(run)) err(`${isAtLineStart ? '' : '\n'}${line}\n`);
  options.onPlan?.(withRefusal(run.plan() ?? run.session.plan, run));
  return scriptOutcome(run);
}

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
