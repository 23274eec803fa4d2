// `swarmlab run` for a file of scenarios: prints the story of one seed, or a summary of many seeds.

import { basename } from 'node:path';
import process from 'node:process';
import { exitCodes } from '../base/exit-codes.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { wrapped } from '../base/wrap.ts';
import type { SwarmWorld } from '../cluster/types.ts';
import { explain } from '../explain/explain.ts';
import type { Explanation } from '../explain/explanation.ts';
import { explanationText } from '../explain/text.ts';
import { limitHeapGrowth } from '../io/heap-growth.ts';
import { loadScenarios } from '../io/load-scenario.ts';
import { outcomeText, Progress, painter, print, printError } from '../io/output.ts';
import { startProgress } from '../io/run-progress.ts';
import { withLocation } from '../io/source-location.ts';
import { watchScenarioFile } from '../io/watchdog.ts';
import type { Outcome, Scenario } from '../lab/scenario.ts';
import type { StoryLine } from '../observe/story.ts';
import { storyFormatter } from '../observe/story-text.ts';
import { type RunOptions, runScenario } from '../run/scenario.ts';
import type { Plan } from '../session/plan/plan.ts';
import { printReplayCommand, printSeedsSummary, type RunFlags, withRunOptions } from './run-common.ts';

/** How many failures are printed in full. The rest are listed by seed. */
const maxDetailedFailures = 20;

/** One scenario of a file. */
interface Entry {
  /** The name of the file, with a number if it has several scenarios: `quorum-loss.ts 2/4`. */
  readonly name: string;
  readonly scenario: Scenario;
  /** Registers the world of a run with the watchdog. */
  readonly onStart: (world: SwarmWorld) => void;
}

/** @returns the exit code */
export async function runCommand(file: string, flags: RunFlags): Promise<number> {
  try {
    const entries = loadEntries(file);
    if (flags.plan !== undefined && entries.length > 1) {
      throw new ScenarioFailure(
        `--plan: ${file} has ${entries.length} scenarios, but a plan records one: use a file that exports only one`,
      );
    }
    if (flags.seeds !== undefined) return runSeeds(file, entries, flags.seeds, flags);
    return await withRunOptions(flags, (options) => runOnce(file, entries, flags, options));
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    printError(error.message);
    return exitCodes.failed;
  }
}

function loadEntries(file: string): readonly Entry[] {
  const onStart = watchScenarioFile(file);
  return loadScenarios(file).map((scenario, i, { length }) => ({
    name: `${basename(file)}${length === 1 ? '' : ` ${i + 1}/${length}`}`,
    scenario,
    onStart,
  }));
}

/** Runs each scenario with one seed. */
async function runOnce(
  file: string,
  entries: readonly Entry[],
  flags: RunFlags,
  options: RunOptions,
): Promise<number> {
  const passed: boolean[] = [];
  for (const [i, entry] of entries.entries()) {
    if (i > 0 && !flags.json && !flags.quiet) print('');
    passed.push(await runEntry(file, entry, flags, options));
  }
  return passed.every((each) => each) ? exitCodes.passed : exitCodes.failed;
}

/** @returns whether it passed */
async function runEntry(
  file: string,
  { name, scenario, onStart }: Entry,
  { json, quiet, explain: subject, plan }: RunFlags,
  options: RunOptions,
): Promise<boolean> {
  const paint = painter(process.stdout);
  const lineText = storyFormatter(paint);
  // A pipe has no width, and some terminals do not report theirs.
  const columns = process.stdout.columns || Number.POSITIVE_INFINITY;
  const onLine = (line: StoryLine) => print(json ? JSON.stringify(line) : wrapped(lineText(line), columns));
  if (!json && !quiet) print(paint('bold', scenario.title));
  let explanation: Explanation | Error | undefined;
  const plans: Plan[] = [];
  const progress = startProgress();
  const start = performance.now();
  const outcome = runScenario(scenario, {
    ...options,
    ...(!quiet && { onLine }),
    onStart: (world) => {
      onStart(world);
      limitHeapGrowth(world);
      progress?.watch(world);
    },
    ...(plan !== undefined && { onPlan: (recorded) => plans.push(recorded) }),
    ...(subject !== undefined && {
      onEnd: (world: SwarmWorld) => {
        explanation = tryExplain(world, subject);
      },
    }),
  });
  const wall = performance.now() - start;
  progress?.end();
  if (!json && !quiet) print('');
  if (json) {
    print(JSON.stringify({ ...summary(file, scenario, outcome), wallMilliseconds: Math.round(wall) }));
  } else print(outcomeText(name, outcome, wall, paint));
  if (!outcome.passed) printError(painter(process.stderr)('red', failureText(file, outcome)));
  if (explanation instanceof Error) printError(`--explain ${subject}: ${explanation.message}`);
  else if (explanation !== undefined) {
    print(json ? JSON.stringify({ explanation }) : `\n${explanationText(explanation)}`);
  }
  const [recorded] = plans;
  if (plan !== undefined && recorded !== undefined) {
    // Exporting a script needs the bash parser, which is slow to load.
    const { writePlan } = await import('../io/write-plan.ts');
    writePlan(plan, recorded);
  }
  return outcome.passed && !(explanation instanceof Error);
}

/** Returns an error if the subject does not exist, or if the run crashed and so cannot be replayed. */
function tryExplain(world: SwarmWorld, subject: string): Explanation | Error {
  try {
    return explain(world, subject);
  } catch (error) {
    if (error instanceof Error) return error;
    throw error;
  }
}

/** Runs many seeds, and prints each failure with the command that replays it. */
function runSeeds(
  file: string,
  entries: readonly Entry[],
  seeds: readonly string[],
  flags: RunFlags,
): number {
  const { json, invariants = false } = flags;
  const progress = new Progress(entries.length * seeds.length);
  const failures: { readonly entry: Entry; readonly outcome: Outcome }[] = [];
  let runs = 0;
  let events = 0;
  const start = performance.now();
  for (const seed of seeds) {
    for (const entry of entries) {
      const outcome = runScenario(entry.scenario, { seed, invariants, onStart: entry.onStart });
      runs += 1;
      events += outcome.events;
      if (!outcome.passed) failures.push({ entry, outcome });
      progress.show(runs, failures.length);
    }
  }
  const wallMilliseconds = Math.round(performance.now() - start);
  progress.end();
  if (!json) {
    for (const { entry, outcome } of failures.slice(0, maxDetailedFailures)) {
      printError(`${entry.name}, seed ${outcome.seed}: ${failureText(file, outcome)}`);
      printReplayCommand(file, outcome.seed, flags);
    }
    const rest = failures.slice(maxDetailedFailures).map(({ outcome }) => outcome.seed);
    if (rest.length > 0) printError(`and ${rest.length} more, with seeds ${[...new Set(rest)].join(',')}`);
  }
  const passed = runs - failures.length;
  const failed = failures.map(({ entry, outcome }) => summary(file, entry.scenario, outcome));
  return printSeedsSummary(
    { file, seeds: seeds.length, runs, passed, failed, events, wallMilliseconds },
    flags,
  );
}

function summary(file: string, { title }: Scenario, { stack: _, ...outcome }: Outcome): object {
  return { file, title, ...outcome };
}

function failureText(file: string, { stack, failure }: Outcome): string {
  return `${withLocation(file, stack)}: ${failure}`;
}
