// The parts of `swarmlab run` that are the same for scenarios, scripts and plans: flags, the trace file,
// and the report of a run with many seeds.

import { closeSync, openSync, writeSync } from 'node:fs';
import { basename } from 'node:path';
import process from 'node:process';
import { exitCodes } from '../base/exit-codes.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { painter, print, printError } from '../io/output.ts';
import { type ReplayFlags, runCommandLine } from '../run/command-line.ts';
import type { RunOptions } from '../run/scenario.ts';

export interface RunFlags extends Pick<ReplayFlags, 'keepGoing' | 'repair' | 'swarm' | 'name' | 'envFile'> {
  readonly seed: string;
  readonly seeds?: readonly string[];
  /** The file to write the trace to. Not with `seeds`. */
  readonly trace?: string;
  /** The subject to explain once the run has ended. Not with `seeds`. */
  readonly explain?: string;
  /** The file to write the plan of the run to. Not with `seeds`. */
  readonly plan?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
  readonly invariants?: boolean;
  /** A fault schedule. */
  readonly faults?: string;
  readonly property?: readonly string[];
  /** The swarm of a script, as JSON. */
  readonly cluster?: string;
}

/**
 * Calls `run` with the runner options that the flags ask for. The trace file is open until it returns.
 *
 * @throws ScenarioFailure if the trace file cannot be opened
 */
export async function withRunOptions<R>(
  { seed, invariants = false, trace }: RunFlags,
  run: (options: Pick<RunOptions, 'seed' | 'invariants' | 'trace'>) => Promise<R>,
): Promise<R> {
  if (trace === undefined) return await run({ seed, invariants });
  const descriptor = openTrace(trace);
  try {
    return await run({ seed, invariants, trace: (line) => writeSync(descriptor, `${line}\n`) });
  } finally {
    closeSync(descriptor);
  }
}

function openTrace(path: string): number {
  try {
    return openSync(path, 'w');
  } catch (error) {
    throw new ScenarioFailure(`--trace ${path}: ${error instanceof Error ? error.message : String(error)}`);
  }
}

export function printReplayCommand(file: string, seed: string, flags: RunFlags): void {
  printError(`  replay: ${runCommandLine(file === flags.swarm ? undefined : file, { ...flags, seed })}`);
}

/** The result of `--seeds`, as `--json` prints it. */
interface SeedsSummary {
  readonly file: string;
  readonly seeds: number;
  /** Only for scenario files, which can have several runs per seed. */
  readonly runs?: number;
  readonly passed: number;
  /** The seeds of a script or plan, or the outcomes of scenarios. */
  readonly failed: readonly (string | object)[];
  readonly events: number;
  readonly wallMilliseconds: number;
}

/** @returns the exit code */
export function printSeedsSummary(summary: SeedsSummary, { json }: RunFlags): number {
  const { file, seeds, runs = seeds, passed, failed, events, wallMilliseconds } = summary;
  const color = failed.length === 0 ? 'green' : 'red';
  const verdict = painter(process.stdout)(color, `${passed} passed, ${failed.length} failed`);
  const counts = `${seeds} ${seeds === 1 ? 'seed' : 'seeds'}${runs === seeds ? '' : `, ${runs} runs`}`;
  const cost = `${(wallMilliseconds / 1000).toFixed(2)} s wall, ${events} events`;
  print(json === true ? JSON.stringify(summary) : `${basename(file)}: ${counts}: ${verdict} (${cost})`);
  return failed.length === 0 ? exitCodes.passed : exitCodes.failed;
}
