// Runs a plan that violates a property once more to describe the violation, and saves its script to a file
// for replay.

import { quoted } from '../../../lab/base/shell-words.ts';
import { isSameFailure, type PropertyFailure } from '../../../lab/properties/failure.ts';
import { scriptText } from '../../../lab/session/export/script-text.ts';
import type { Plan } from '../../../lab/session/plan/plan.ts';
import { messageOf } from '../../io/session-file.ts';
import { saveTemporary } from '../../io/temporary-file.ts';
import { checkTest } from '../../run/check-test.ts';
import { planWorkload } from '../../run/plan-workload.ts';
import { planReport } from './counterexample-text.ts';

/**
 * @param run how the reader of the report calls `swarmlab run`
 * @returns undefined if the plan does not fail in the same way
 */
export async function reportOf(
  plan: Plan,
  failure: PropertyFailure,
  run: string,
): Promise<string | undefined> {
  const invariants = failure.invariant !== undefined;
  const test = { workload: planWorkload(plan), seed: plan.seed };
  // The run may throw: in a mutation test, the deliberately broken simulator may not even form a swarm.
  const checked = await checkTest(test, { invariants }).catch(() => undefined);
  if (checked?.broken === undefined || !isSameFailure(checked.broken, failure)) return undefined;
  return planReport(checked.broken, plan, checked.run.session, savedScriptCommand(plan, failure, run));
}

export function savedScriptCommand(
  plan: Plan,
  { property, invariant }: PropertyFailure,
  run: string,
): string {
  const flags = invariant === undefined ? '' : ' --invariants';
  try {
    return `${run} ${quoted(saveTemporary(invariant ?? property, scriptText(plan), 'sh'))}${flags}`;
  } catch (error) {
    return `${run} replay.sh${flags}  # first save the script above as replay.sh; it could not be written: ${messageOf(error)}`;
  }
}
