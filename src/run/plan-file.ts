// Runs a plan that was read from a file, with the files beside it. I/O boundary: reads that folder.

import { mirrorFolder } from '../io/folder.ts';
import { parseDuration } from '../model/duration.ts';
import type { Plan } from '../session/plan/plan.ts';
import { runPlan } from './plan.ts';
import type { ScriptOptions, ScriptOutcome } from './script.ts';

export function replayPlan(plan: Plan, folder: string, options: ScriptOptions): Promise<ScriptOutcome> {
  const { taken } = options;
  return runPlan(plan, {
    ...options,
    fill: mirrorFolder(folder),
    ...(taken && { taken: (recorded) => taken(withEndOf(plan, recorded)) }),
  });
}

/**
 * A recorded plan lasts until the end of the run. That differs from the source's end: it includes the time in which properties settle,
 * and the rest of the microsecond in which the last command ended.
 */
function withEndOf(source: Plan, recorded: Plan): Plan {
  if (source.until !== undefined) return { ...recorded, until: source.until };
  const { until = '0s', ...open } = recorded;
  const hasLineAtEnd = ({ lines }: Plan): boolean =>
    lines.some(({ at }) => parseDuration(at) === parseDuration(until));
  // Some lines are not recorded, such as Ctrl-C at an idle prompt. If the run ended with one, only `until` keeps its time.
  return hasLineAtEnd(source) && !hasLineAtEnd(recorded) ? recorded : open;
}
