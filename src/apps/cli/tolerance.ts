// `swarmlab tolerance`: tries every set of failures up to a size, and says how many the properties tolerate.

import process from 'node:process';
import { exitCodes } from '../../lab/base/exit-codes.ts';
import { ScenarioFailure, UsageError } from '../../lab/base/failure.ts';
import { count } from '../../lab/base/wording.ts';
import type { RunFailure } from '../../tools/diagnosis/diagnose.ts';
import { print, printError } from '../../tools/io/output.ts';
import { GrowingText } from '../../tools/report/growing-text.ts';
import type { Report } from '../../tools/report/report.ts';
import { type StepOptions, stepOptionsOf } from '../../tools/run/report-steps.ts';
import type { RunOutcome } from '../../tools/sweep/outcome.ts';
import type { CaveatOptions } from '../../tools/sweep/review.ts';
import type { Bails } from '../../tools/sweep/sweep.ts';
import { answerOf, verdictOf } from '../../tools/tolerance/answer.ts';
import { causesOf } from '../../tools/tolerance/cause-groups.ts';
import { type PreparedSearch, prepareSearch } from '../../tools/tolerance/prepare.ts';
import { reopenSearches } from '../../tools/tolerance/reopen.ts';
import { diagnosed } from '../../tools/tolerance/report/diagnosis.ts';
import {
  fileReports,
  openingText,
  type SearchContext,
  searchText,
} from '../../tools/tolerance/report/report.ts';
import type { Counterexample, ToleranceReport } from '../../tools/tolerance/result.ts';
import { type ReviewedReport, reviewedReport } from '../../tools/tolerance/review.ts';
import { searchResults } from '../../tools/tolerance/runs.ts';
import { EverySet } from '../../tools/tolerance/search.ts';
import { defaultUpTo, type SearchOptions } from '../../tools/tolerance/search-options.ts';
import { type ShardJson, searchFormat, searchId, shardJson } from '../../tools/tolerance/shards.ts';
import { announcement } from '../../tools/tolerance/text.ts';
import { caveatOptionsOf } from './caveat-flags.ts';
import { deferSignals, mayDiagnose } from './ending.ts';
import { type HtmlFile, type HtmlFlags, withHtmlFile } from './html-file.ts';
import { withLinks } from './links.ts';
import { announceSettings } from './run/programs.ts';
import { runSweep, type SweepFlags, type SweepRuns } from './run-sweep.ts';
import { readShards } from './shard-files.ts';
import { textOptionsOf } from './text-options.ts';

export interface ToleranceFlags
  extends Omit<SearchOptions, 'properties'>,
    HtmlFlags,
    SweepFlags,
    StepOptions,
    Pick<CaveatOptions, 'strict' | 'failOn'> {
  readonly property?: readonly string[];
  /** The exit code is 1 unless this many failures are tolerated. */
  readonly require?: number;
  readonly vary?: readonly string[];
  readonly json?: boolean;
  readonly verbose?: boolean;
}

/** @returns the exit code */
export function toleranceCommand(files: readonly string[], flags: ToleranceFlags): Promise<number> {
  return withHtmlFile(flags, ['tolerance', ...files], async (html) => {
    const { shard } = flags;
    const searchOptions = searchOptionsOf(flags);
    const prepared: PreparedSearch[] = [];
    const options: CaveatOptions[] = [];
    for (const file of files.length === 0 ? [undefined] : files) {
      await announceSettings(file, flags);
      prepared.push(await prepareSearch(file, searchOptions, true));
      options.push(await caveatOptionsOf(file, flags));
    }
    if (flags.momentSeeds !== undefined && !prepared.some(({ hasMoments }) => hasMoments))
      printError('warning: --moment-seeds applies only to a workload with `lab faults begin` and is ignored');
    if (shard !== undefined && flags.require !== undefined && !flags.bail)
      printError('warning: a shard cannot meet --require: give it to `swarmlab tolerance merge`');
    const id = searchId(prepared);
    const searches: SearchRuns[] = [];
    deferSignals();
    const strategies = prepared.map((each) => [each, new EverySet(each, shard)] as const);
    for (const [{ plan }, strategy] of strategies) printError(announcement(plan, strategy));
    for (const [each, strategy] of strategies) {
      const bails = searches.at(-1)?.hasBailed ? () => true : strategy.bailsUpTo(flags.require);
      searches.push(await runSearch(each, strategy, { ...flags, bails }));
    }
    const reviewed = reviewedReport(
      searches.map(({ plan, outcomes, problems, hasBailed }, i) => [
        answerOf(plan, outcomes, problems, hasBailed),
        options[i] ?? {},
      ]),
    );
    const isDiagnosed = !skipsFixes(flags) || shard === undefined;
    const printer = new ReportPrinter(reviewed, flags);
    const failures = await printer.diagnose(isDiagnosed ? prepared : [], options);
    const subjects = prepared.map(({ runner }) => runner.subject);
    await printer.end({ failures, subjects }, html, shard && shardJson(shard, id, searches));
    // A shard's answer is incomplete, so it fails only if it had a problem or bailed. `merge` gives the verdict.
    if (shard === undefined) return exitCodeOf(reviewed, flags);
    return searches.every(({ problems, hasBailed }) => problems.length === 0 && !hasBailed)
      ? exitCodes.passed
      : exitCodes.failed;
  });
}

/** @throws UsageError if `--up-to` is too low for `--require` */
export function searchOptionsOf(flags: ToleranceFlags): SearchOptions {
  const { require: required = 0, upTo = Math.max(defaultUpTo, required) } = flags;
  if (required <= upTo) return { ...flags, upTo, properties: flags.property };
  throw new UsageError(
    `--up-to ${upTo} cannot show that ${required} failures are tolerated: raise it, or lower --require`,
  );
}

