// `swarmlab run` for scripts and plans: one seed of them, or many. Part of the rim: streams, trace files, the wall clock.

import { closeSync, openSync, writeSync } from 'node:fs';
import { basename } from 'node:path';
import process from 'node:process';
import { exitCodes } from '../base/exit-codes.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { listOf } from '../explain/explanation.ts';
import { complain, outcomeText, Progress, painter, print } from '../io/output.ts';
import { watch } from '../io/watchdog.ts';
import { writePlan } from '../io/write-plan.ts';
import { bytesOfText } from '../model/bytes.ts';
import { runScript, type ScriptOptions, type ScriptOutcome } from '../run/script.ts';
import type { Plan } from '../session/plan/plan.ts';
import type { RunFlags } from './run-scenario.ts';

/** Commands are counted, and tools have limits. What may still compute on and on is a regular expression that repeats what repeats. */
const started: NonNullable<ScriptOptions['started']> = ({ text, progress, place }) => {
  if (!/[+*}]\)[+*{]/.test(text)) return;
  watch({
    progress,
    seconds: 5,
    verdict: () => `${place()}: stopped, for this command computes on and on`,
  });
};

type Run = (options: ScriptOptions) => Promise<ScriptOutcome>;

/** Runs a script. @returns bash's exit code, or 1 for many seeds */
export function scriptCommand(file: string, flags: RunFlags): Promise<number> {
  return runPrinting(file, flags, (options) => runScript(file, options));
}

/** Runs what prints as it runs: its output is its own, and what is said of the run goes to standard error. @returns the exit code */
export async function runPrinting(file: string, flags: RunFlags, run: Run): Promise<number> {
  try {
    return flags.seeds === undefined
      ? await runOnce(file, flags, run)
      : await runSeeds(file, flags.seeds, flags, run);
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    complain(error.message.startsWith(file) ? error.message : `${file}: ${error.message}`);
    return exitCodes.failed;
  }
}

async function runOnce(
  file: string,
  { seed, json = false, quiet = false, invariants = false, explain, trace, plan }: RunFlags,
  run: Run,
): Promise<number> {
  const descriptor = trace === undefined ? undefined : openTrace(trace);
  const begun = performance.now();
  let isAtLineStart = true;
  const write = (stream: NodeJS.WriteStream, isShown: boolean) => (text: string) => {
    if (text === '' || !isShown) return;
    isAtLineStart = text.endsWith('\n');
    stream.write(bytesOfText(text));
  };
  const outcome = await run({
    seed,
    invariants,
    started,
    out: write(process.stdout, !quiet && !json),
    err: write(process.stderr, true),
    ...(explain !== undefined && { explain }),
    ...(plan !== undefined && { taken: (done: Plan) => writePlan(plan, done) }),
    ...(descriptor !== undefined && { trace: (line: string) => writeSync(descriptor, `${line}\n`) }),
  });
  if (descriptor !== undefined) closeSync(descriptor);
  const wall = performance.now() - begun;
  if (!isAtLineStart) process.stderr.write('\n');
  if (json) print(JSON.stringify({ file, ...summary(outcome), wallMilliseconds: Math.round(wall) }));
  else complain(outcomeText(basename(file), summary(outcome), wall, painter(process.stderr)));
  return outcome.exitCode;
}

async function runSeeds(
  file: string,
  seeds: readonly string[],
  { json = false, invariants = false }: RunFlags,
  run: Run,
): Promise<number> {
  const progress = new Progress(seeds.length);
  // A file can set its own seed, so these are the seeds that ran, not the requested ones.
  const ran = new Set<string>();
  const failed: string[] = [];
  let events = 0;
  const begun = performance.now();
  for (const [i, seed] of seeds.entries()) {
    let said = '';
    const outcome = await run({
      seed,
      invariants,
      started,
      out: () => {},
      err: (text) => {
        said += text;
      },
    });
    events += outcome.events;
    ran.add(outcome.seed);
    if (outcome.exitCode !== 0 && !failed.includes(outcome.seed)) {
      failed.push(outcome.seed);
      if (!json)
        complain(`${basename(file)}, seed ${outcome.seed}: exit code ${outcome.exitCode}\n${said.trimEnd()}`);
      if (!json)
        complain(`  replay: swarmlab run ${file} --seed ${seed}${invariants ? ' --invariants' : ''}`);
    }
    progress.show(i + 1, failed.length);
  }
  progress.end();
  const wall = performance.now() - begun;
  const passed = ran.size - failed.length;
  if (ran.size < new Set(seeds).size) {
    complain(
      `${basename(file)} sets its own seed, so ${seeds.length} runs used only seed ${listOf([...ran], 5)}. To vary it, remove \`--seed\` from \`lab cluster\`, and any \`lab seed\` or \`lab load-world\`.`,
    );
  }
  if (json) {
    print(
      JSON.stringify({
        file,
        seeds: ran.size,
        passed,
        failed,
        events,
        wallMilliseconds: Math.round(wall),
      }),
    );
  } else {
    const verdict = painter(process.stdout)(
      failed.length === 0 ? 'green' : 'red',
      `${passed} passed, ${failed.length} failed`,
    );
    print(
      `${basename(file)}: ${ran.size} ${ran.size === 1 ? 'seed' : 'seeds'}: ${verdict} (${(wall / 1000).toFixed(2)} s wall, ${events} events)`,
    );
  }
  return failed.length === 0 ? exitCodes.passed : exitCodes.failed;
}

function summary({ exitCode, ...outcome }: ScriptOutcome) {
  return {
    ...outcome,
    passed: exitCode === 0,
    failure: exitCode === 0 ? undefined : `exit code ${exitCode}`,
    stack: undefined,
  };
}

function openTrace(path: string): number {
  try {
    return openSync(path, 'w');
  } catch (error) {
    throw new ScenarioFailure(`--trace ${path}: ${error instanceof Error ? error.message : String(error)}`);
  }
}
