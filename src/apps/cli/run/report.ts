// The report of `swarmlab run` for a failed run. The terminal prints it, and `--html` renders it.

import process from 'node:process';
import { groupsOf } from '../../../lab/base/groups.ts';
import { count } from '../../../lab/base/wording.ts';
import { isSameFailure } from '../../../lab/properties/failure.ts';
import type { RunFailure } from '../../../tools/diagnosis/diagnose.ts';
import { checkOf } from '../../../tools/diagnosis/early-check.ts';
import {
  causeKey,
  failureEntry,
  hasReason,
  propertyRows,
  titleCause,
} from '../../../tools/report/failure-entry.ts';
import { heldRows, propertySection } from '../../../tools/report/properties.ts';
import { namedTogether } from '../../../tools/report/property-names.ts';
import { repeatRow, shortReplay } from '../../../tools/report/repeat.ts';
import {
  atMost,
  type Entry,
  entriesAt,
  numbered,
  onlyAt,
  type Report,
  row,
  verdictTags,
} from '../../../tools/report/report.ts';
import { withWatchableRun } from '../../../tools/report/rerun.ts';
import { linkParagraphs, reportText } from '../../../tools/report/text.ts';
import type { CheckedRun } from '../../../tools/run/check-test.ts';
import type { Judgement } from '../../../tools/sweep/judge.ts';
import { textOptionsOf } from '../text-options.ts';
import type { RunFlags } from './flags.ts';
import { checkProgram, diagnoseRun, type RunRequest, replayOf } from './program.ts';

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
  const all = await entriesOf(request, flags, checked);
  const causes = entriesAt('short', all).length;
  const [first, ...others] = [
    ...numbered(all.flatMap((entry) => (entry.only ? [] : [[entry]]))),
    ...all.filter(({ only }) => only),
  ];
  // The events belong to the run and not to one cause. The code that explains them is slow to load.
  const events = (flags.verbose || flags.html) && (await import('../../../tools/report/event-log.ts'));
  const log = events ? () => events.eventLog(run.session, broken.subject) : undefined;
  const name = `${request.file}, seed ${run.session.beginning.seed}`;
  const report = {
    verdict: verdictTags[broken.verdict ?? 'violated'],
    headline: causes === 0 ? name : `${name}: ${count(causes, 'cause')}`,
    entries: first === undefined ? [] : [{ ...first, log }, ...others],
    // Without `--keep-going`, the run has ended before the other properties got a verdict.
    ...(keepGoing && { notes: heldRows(properties), sections: [propertySection(properties, 'seed')] }),
  };
  return await withRunLinks(report, flags);
}

/** As `withLinks`, which is loaded only if the flags ask for it. */
export async function withRunLinks(report: Report, flags: RunFlags): Promise<Report> {
  if ((flags.playground ?? flags.html) === undefined) return report;
  return await (await import('../links.ts')).withLinks(report, flags);
}

/** The report as text. Undefined if it adds nothing to what the run has printed. */
export function failureText(report: Report, { verbose }: RunFlags): string | undefined {
  const hasNews = entriesAt(verbose ? 'full' : 'short', report.entries).length > 0;
  const text = hasNews ? reportText(report, textOptionsOf(process.stderr, { verbose })) : '';
  return [text, ...linkParagraphs(report)].join('\n').trim() || undefined;
}

/** Adds the command that shows a failure in the playground to its entry, and the run for its timeline and link. */
export function watchableEntry(entry: Entry, found: RunFailure, request: RunRequest, flags: RunFlags): Entry {
  return withWatchableRun(entry, {
    run: (options) =>
      checkProgram(request, flags, { ...options, sharesSometimes: flags.seeds !== undefined }),
    isExpected: (each) => isSameFailure(each, found.failure),
    name: `Seed ${request.seed}`,
    command: replayOf(request, flags),
    cause: titleCause(found),
    skipsRepair: flags.repair === false,
  });
}

/**
 * Returns an entry for each cause. The short report (without `--verbose`) omits what the user has already seen: the
 * properties' observations, the command line, and any entry that would add nothing to the run's own error.
 */
async function entriesOf(
  request: RunRequest,
  flags: RunFlags,
  checked: CheckedRun,
): Promise<readonly Entry[]> {
  const { properties, faults } = checked.run.session;
  const { workloadFailure, broken } = checked;
  // A failed command or assertion is explained only after a fault of a schedule, or with a cause or a fix.
  const hasExplanation = (found: RunFailure): boolean =>
    properties.failures.includes(found.failure) ||
    faults.hasInjected ||
    (found.failure.location !== undefined && hasReason(found));
  const entryOf = (found: RunFailure, violated: readonly string[] = []): Entry => {
    const names = atMost(maxProperties, violated).join('; ');
    const observed = [
      ...propertyRows(found),
      ...row('violates', violated.length > 0 && names !== found.failure.property && names),
    ];
    const entry = failureEntry(found, undefined, [
      ...onlyAt('short', row('property', names)),
      ...onlyAt('full', observed),
    ]);
    const repeat = onlyAt('full', repeatRow(shortReplay(replayOf(request, flags))));
    return watchableEntry({ ...entry, rows: [...entry.rows, ...repeat] }, found, request, flags);
  };
  const failures = [...properties.failures, workloadFailure ?? []].flat();
  const found = failures.flatMap((failure) => (failure.verdict === 'not tested' ? [] : { failure, checked }));
  if (found.length === 0 && broken !== undefined)
    return onlyAt('full', [entryOf({ failure: broken, checked })]);
  const entries: Entry[] = [];
  for (const alike of groupsOf(found, causeKey)) {
    const [first] = alike;
    const violated = alike.filter(({ failure }) => properties.failures.includes(failure));
    const names = namedTogether(violated.map(({ failure }) => failure)).map(({ name }) => name);
    const mayHaveFix = hasExplanation(first) || checkOf(first) !== undefined;
    const diagnosed: RunFailure = mayHaveFix
      ? await diagnoseRun(request, flags, [request.seed], first)
      : first;
    const entry = entryOf(diagnosed, names);
    entries.push(hasExplanation(first) || diagnosed.fix !== undefined ? entry : { ...entry, only: 'full' });
  }
  return entries;
}
