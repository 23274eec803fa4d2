// `swarmlab run` for scripts and plans, with one seed or many. Stdout belongs to the commands of the file,
// so the outcome of a single run goes to stderr.

import { basename } from 'node:path';
import process from 'node:process';
import { exitCodes } from '../base/exit-codes.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { listOf } from '../base/wording.ts';
import { limitHeapGrowth } from '../io/heap-growth.ts';
import { outcomeText, Progress, painter, print, printError, StreamWriter } from '../io/output.ts';
import { startProgress } from '../io/run-progress.ts';
import { writePlan } from '../io/write-plan.ts';
import type { PropertyResult } from '../properties/result.ts';
import { runScript } from '../run/script.ts';
import type { ScriptOptions, ScriptOutcome } from '../run/session-run.ts';
import { printReplayCommand, printSeedsSummary, type RunFlags, withRunOptions } from './run-common.ts';

type Runner = (options: ScriptOptions) => Promise<ScriptOutcome>;

/** @returns the exit status of the script; with `--seeds`, 1 if any seed failed */
export function scriptCommand(file: string, flags: RunFlags): Promise<number> {
  return reportingFailure(file, () => runPrinting(file, flags, (options) => runScript(file, options)));
}

/** Prints a ScenarioFailure of `command` with the name of the file, and turns it into exit code 1. */
export async function reportingFailure(file: string, command: () => Promise<number>): Promise<number> {
  try {
    return await command();
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    printError(error.message.startsWith(`${file}:`) ? error.message : `${file}: ${error.message}`);
    return exitCodes.failed;
  }
}

/** @returns the exit code */
export function runPrinting(file: string, flags: RunFlags, run: Runner): Promise<number> {
  return flags.seeds === undefined ? runOnce(file, flags, run) : runSeeds(file, flags.seeds, flags, run);
}

async function runOnce(file: string, flags: RunFlags, run: Runner): Promise<number> {
  const { json, quiet, explain, plan } = flags;
  const writer = new StreamWriter();
  const progress = startProgress();
  const start = performance.now();
  const { exitCode, ...outcome } = await withRunOptions(flags, (options) =>
    run({
      ...options,
      watchdog: true,
      out: quiet || json ? () => {} : writer.out,
      err: writer.err,
      onStart: (world) => {
        limitHeapGrowth(world);
        progress?.watch(world);
      },
      ...(explain !== undefined && { explain }),
      ...(plan !== undefined && { onPlan: (recorded) => writePlan(plan, recorded) }),
    }),
  ).finally(() => progress?.end());
  const wall = performance.now() - start;
  writer.endLine();
  if (json) print(JSON.stringify({ file, ...outcome, wallMilliseconds: Math.round(wall) }));
  else printError(outcomeText(basename(file), outcome, wall, painter(process.stderr)));
  return exitCode;
}

async function runSeeds(
  file: string,
  seeds: readonly string[],
  flags: RunFlags,
  run: Runner,
): Promise<number> {
  const { json, invariants = false } = flags;
  const progress = new Progress(seeds.length);
  // A file can set its own seed, so these are the seeds that ran, not the requested ones.
  const ran = new Set<string>();
  const failed: string[] = [];
  let events = 0;
  /** Whether any seed has satisfied each `sometimes` property. */
  const reached = new Map<string, boolean>();
  const start = performance.now();
  for (const [i, seed] of seeds.entries()) {
    let stderr = '';
    let results: () => readonly PropertyResult[] = () => [];
    const outcome = await run({
      seed,
      invariants,
      watchdog: true,
      sharesSometimes: true,
      onSession: ({ properties }) => {
        results = () => properties.results;
      },
      out: () => {},
      err: (text) => {
        stderr += text;
      },
    });
    events += outcome.events;
    for (const { operator, text, wasTrue } of results())
      if (operator === 'sometimes') reached.set(text, wasTrue || reached.get(text) === true);
    ran.add(outcome.seed);
    if (!outcome.passed && !failed.includes(outcome.seed)) {
      failed.push(outcome.seed);
      if (!json) {
        printError(`${basename(file)}, seed ${outcome.seed}: ${outcome.failure}\n${stderr.trimEnd()}`);
        printReplayCommand(file, seed, flags);
      }
    }
    progress.show(i + 1, failed.length);
  }
  progress.end();
  const wallMilliseconds = Math.round(performance.now() - start);
  if (ran.size < new Set(seeds).size) {
    printError(
      `${basename(file)} sets its own seed, so ${seeds.length} runs used only seed ${listOf([...ran], 5)}. To vary it, remove \`--seed\` from \`lab cluster\`, and any \`lab seed\` or \`lab load-world\`.`,
    );
  }
  const unreached = [...reached].filter(([, wasTrue]) => !wasTrue);
  for (const [text] of unreached) printError(`${basename(file)}: no seed satisfied ${JSON.stringify(text)}`);
  const all = unreached.length > 0 ? [...ran] : failed;
  return printSeedsSummary(
    { file, seeds: ran.size, passed: ran.size - all.length, failed: all, events, wallMilliseconds },
    flags,
  );
}
