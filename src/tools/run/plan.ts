// Runs a plan, and prints a transcript of its terminals.

import type { Plan } from '../../lab/session/plan/plan.ts';
import type { Session } from '../../lab/session/session.ts';
import type { Terminals } from '../../lab/shell/terminals.ts';
import { parseDuration } from '../../simulation/model/duration.ts';
import { planWorkload, typeLines } from './plan-workload.ts';
import { runAndPrint, type ScriptOptions, type ScriptOutcome } from './session-run.ts';
import type { Fill } from './workload.ts';

export interface PlanOptions extends ScriptOptions {
  readonly fill?: Fill;
}

/** The exit code is 1 if an assertion or property fails, or if a line cannot be run. */
export function runPlan(plan: Plan, { onPlan, ...options }: PlanOptions): Promise<ScriptOutcome> {
  return runAndPrint(
    { workload: planWorkload(plan, options.fill), seed: options.seed },
    { ...options, ...(onPlan && { onPlan: (recorded) => onPlan(withEndOf(plan, recorded)) }) },
  );
}

/**
 * Runs a plan in an existing session, and gives its properties their verdicts.
 * @throws ScenarioFailure if a line cannot be run or does not end
 */
export async function play(plan: Plan, session: Session, terminals: Terminals): Promise<void> {
  await typeLines(plan, session, terminals);
  session.properties.finish();
}

/** Gives a recorded plan the end of its source. A recording also has the rest of the last command's microsecond. */
export function withEndOf(source: Plan, recorded: Plan): Plan {
  if (source.until !== undefined) return { ...recorded, until: source.until };
  const { until = '0s', ...open } = recorded;
  const hasLineAtEnd = ({ lines }: Plan): boolean =>
    lines.some(({ at }) => parseDuration(at) === parseDuration(until));
  // Some lines are not recorded, such as Ctrl-C at an idle prompt. If the run ended with one, only `until`
  // keeps its time.
  return hasLineAtEnd(source) && !hasLineAtEnd(recorded) ? recorded : open;
}
