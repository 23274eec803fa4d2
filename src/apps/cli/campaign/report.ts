// Prints the report at the end of a campaign or self-test, and writes its JUnit, HTML and regression files.

import { exitCodes } from '../../../lab/base/exit-codes.ts';
import { count } from '../../../lab/base/wording.ts';
import { firstFailures, firstOfEachCause } from '../../../tools/campaign/first-failures.ts';
import { summaryLine } from '../../../tools/campaign/json-lines.ts';
import type { SeedOutcome } from '../../../tools/campaign/outcome.ts';
import type { Regressions } from '../../../tools/campaign/regressions.ts';
import { junitText } from '../../../tools/campaign/report/junit.ts';
import { campaignReport, type SeedFailure } from '../../../tools/campaign/report/report.ts';
import type { CampaignSummary } from '../../../tools/campaign/summary.ts';
import { print, printError } from '../../../tools/io/output.ts';
import type { OutputFile } from '../../../tools/io/output-file.ts';
import type { TestDefinition } from '../../../tools/run/check-test.ts';
import type { StepOptions } from '../../../tools/run/report-steps.ts';
import { type CaveatOptions, reviewed } from '../../../tools/sweep/review.ts';
import { deferSignals } from '../ending.ts';
import type { HtmlFile } from '../html-file.ts';
import { withLinks } from '../links.ts';
import { investigate, type Replayer } from './counterexamples.ts';
import { ReportPrinter } from './printer.ts';
import { counterexamplesToSave } from './saving.ts';

export interface ReportFlags extends CaveatOptions, StepOptions {
  readonly json?: boolean;
  readonly verbose?: boolean;
  readonly junit?: string;
  /** The file of saved counterexamples. */
  readonly regressions?: string;
  readonly playground?: string;
}

interface ReportOptions extends ReportFlags {
  readonly html: HtmlFile | undefined;
  readonly junitFile: OutputFile | undefined;
  readonly replayer: Replayer;
  /** The printer that has already printed the start of the report during the runs, if any. */
  readonly printer?: ReportPrinter;
  /** The file in which new counterexamples are saved, and their workload if it is available. */
  readonly saving?:
    | { readonly regressions: Regressions; readonly subject: TestDefinition | undefined }
    | undefined;
  /** Further lines on what was tried. */
  readonly facts?: readonly string[];
}

export interface SeedsResult {
  readonly summary: CampaignSummary;
  /** Wall-clock time in milliseconds. Absent for a merge. */
  readonly wall?: number;
}

/** @returns the exit code */
export async function printReport(result: SeedsResult, options: ReportOptions): Promise<number> {
  const {
    json,
    junitFile,
    html,
    replayer,
    playground,
    saving,
    facts = [],
    printer = new ReportPrinter(options),
  } = options;
  const { wall } = result;
  const summary = reviewed(result.summary, result.summary.caveats, options);
  const { verdict, problems, warnings, notes } = summary;
  // A shard does not compute the outage and the odds of a failure, because `merge` does.
  const isShard = summary.run !== undefined && 'shard' in summary.run && summary.run.shard.of > 1;
  // Write a draft now, because shrinking takes a while, and the process may be killed meanwhile.
  junitFile?.writeDraft(junitText(summary, replayer.command));
  const start = performance.now();
  deferSignals();
  const [earliest] = firstFailures(summary.outcomes);
  if (json !== true && earliest && !printer.first) await printer.begin(earliest, replayer);
  const { first } = printer;
  const isFirst = (outcome: SeedOutcome): boolean =>
    (outcome.case ?? outcome.run) === (first?.outcome.case ?? first?.outcome.run);
  const outcomes = summary.outcomes.toSorted((a, b) => Number(isFirst(b)) - Number(isFirst(a)));
  const failures: SeedFailure[] = [];
  for (const outcome of firstOfEachCause(outcomes)) {
    // Use the run's current name: a case of the fault search may have replaced its seed's run since it was printed.
    const found =
      first && isFirst(outcome)
        ? { ...first, outcome: { ...first.outcome, run: outcome.run } }
        : await investigate(outcome, replayer, {
            shrinking: json !== true ? 'run' : isShard ? 'skip' : 'examine',
          });
    if (found !== undefined) failures.push(found);
  }
  const shrunk = (outcome: SeedOutcome): SeedOutcome =>
    failures.find((each) => each.outcome.run === outcome.run)?.outcome ?? outcome;
  const wholeWall = wall && wall + performance.now() - start;
  const unlinked = campaignReport(summary, failures, { replayOf: replayer.command, wall: wholeWall, facts });
  const report = await withLinks(unlinked, { json, html: html?.path, playground });
  if (json === true) {
    print(summaryLine(summary, wall, failures));
    for (const { message } of notes) printError(`note: ${message}`);
  } else if (outcomes.length > 0) {
    printer.end(report);
  }
  junitFile?.write(junitText(summary, (outcome) => replayer.command(shrunk(outcome))));
  const added = saving?.regressions.save(
    await counterexamplesToSave(
      firstFailures(outcomes).map(shrunk),
      saving.subject,
      summary.run?.test?.faults,
    ),
  );
  if (added) printError(`Saved ${count(added, 'counterexample')} in ${options.regressions}.`);
  for (const line of [...warnings, ...problems.map(({ message }) => message)]) printError(line);
  html?.write(await (await import('../../../tools/campaign/report/html.ts')).campaignHtml(report, summary));
  return verdict === 'held' ? exitCodes.passed : exitCodes.failed;
}
