// `swarmlab tolerance`: tries every set of failures up to a size, and says how many the properties tolerate.

import process from 'node:process';
import { exitCodes } from '../../lab/base/exit-codes.ts';
import { ScenarioFailure, UsageError } from '../../lab/base/failure.ts';
import { print, printError } from '../../tools/io/output.ts';
import { toleranceHint, toleranceText } from '../../tools/report/tolerance-content.ts';
import { notSimulatedIn, strictProblem } from '../../tools/run/not-simulated.ts';
import type { RunOutcome } from '../../tools/sweep/outcome.ts';
import { answerOf, reportOf, verdictOf } from '../../tools/tolerance/answer.ts';
import { countRuns } from '../../tools/tolerance/plan.ts';
import {
  defaultUpTo,
  type PreparedSearch,
  prepareSearch,
  type SearchOptions,
} from '../../tools/tolerance/prepare.ts';
import type { ToleranceReport } from '../../tools/tolerance/result.ts';
import { searchResults } from '../../tools/tolerance/runs.ts';
import { EverySet } from '../../tools/tolerance/search.ts';
import { type ShardJson, searchFormat, searchId, shardJson } from '../../tools/tolerance/shards.ts';
import { announcement } from '../../tools/tolerance/text.ts';
import { type HtmlFlags, withHtmlFile } from './html-file.ts';
import { runSweep, type SweepFlags, type SweepRuns } from './run-sweep.ts';
import { readShards } from './shard-files.ts';
import { createStopControl, type StopControl } from './stop.ts';

export interface ToleranceFlags extends Omit<SearchOptions, 'properties'>, HtmlFlags, SweepFlags {
  readonly property?: readonly string[];
  /** The exit code is 1 unless this many failures are tolerated. */
  readonly require?: number;
  readonly json?: boolean;
  readonly verbose?: boolean;
  readonly strict?: boolean;
}

/** @returns the exit code */
export function toleranceCommand(files: readonly string[], flags: ToleranceFlags): Promise<number> {
  return withHtmlFile(flags, ['tolerance', ...files], async (html) => {
    const { require: required = 0, upTo = Math.max(defaultUpTo, required), shard } = flags;
    if (required > upTo)
      throw new UsageError(
        `--up-to ${upTo} cannot show that ${required} failures are tolerated: raise it, or lower --require`,
      );
    const prepared: PreparedSearch[] = [];
    for (const file of files.length === 0 ? [undefined] : files)
      prepared.push(await prepareSearch(file, { ...flags, upTo, properties: flags.property }, true));
    if (flags.momentSeeds !== undefined && !prepared.some(({ hasMoments }) => hasMoments))
      printError('warning: --moment-seeds applies only to a workload with `lab faults begin` and is ignored');
    if (shard !== undefined && flags.require !== undefined)
      printError('warning: a shard cannot meet --require: give it to `swarmlab tolerance merge`');
    const id = searchId(prepared);
    const searches: SearchRuns[] = [];
    const stop = createStopControl();
    for (const { plan } of prepared) printError(announcement(plan));
    try {
      for (const each of prepared) searches.push(await runSearch(each, flags, stop));
    } finally {
      stop.end();
    }
    const report = reportOf(
      searches.map(({ plan, outcomes, problems }) => answerOf(plan, outcomes, problems)),
    );
    printReport(report, flags, shard && shardJson(shard, id, searches));
    const subjects = prepared.map(({ runner }) => runner.subject);
    await html?.writeTolerance(report, { subjects, required: flags.require });
    // The answer of a shard is never complete, so it is `merge` that passes or fails.
    if (shard === undefined) return exitCodeOf(report, flags);
    return searches.every(({ problems }) => problems.length === 0) ? exitCodes.passed : exitCodes.failed;
  });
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
    const report = reportOf(first.plans.map((plan, i) => answerOf(plan, outcomesOf(i), messages)));
    printReport(report, flags);
    await html?.writeTolerance(report, { subjects: [], required: flags.require });
    return exitCodeOf(report, flags);
  });
}

type SearchRuns = SweepRuns<RunOutcome> & Pick<PreparedSearch, 'plan'>;

/** The least time between two lines of progress in a log, in milliseconds. */
const progressInterval = 10_000;

async function runSearch(
  prepared: PreparedSearch,
  flags: ToleranceFlags,
  stop: StopControl,
): Promise<SearchRuns> {
  const { plan, spec, files } = prepared;
  const strategy = new EverySet(prepared, flags.shard);
  const total = Math.ceil(countRuns(plan) / (flags.shard?.of ?? 1));
  const size = (): number => total + strategy.added - strategy.skipped;
  let printedAt = 0;
  const onOutcome = (_: RunOutcome, done: number, wall: number) => {
    const progress = `${plan.name}: ${done} runs done, at most ${Math.max(0, size() - done)} left`;
    if (process.stderr.isTTY || wall - printedAt < progressInterval) return { progress };
    printedAt = wall;
    return { message: progress };
  };
  const jobs = { ...searchResults, jobOf: (runs: readonly string[]) => ({ spec, files: files.data, runs }) };
  return { plan, ...(await runSweep(strategy, { ...flags, jobs, stop, size, onOutcome })) };
}

function printReport(
  report: ToleranceReport,
  { json, verbose = false }: ToleranceFlags,
  shard?: ShardJson,
): void {
  if (json === true) print(JSON.stringify({ ...report, ...(shard && { shard }) }));
  else {
    const more = verbose ? [] : ['--verbose and --html have the details of each property.'];
    print(
      [toleranceText(report, { verbose }), '', ...more]
        .concat(toleranceHint(report) ?? [])
        .join('\n')
        .trimEnd(),
    );
  }
}

function exitCodeOf(report: ToleranceReport, { require: required, strict }: ToleranceFlags): number {
  const problem = strict === true ? strictProblem(notSimulatedIn(report.files)) : undefined;
  if (problem !== undefined) printError(problem);
  const { tolerates } = report;
  if (required !== undefined && tolerates < required)
    printError(
      `--require ${required} is not met: ${tolerates < 0 ? 'a property does not hold without faults' : `the tolerance shown is ${tolerates}`}`,
    );
  return problem === undefined && verdictOf(report, required) === 'held'
    ? exitCodes.passed
    : exitCodes.failed;
}