/**
 * @param paths the JSON of shards, or folders that contain it
 * @returns the exit code
 */
export function toleranceMergeCommand(paths: readonly string[], flags: ToleranceFlags): Promise<number> {
  return withHtmlFile(flags, ['tolerance', 'merge'], async (html) => {
    const { outcomes, records, problems } = readShards(paths, searchFormat);
    const messages = problems.map(({ message }) => message);
    const [first] = records;
    if (first === undefined || records.some(({ campaign }) => campaign !== first.campaign))
      throw new ScenarioFailure(messages.join('\n'));
    const outcomesOf = (i: number) => outcomes.filter(({ search }) => search === i);
    const { strict, failOn } = flags;
    const pending = first.plans.map(async (plan, i) => {
      const options = await caveatOptionsOf(plan.file, { ...plan.properties[0]?.flags, strict, failOn });
      return [answerOf(plan, outcomesOf(i), messages), options] as const;
    });
    const answers = await Promise.all(pending);
    const reviewed = reviewedReport(answers);
    const { report } = reviewed;
    const prepared = report.files.some((file) => causesOf(file).length > 0)
      ? await reopenSearches(first)
      : [];
    const options = answers.map(([, each]) => each);
    const printer = new ReportPrinter(reviewed, flags);
    const failures = await printer.diagnose(prepared, options);
    const subjects = prepared.map(({ runner }) => runner.subject);
    await printer.end({ failures, subjects }, html);
    return exitCodeOf(reviewed, flags);
  });
}

type SearchRuns = SweepRuns<RunOutcome> & Pick<PreparedSearch, 'plan' | 'spec' | 'options'>;

/** The minimum time between two lines of progress in a log, in milliseconds. */
const progressInterval = 60_000;

export async function runSearch(
  { plan, spec, files, options }: PreparedSearch,
  strategy: EverySet,
  flags: ToleranceFlags & { readonly bails: Bails },
): Promise<SearchRuns> {
  const size = (): number => strategy.size;
  let printedAt = 0;
  const onOutcome = (outcome: RunOutcome, done: number, wall: number) => {
    const message = strategy.earlyLine(outcome);
    const progress = `${plan.name}: ${done} runs done, at most ${Math.max(0, size() - done)} left`;
    if (message || process.stderr.isTTY || wall - printedAt < progressInterval) return { progress, message };
    printedAt = wall;
    return { message: progress };
  };
  const jobOf = (runs: readonly string[]) => ({
    spec,
    files: files.data,
    runs,
    cases: runs.flatMap((name) => strategy.caseOf(name) ?? []),
  });
  const jobs = { ...searchResults, jobOf };
  return { plan, spec, options, ...(await runSweep(strategy, { ...flags, jobs, size, onOutcome })) };
}

function skipsFixes({ json, html }: ToleranceFlags): boolean {
  return json === true && html === undefined;
}

/** Prints the start of a report, up to the first cause's outage, as soon as that is known, and the rest at the end. */
class ReportPrinter {
  readonly #text = new GrowingText(print);
  readonly #report: ToleranceReport;
  readonly #context: SearchContext;
  readonly #flags: ToleranceFlags;

  constructor({ report, problems }: ReviewedReport, flags: ToleranceFlags) {
    this.#report = report;
    this.#context = { required: flags.require, problems };
    this.#flags = flags;
  }

  async diagnose(
    searches: readonly PreparedSearch[],
    options: readonly CaveatOptions[],
  ): Promise<NonNullable<SearchContext['failures']>> {
    deferSignals();
    const scope = {
      require: this.#flags.require ?? 0,
      skipsFixes: skipsFixes(this.#flags),
      takesSet: true,
      onOutage: this.#begin,
      ...stepOptionsOf(this.#flags),
      mayFix: mayDiagnose,
      mayTrySeed: mayDiagnose,
    };
    const found = [];
    for (const [i, file] of this.#report.files.entries()) {
      const search = searches[i];
      if (search !== undefined && causesOf(file).length > 0 && (await mayDiagnose()))
        found.push(...(await diagnosed(file, search, { ...options[i], ...scope })));
    }
    return new Map(found);
  }

  readonly #begin = (example: Counterexample, found: RunFailure): void => {
    if (this.#flags.json === true) return;
    const options = textOptionsOf(process.stdout, this.#flags);
    const text = openingText(this.#report, this.#context, [example, found], options);
    if (text !== undefined) this.#text.show(text);
  };

  async end(diagnosis: SearchContext, html: HtmlFile | undefined, shard?: ShardJson): Promise<void> {
    const [report, context] = [this.#report, { ...this.#context, ...diagnosis }];
    const reports: Report[] = [];
    for (const each of fileReports(report, context)) reports.push(await withLinks(each, this.#flags));
    if (this.#flags.json === true) print(JSON.stringify({ ...report, ...(shard && { shard }) }));
    else this.#text.show(searchText(report, context, textOptionsOf(process.stdout, this.#flags), reports));
    html?.write(
      await (await import('../../tools/tolerance/report/html.ts')).toleranceHtml(report, context, reports),
    );
  }
}

function exitCodeOf(
  { report, problems, warnings }: ReviewedReport,
  { require: required }: ToleranceFlags,
): number {
  for (const line of [...warnings, ...problems]) printError(line);
  const { tolerates } = report;
  if (required !== undefined && tolerates < required)
    printError(
      `--require ${required} is not met: ${tolerates < 0 ? 'a property does not hold without faults' : `it was shown to survive ${count(tolerates, 'failure')}`}`,
    );
  return problems.length === 0 && verdictOf(report, required) === 'held'
    ? exitCodes.passed
    : exitCodes.failed;
}
