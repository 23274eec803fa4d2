// The report of a plan that has failed, with a replay that fails in the same way.

import { scheduleText } from '../../lab/session/faults/schedule.ts';
import { linesThatWrite } from '../../lab/session/plan/input.ts';
import { withProperties } from '../../lab/session/plan/with-properties.ts';
import { scheduleReport } from '../../tools/campaign/report/counterexample-text.ts';
import { savedScriptCommand } from '../../tools/campaign/report/plan-text.ts';
import { diagnose } from '../../tools/fixes/diagnose.ts';
import { failureLine } from '../../tools/report/failure-entry.ts';
import { codeRow, lastOf, row } from '../../tools/report/report.ts';
import { type Run, underSchedule } from '../../tools/report/rerun.ts';
import { checkSubject } from '../../tools/run/check-test.ts';
import type { Review } from '../../tools/sweep/review.ts';
import { clientReport } from '../client/report.ts';
import type { SearchResult } from '../client/search.ts';
import { errorText, runReport, verboseHint, withPage } from './error-text.ts';
import { isPaced } from './plan-run.ts';
import { saveCounterexample } from './regressions.ts';
import { linesReplayText, replayText } from './replay.ts';
import type { PlanCounterexample } from './shrink.ts';

/** The faults of a plan that a user has written are usually at its end. */
const maxScriptLines = 8;

export async function planError(found: PlanCounterexample): Promise<Error> {
  const { plan, subject, checked, failure, isFlaky = false } = found;
  const { seed, file = 'the run' } = plan;
  const faults = scheduleText(found.schedule);
  const isWritten = !checked.run.session.faults.hasSource;
  const replay = isWritten ? replayOfLines(found) : replayText(plan, faults, isFlaky);
  const run: Run = isWritten
    ? (options) => checkSubject(subject, { seed }, options)
    : underSchedule(subject, seed, faults);
  await subject.expectations.progress.step('looking for a fix');
  const diagnosed = isPaced(plan) ? found : await diagnose(subject, checked, failure, plan.faults?.options);
  const lines = isWritten ? plan.lines.flatMap(({ type }) => type.split('\n')) : [];
  const rows = [
    ...codeRow('script', lastOf(maxScriptLines, lines).join('\n')),
    ...row('kept', (await saveCounterexample(found)) && `in ${plan.regressions}`),
  ];
  const name = `${file} with seed ${seed}`;
  const log = (): string => scheduleReport(found, replay);
  const report = runReport(name, await withPage(diagnosed, name, run), { repeat: replay, rows, log });
  const cause = checked.run.failure?.cause;
  const text = errorText(failureLine(failure), report);
  return new Error(text, cause === undefined ? {} : { cause });
}

/** A plan that a user has written has no call of `plans` to take a replay, so it is saved as a script if it can be one. */
function replayOfLines({
  plan,
  subject: { files, expectations },
  checked,
  failure,
}: PlanCounterexample): string {
  if (expectations.custom.length > 0 || (plan.project ?? plan.engine) !== undefined)
    return linesReplayText(plan);
  // The script first writes the files that the plan has read, so that it runs in any folder.
  const writes = files.data.texts.flatMap(([path, text]) => linesThatWrite(path.slice(1), text));
  const { lines } = withProperties(plan, checked.run.addedProperties);
  const script = { ...plan, lines: [...writes.map((type) => ({ at: '0s', type })), ...lines] };
  return savedScriptCommand(script, failure, 'npx swarmlab run');
}

/** @param replays one for each finding of a search at every request */
export function searchError(result: SearchResult & Review, replays: readonly string[]): Error {
  const { findings } = result;
  const observed = findings.map(({ position, failure }) => `run ${position}: ${failureLine(failure)}`);
  const text = errorText(observed.join('\n'), clientReport('the client', result, replays, verboseHint));
  const cause = findings[0]?.checked.run.failure?.cause;
  return new Error(text, cause === undefined ? {} : { cause });
}
