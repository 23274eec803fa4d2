// Writes the file of `--plan`, with placeholders for hidden values if the plan runs alike with them.

import { textFor } from '../../lab/session/export/plan-file.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { maskedPlan, maskedTexts } from '../io/hiding/masks.ts';
import { printError } from '../io/output.ts';
import { OutputFile } from '../io/output-file.ts';
import { outputKinds } from '../io/output-kinds.ts';
import { stopWatching } from '../io/watchdog.ts';
import { differenceWarning, type Original } from './difference.ts';
import { type Replay, replay } from './plan.ts';

/**
 * Warns if the plan does not repeat its run.
 * @param original absent for lines that were typed, which always give the same run
 * @throws ScenarioFailure if the file cannot be written
 */
export async function writePlan(path: string, given: Plan, original?: Original): Promise<void> {
  const file = new OutputFile('--plan', path, outputKinds.plan);
  const plan = { ...given, ...(given.narration && { narration: maskedTexts(given.narration, 'all') }) };
  const hidden = maskedPlan(plan, 'replay');
  const hasValues = !equalData(hidden, plan);
  // A replay is no scenario, and may take its time.
  stopWatching();
  const whole = hasValues || original !== undefined ? await replay(plan, original?.checked) : undefined;
  const needsValues = hasValues && whole !== undefined && !isSameCourse(whole, await replay(hidden, whole));
  file.write(textFor(path, needsValues ? plan : hidden));
  if (original !== undefined && whole?.difference !== undefined)
    printError(differenceWarning(path, whole.difference, original.command));
  if (needsValues)
    printError(
      `warning: ${path} contains passwords or other hidden values, because the run differs without them: do not share it`,
    );
}

/** Compares counts, because digests depend on the values themselves. */
function isSameCourse(whole: Replay, { difference, events, failed }: Replay): boolean {
  return difference === undefined && events === whole.events && failed.length === whole.failed.length;
}
