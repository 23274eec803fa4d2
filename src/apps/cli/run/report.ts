// The report of `swarmlab run` for a single run that has failed.

import process from 'node:process';
import { groupsOf } from '../../../lab/base/groups.ts';
import { count } from '../../../lab/base/wording.ts';
import type { RunFailure } from '../../../tools/diagnosis/diagnose.ts';
import { checkOf } from '../../../tools/diagnosis/early-check.ts';
import { causeKey, failureEntry, hasReason } from '../../../tools/report/failure-entry.ts';
import { heldRows, propertySection } from '../../../tools/report/properties.ts';
import { namedTogether } from '../../../tools/report/property-names.ts';
import { atMost, type Entry, numbered, type Report, row, verdictTags } from '../../../tools/report/report.ts';
import { reportText } from '../../../tools/report/text.ts';
import type { CheckedRun } from '../../../tools/run/check-test.ts';
import type { Judgement } from '../../../tools/sweep/judge.ts';
import { textOptionsOf } from '../text-options.ts';
import type { RunFlags } from './flags.ts';
import { diagnoseRun, type RunRequest } from './program.ts';

const maxProperties = 3;

/** Returns undefined if the run has not failed. */
export async function failureReport(
  request: RunRequest,
  checked: CheckedRun,
  { properties }: Judgement,
  flags: RunFlags,
): Promise<Report | undefined> {
  const { keepGoing } = flags;
  const { broken, run } = checked;
  if (broken === undefined) return undefined;
  const causes = await causesOf(request, flags, checked);
  const headline = `${request.file}, seed ${run.session.beginning.seed}: ${count(causes.length, 'cause')}`;
  return {
    verdict: verdictTags.violated,
    headline,
    entries: numbered(causes.map((cause) => [cause])),
    // Without `--keep-going`, the run has ended before the other properties got a verdict.
    ...(keepGoing && { notes: heldRows(properties), sections: [propertySection(properties, 'seed')] }),
  };
}

/** Returns undefined if there is nothing to add to what the run has printed. */
export async function failureText(
  report: Report,
  { broken, run }: CheckedRun,
  { verbose }: RunFlags,
): Promise<string | undefined> {
  const parts =
    report.entries.length === 0 ? [] : [reportText(report, textOptionsOf(process.stderr, { verbose }))];
  // The events belong to the run and not to one cause. The code that explains them is slow to load.
  if (verbose && broken !== undefined)
    parts.push((await import('../../../tools/report/event-log.ts')).eventLog(run.session, broken.subject));
  return parts.length === 0 ? undefined : parts.join('\n\n');
}

/**
 * The entries omit what each property observed, which the run has printed, and the command line, which the
 * user has.
 */
async function causesOf(
  request: RunRequest,
  flags: RunFlags,
  checked: CheckedRun,
): Promise<readonly Entry[]> {
  const { properties, faults } = checked.run.session;
  const { workloadFailure } = checked;
  // A failed command or assertion gets an entry only after a fault of a schedule, or with a cause or a fix.
  const isWorthAnEntry = (found: RunFailure): boolean =>
    properties.failures.includes(found.failure) ||
    faults.hasInjected ||
    (found.failure.location !== undefined && hasReason(found));
  const failures = [...properties.failures, workloadFailure ?? []].flat();
  const found = failures.flatMap((failure) => (failure.verdict === 'not tested' ? [] : { failure, checked }));
  const entries: Entry[] = [];
  for (const alike of groupsOf(found, causeKey)) {
    const violated = alike.filter(({ failure }) => properties.failures.includes(failure));
    const names = namedTogether(violated.map(({ failure }) => failure));
    const text = atMost(
      maxProperties,
      names.map(({ name }) => name),
    ).join('; ');
    if (!isWorthAnEntry(alike[0]) && checkOf(alike[0]) === undefined) continue;
    const diagnosed = await diagnoseRun(request, flags, [request.seed], alike[0]);
    if (isWorthAnEntry(alike[0]) || diagnosed.fix !== undefined)
      entries.push(failureEntry(diagnosed, undefined, row('property', text)));
  }
  return entries;
}
