// `swarmlab check merge`: reads the results of shards and reports them as one campaign.

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { exitCodes } from '../base/exit-codes.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { fileText } from '../base/file-text.ts';
import { hasNoCampaign, problemsOf, type ShardFile } from '../campaign/completeness.ts';
import { type Problem, readOutput, type SeedOutcome } from '../campaign/outcome.ts';
import { printSummary, type ReportFlags } from '../campaign/summary.ts';
import { printError } from '../io/output.ts';
import { checkWritable, messageOf } from '../io/session-file.ts';

/**
 * @param paths result files, or folders that contain them
 * @returns the exit code
 */
export async function mergeCommand(paths: readonly string[], { junit }: ReportFlags): Promise<number> {
  try {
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
  return await printSummary(
    {
      outcomes: distinct(files.flatMap(({ outcomes }) => outcomes)),
      problems: [...unreadable, ...problemsOf(files)],
      needsFaults: files.some(({ summaries }) => summaries.some(({ run }) => run?.file !== undefined)),
    },
    junit === undefined ? {} : { junit },
  );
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
  const files = readdirSync(source, { recursive: true, encoding: 'utf8' })
    .map((name) => join(source, name))
    .filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile() === true)
    .sort((one, other) => (one < other ? -1 : 1))
    .flatMap((name) => {
      const bytes = readFileSync(name);
      const output = readOutput(fileText(bytes));
      // The folder may hold other things, such as a JUnit report or `.gitkeep`.
      const hasResults = output.outcomes.length + output.summaries.length + output.damaged.length > 0;
      const looksLikeShard =
        !basename(name).startsWith('.') && (bytes.length === 0 || /\.jsonl?$/.test(name));
      return hasResults || looksLikeShard ? [{ name, ...output }] : [];
    });
  if (files.length === 0) throw new ScenarioFailure('there is no result of `swarmlab check --json` in it');
  return files;
}
