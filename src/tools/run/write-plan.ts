// Writes the file of `--plan`, with placeholders for hidden values if the plan runs alike with them.

import { textFor } from '../../lab/session/export/plan-file.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { masked } from '../io/hiding/masks.ts';
import { printError } from '../io/output.ts';
import { OutputFile } from '../io/output-file.ts';
import { outputKinds } from '../io/output-kinds.ts';
import { stopWatching } from '../io/watchdog.ts';
import { checkTest } from './check-test.ts';
import { planWorkload } from './plan-workload.ts';

/** @throws ScenarioFailure if the file cannot be written */
export async function writePlan(path: string, plan: Plan): Promise<void> {
  const file = new OutputFile('--plan', path, outputKinds.plan);
  const hidden = {
    ...plan,
    lines: plan.lines.map((line) => ({ ...line, type: masked(line.type, 'replay') })),
  };
  const isUnchanged = hidden.lines.every(({ type }, i) => type === plan.lines[i]?.type);
  const runsAlike = isUnchanged || (await courseOf(hidden)) === (await courseOf(plan));
  file.write(textFor(path, runsAlike ? hidden : plan));
  if (!runsAlike)
    printError(
      `warning: ${path} contains passwords or other hidden values, because the run differs without them: do not share it`,
    );
}

/** A summary of a run that does not depend on the values themselves, as its digest does. */
async function courseOf(plan: Plan): Promise<string> {
  // A replay is no scenario, and may take its time.
  stopWatching();
  const test = { workload: planWorkload(plan), seed: plan.seed };
  const { events, broken, failed } = await checkTest(test, { hasStory: false });
  return JSON.stringify([events, broken?.property, failed.length]);
}
