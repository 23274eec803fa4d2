// `swarmlab check merge`: reads the results of shards and reports them as one campaign.

import { readFileSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { exitCodes } from '../base/exit-codes.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { fileText } from '../base/file-text.ts';
import { hasNoCampaign, problemsOf, type ShardFile } from '../campaign/completeness.ts';
import { requireOwnScenario, subjectOf } from '../campaign/job.ts';
import { type Problem, readOutput, type SeedOutcome } from '../campaign/outcome.ts';
import type { Subject } from '../campaign/random-run.ts';
import { sourceOf } from '../campaign/setup.ts';
import type { RunRecord } from '../campaign/shard.ts';
import { printSummary, type ReportFlags } from '../campaign/summary.ts';
import { filesBelow } from '../io/folder.ts';
import { printError } from '../io/output.ts';
import { checkWritable, messageOf } from '../io/session-file.ts';
import { filesBeside, readWorkload } from '../run/workload-file.ts';
import { HtmlFile, type HtmlFlags } from './html-file.ts';

/**
 * @param paths result files, or folders that contain them
 * @returns the exit code
 */
export async function mergeCommand(
  paths: readonly string[],
  flags: ReportFlags & HtmlFlags,
): Promise<number> {
  const { junit } = flags;
  let html: HtmlFile | undefined;
  try {
    html = await HtmlFile.open(flags, ['check', 'merge', ...paths]);
    if (junit !== undefined) checkWritable(junit, '--junit');
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    printError(error.message);
    return exitCodes.failed;
  }
  const files: ShardFile[] = [];
  const unreadable: Problem[] = [];
  for (const source of paths) {
    try {
      files.push(...filesAt(source));
    } catch (error) {
      unreadable.push({ subject: source, message: `${source}: ${messageOf(error)}` });
    }
  }
  for (const { name, outcomes } of files) {
    if (outcomes.some(hasNoCampaign))
      printError(
        `note: ${name} is from an earlier release, so merge cannot tell whether other shards are missing`,
      );
  }
  const run = files.flatMap(({ summaries }) => summaries.flatMap(({ run }) => run ?? []))[0];
  const outcomes = distinct(files.flatMap(({ outcomes }) => outcomes));
  const hasSchedules = outcomes.some(({ passed, schedule }) => !passed && schedule !== undefined);
  return await printSummary(
    {
      outcomes,
      problems: [...unreadable, ...problemsOf(files)],
      run: run && { ...(run.file !== undefined && { file: run.file }), ...(run.test && { test: run.test }) },
      subject: run && hasSchedules ? subjectIn(run) : undefined,
    },
    junit === undefined ? {} : { junit },
    html?.writeCampaign,
  );
}

/** The workload of the shards, if its file is here as it was when they ran. */
function subjectIn({ file, test }: RunRecord): Subject | undefined {
  if (file === undefined || test === undefined) return undefined;
  try {
    const workload = readWorkload(file);
    if (sourceOf(workload) !== test.source)
      throw new ScenarioFailure(`${file} has changed since the shards ran`);
    if (workload.kind === 'scenario') requireOwnScenario(workload);
    return subjectOf({ ...test, workload }, filesBeside(file));
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    printError(`note: counterexamples are not shrunk: ${error.message}`);
    return undefined;
  }
}

/** A seed that ran twice counts once. If its results differ, the failure counts. */
function distinct(outcomes: readonly SeedOutcome[]): readonly SeedOutcome[] {
  const bySeed = new Map<string, SeedOutcome>();
  for (const outcome of outcomes)
    if (bySeed.get(outcome.seed)?.passed !== false) bySeed.set(outcome.seed, outcome);
  return [...bySeed.values()];
}

function filesAt(source: string): readonly ShardFile[] {
  const stats = statSync(source, { throwIfNoEntry: false });
  if (stats === undefined) throw new ScenarioFailure('there is no such file or folder');
  if (!stats.isDirectory()) return [{ name: source, ...readOutput(fileText(readFileSync(source))) }];
  const files = filesBelow(source).flatMap((name) => {
    const bytes = readFileSync(name);
    const output = readOutput(fileText(bytes));
    // The folder may hold other things, such as a JUnit report or `.gitkeep`.
    const hasResults = output.outcomes.length + output.summaries.length + output.damaged.length > 0;
    const looksLikeShard = !basename(name).startsWith('.') && (bytes.length === 0 || /\.jsonl?$/.test(name));
    return hasResults || looksLikeShard ? [{ name, ...output }] : [];
  });
  if (files.length === 0) throw new ScenarioFailure('there is no result of `swarmlab check --json` in it');
  return files;
}
