// Stops `swarmlab check` between two trials (simulated failures) after a signal such as Ctrl-C (see ../ending.ts).

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { count } from '../../../lab/base/wording.ts';
import { unlessAbandoned } from '../../../tools/io/abandon.ts';
import type { StackFile } from '../../../tools/project/load/stack-file.ts';
import { type CheckSettings, checkStack } from '../../../tools/stack-check/check.ts';
import type { StackResult } from '../../../tools/stack-check/result.ts';
import { deferSignals, interruptionText, mayContinue, mayDiagnose } from '../ending.ts';

/**
 * Calls `checkStack`, and lets a signal stop it.
 * @throws ScenarioFailure if it is stopped, with the findings so far. They have no severities, which need all trials
 */
export async function checkUnlessStopped(
  stacks: readonly StackFile[],
  settings: CheckSettings,
): Promise<StackResult> {
  deferSignals();
  const result = await unlessAbandoned(checkStack(stacks, { ...settings, mayContinue }));
  const interruption = interruptionText(count(result?.tried ?? 0, 'failure'));
  if (result !== undefined && interruption === undefined) return result;
  const found = (result?.findings ?? []).map(({ breaks, name }) => `found so far: ${breaks} (${name})`);
  throw new ScenarioFailure([interruption, ...found].join('\n'));
}

export class FixSearchStopped extends Error {}

/**
 * The `mayContinue` callback of the search for fixes. It throws instead of returning false, because a fix that has
 * passed only some of the trials would otherwise count as tested.
 */
export async function continueFixSearch(): Promise<true> {
  if (await mayDiagnose()) return true;
  throw new FixSearchStopped();
}
