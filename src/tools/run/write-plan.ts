// Writes the file of `--plan`: a recording of a run's commands, which can be replayed. Secret values are replaced with
// placeholders, unless that changes the replay.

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
 * Writes the plan, and warns if it does not repeat its run.
 * @param original the recorded run. Absent for lines that were typed, because they always give the same run
 * @throws ScenarioFailure if the file cannot be written
 */
export async function writePlan(path: string, given: Plan, original?: Original): Promise<void> {
  const file = new OutputFile('--plan', path, outputKinds.plan);
  const plan = { ...given, ...(given.narration && { narration: maskedTexts(given.narration, 'all') }) };
  const hidden = maskedPlan(plan, 'replay');
  const hasValues = !equalData(hidden, plan);
  // Stop the watchdog for endless user code, because a replay runs no user code and may take long.
  stopWatching();
  const whole = hasValues || original !== undefined ? await replay(plan, original?.checked) : undefined;
  const needsValues = hasValues && whole !== undefined && !ranAlike(whole, await replay(hidden, whole));
  file.write(textFor(path, needsValues ? plan : hidden));
  if (original !== undefined && whole?.difference !== undefined)
    printError(differenceWarning(path, whole.difference, original.command));
  if (needsValues)
    printError(
      `warning: ${path} contains passwords or other hidden values, because the run differs without them: do not share it`,
    );
}

/** Whether two replays ran alike. Compares counts, because the hashes of their events depend on the secret values. */
function ranAlike(whole: Replay, { difference, events, failed }: Replay): boolean {
  return difference === undefined && events === whole.events && failed.length === whole.failed.length;
}
