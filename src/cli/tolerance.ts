// `swarmlab tolerance`: tries every set of failures up to a size, and says how many the properties tolerate.

import { readFileSync, statSync } from 'node:fs';
import process from 'node:process';
import { exitCodes } from '../base/exit-codes.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { fileText } from '../base/file-text.ts';
import { runLocally } from '../campaign/local.ts';
import type { Shard } from '../campaign/shard.ts';
import { filesBelow } from '../io/folder.ts';
import { Progress, print, printError } from '../io/output.ts';
import { answerOf, reportOf } from '../tolerance/answer.ts';
import { countRuns } from '../tolerance/plan.ts';
import {
  defaultUpTo,
  type PreparedSearch,
  prepareSearch,
  type ToleranceOptions,
} from '../tolerance/prepare.ts';
import type { ToleranceReport } from '../tolerance/result.ts';
import { searchResults } from '../tolerance/runs.ts';
import { Search } from '../tolerance/search.ts';
import { mergeShards, readShard, type ShardRecord, searchId, shardRecord } from '../tolerance/shards.ts';
import { announcement, reportText } from '../tolerance/text.ts';
import { HtmlFile, type HtmlFlags } from './html-file.ts';
import { createStopControl } from './stop.ts';

export interface ToleranceFlags extends Omit<ToleranceOptions, 'properties'>, HtmlFlags {
  readonly property?: readonly string[];
  /** The exit code is 1 unless this many failures are tolerated. */
  readonly require?: number;
  readonly json?: boolean;
  readonly workers?: number;
  readonly shard?: Shard;
  /** The address of the Redis whose workers do the runs. */
  readonly queue?: string;
}

/** @returns the exit code */
export function toleranceCommand(files: readonly string[], flags: ToleranceFlags): Promise<number> {
  return reportingFailure(files, flags, async (html) => {
    const { require: required = 0, upTo = Math.max(defaultUpTo, required), shard } = flags;
    if (required > upTo)
      throw new ScenarioFailure(
        `--up-to ${upTo} cannot show that ${required} failures are tolerated: raise it, or lower --require`,
      );
    const prepared: PreparedSearch[] = [];
    for (const file of files.length === 0 ? [undefined] : files)
      prepared.push(await prepareSearch(file, { ...flags, upTo, properties: flags.property }, true));
    const id = searchId(prepared);
    const searches = prepared.map((each) => new Search(each, shard));
    const problems = await runSearches(searches, flags);
    const report = reportOf(
      searches.map((search) => answerOf(search.plan, search.outcomes, problems.get(search))),
    );
    const record = shard && shardRecord({ ...shard, id, searches });
    printReport(report, flags, record);
    await html?.writeTolerance(report, {
      subjects: searches.map(({ subject }) => subject),
      required: flags.require,
    });
    // The answer of a shard is never complete, so it is `merge` that passes or fails.
    if (shard === undefined) return exitCodeOf(report, flags);
    return searches.every(({ isFinished }) => isFinished) ? exitCodes.passed : exitCodes.failed;
  });
}

/**
 * @param paths the JSON of shards, or folders that contain it
 * @returns the exit code
 */
export function toleranceMergeCommand(paths: readonly string[], flags: ToleranceFlags): Promise<number> {
  return reportingFailure(['merge'], flags, async (html) => {
    const report = mergeShards(paths.flatMap(shardsAt));
    printReport(report, flags);
    await html?.writeTolerance(report, { subjects: [], required: flags.require });
    return exitCodeOf(report, flags);
  });
}

/** @param words those of the command line after `tolerance` */
async function reportingFailure(
  words: readonly string[],
  flags: HtmlFlags,
  command: (html: HtmlFile | undefined) => Promise<number>,
): Promise<number> {
  let html: HtmlFile | undefined;
  try {
    html = await HtmlFile.open(flags, ['tolerance', ...words]);
    return await command(html);
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    printError(error.message);
    await html?.writeError(error.message);
    return exitCodes.failed;
  }
}

/** @returns for each search, why runs are missing */
async function runSearches(
  searches: readonly Search[],
  flags: ToleranceFlags,
): Promise<ReadonlyMap<Search, readonly string[]>> {
  const stop = createStopControl();
  for (const { plan } of searches) printError(announcement(plan));
  const problems = new Map<Search, readonly string[]>();
  try {
    for (const search of searches) {
      const failure = stop.signal.aborted ? [] : await runSearch(search, flags, stop.signal);
      const signal = search.isFinished ? undefined : stop.received();
      problems.set(search, [
        ...failure,
        ...(signal === undefined ? [] : [`Interrupted by ${signal}: the rest is not tested.`]),
      ]);
    }
  } finally {
    stop.end();
  }
  return problems;
}

/** The least time between two lines of progress in a log, in milliseconds. */
const progressInterval = 10_000;

/** @returns why runs were lost, if any were */
async function runSearch(
  search: Search,
  { queue, workers, shard }: ToleranceFlags,
  stop: AbortSignal,
): Promise<readonly string[]> {
  const total = Math.ceil(countRuns(search.plan) / (shard?.of ?? 1));
  const progress = new Progress(total);
  const start = performance.now();
  let printedAt = start;
  const left = (): number => total - search.skipped - search.outcomes.length;
  const work = search.work(stop, () => {
    const text = `${search.plan.name}: ${search.outcomes.length} runs done, at most ${Math.max(0, left())} left`;
    progress.draw(1 - left() / total, text);
    if (process.stderr.isTTY || performance.now() - printedAt < progressInterval) return;
    printedAt = performance.now();
    printError(text);
  });
  const timeLeft = (): number => {
    const wall = performance.now() - start;
    // The first runs are slow.
    return wall < 1_000 ? 0 : (wall / Math.max(1, search.outcomes.length)) * left();
  };
  const onMessage = (text: string): void => {
    progress.end();
    printError(text);
  };
  try {
    if (queue === undefined) await runLocally(work, { run: search.run, workers, timeLeft });
    else
      await (await import('../campaign/queue/campaign.ts')).runOnQueue(queue, {
        ...work,
        ...searchResults,
        onMessage,
      });
    return [];
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    return [`Runs are missing: ${error.message}.`];
  } finally {
    await search.end();
    progress.end();
  }
}

function printReport(report: ToleranceReport, { json }: ToleranceFlags, shard?: ShardRecord): void {
  print(json === true ? JSON.stringify({ ...report, ...(shard && { shard }) }) : reportText(report));
}

function exitCodeOf({ tolerates, complete }: ToleranceReport, { require: required }: ToleranceFlags): number {
  if (required !== undefined && tolerates < required)
    printError(
      `--require ${required} is not met: ${tolerates < 0 ? 'a property does not hold without faults' : `the tolerance shown is ${tolerates}`}`,
    );
  return complete && tolerates >= (required ?? 0) ? exitCodes.passed : exitCodes.failed;
}

/** A folder may hold other files. A shard that is damaged there is reported as missing. */
function shardsAt(path: string): readonly ShardRecord[] {
  const read = (file: string) => readShard(fileText(readFileSync(file)));
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined) throw new ScenarioFailure(`${path}: there is no such file or folder`);
  if (stats.isDirectory()) return filesBelow(path).flatMap((file) => read(file) ?? []);
  const shard = read(path);
  if (shard !== undefined) return [shard];
  throw new ScenarioFailure(
    `${path} is not a complete result of \`swarmlab tolerance --shard N/TOTAL --json\`: run its shard again`,
  );
}
