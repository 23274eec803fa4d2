// Drives a sweep: many runs with one verdict, such as a campaign. It executes the runs in this process, in
// child processes or through a queue, shows their progress, and reports why any runs are missing.

import process from 'node:process';
import { ScenarioFailure, UsageError } from '../../lab/base/failure.ts';
import { unlessAbandoned } from '../../tools/io/abandon.ts';
import { painter, printError } from '../../tools/io/output.ts';
import { Progress } from '../../tools/io/progress.ts';
import type { Job, QueueResults } from '../../tools/jobs/job.ts';
import type { JobProcess } from '../../tools/jobs/job-process.ts';
import { runLocally } from '../../tools/jobs/local.ts';
import type { Verdict } from '../../tools/sweep/evidence.ts';
import { hasFailed, type RunOutcome } from '../../tools/sweep/outcome.ts';
import type { Shard } from '../../tools/sweep/shard.ts';
import { atFirstFailure, type Bails, type Strategy, Sweep } from '../../tools/sweep/sweep.ts';
import { deferSignals, interruptionText, mayContinue } from './ending.ts';

export interface SweepFlags {
  readonly processes?: number;
  readonly shard?: Shard;
  /** The address of the Redis whose workers make the runs. */
  readonly queue?: string;
  /** Stops at the first violation. */
  readonly bail?: boolean;
  /** Set if the sweep is one variant of a comparison, which announces no violation. */
  readonly isVariant?: boolean;
}

export interface SweepOptions<O> extends SweepFlags {
  /** How to send runs to other processes. If absent, this process makes `processes` runs at once. */
  readonly jobs?: QueueResults<O> & { readonly jobOf: (runs: readonly string[]) => Job };
  /** Where `bail` stops. Default: at the first run that fails. */
  readonly bails?: Bails<O>;
  /** Ends the sweep after the runs in progress. Unlike a signal of the process, it leaves no problem. */
  readonly timeUp?: AbortSignal;
  /** The maximum number of runs, or the duration of the sweep in wall-clock milliseconds. */
  readonly size: (() => number) | { readonly time: number };
  /** What a run is called. Default: `run`. */
  readonly noun?: string;
  /** @param wall wall-clock time so far, milliseconds */
  readonly onOutcome?: (outcome: O, done: number, wall: number) => Display;
}

interface Display {
  /** The text beside the progress bar, or false for no bar. Default: the counts of the runs. */
  readonly progress?: string | false;
  /** A line to print permanently, unlike the progress bar. */
  readonly message?: string | undefined;
  /** Called once the runs in progress have ended, unless the sweep ends with them. Further runs wait for it. */
  readonly pause?: (() => Promise<void>) | undefined;
}

export interface SweepRuns<O> {
  readonly outcomes: readonly O[];
  readonly hasBailed: boolean;
  /** Why runs are missing, apart from `bail`. */
  readonly problems: readonly string[];
  /** Wall-clock time, milliseconds. */
  readonly wall: number;
}

/** The time left is estimated only after this many milliseconds, because the first runs are slow. */
const firstEstimate = 1_000;

export async function runSweep<O extends RunOutcome>(
  strategy: Strategy<O>,
  {
    jobs,
    queue,
    processes: workers,
    bail,
    isVariant,
    bails = atFirstFailure,
    timeUp,
    size,
    noun = 'run',
    onOutcome,
  }: SweepOptions<O>,
): Promise<SweepRuns<O>> {
  const sweep = new Sweep(strategy, bail ? bails : undefined);
  const { outcomes } = sweep;
  // Takes the waiting runs off a queue.
  const bailed = new AbortController();
  const signal = AbortSignal.any([bailed.signal, deferSignals(), ...(timeUp ? [timeUp] : [])]);
  const bar = new Progress();
  const start = performance.now();
  const wall = (): number => performance.now() - start;
  let pausedTime = 0;
  const share = (): number => ('time' in size ? wall() / size.time : outcomes.length / size());
  const timeLeft = (): number => {
    const spent = wall() - pausedTime;
    return spent < firstEstimate || share() === 0 ? 0 : spent / share() - spent;
  };
  const done = (): string => `${outcomes.length}${'time' in size ? '' : ` of ${size()}`} ${noun}s`;
  const onMessage = (text: string): void => {
    bar.end();
    printError(text);
  };
  let failed = 0;
  const pauses: (() => Promise<void>)[] = [];
  const pauseIfAsked = async (): Promise<void> => {
    if (!sweep.isPaused) return;
    const before = wall();
    bar.end();
    for (const pause of pauses.splice(0)) await pause();
    pausedTime += wall() - before;
    sweep.isPaused = false;
  };
  sweep.onOutcome = (outcome) => {
    if (sweep.hasBailed) bailed.abort();
    failed += Number(hasFailed(outcome));
    const {
      progress = `${done()}, ${failed} failed`,
      message,
      pause,
    } = onOutcome?.(outcome, outcomes.length, wall()) ?? {};
    if (message !== undefined && !isVariant) onMessage(message);
    if (pause !== undefined) pauses.push(pause);
    sweep.isPaused = pauses.length > 0;
    if (progress !== false) bar.draw(share(), progress);
  };
  const problems: string[] = [];
  const processes: JobProcess<O>[] = [];
  try {
    while (sweep.hasMore && !signal.aborted) {
      await unlessAbandoned(sweep.plan());
      const work = jobs && { ...jobs, runs: sweep.handOut(), onOutcome: sweep.add, stop: signal };
      if (work === undefined) await unlessAbandoned(runHere(sweep, workers ?? 1, signal));
      else if (queue === undefined)
        await runLocally(work, { run: (name) => strategy.run(name), workers, timeLeft, processes });
      else
        await (await import('../../tools/jobs/queue/dispatch.ts')).runOnQueue(queue, { ...work, onMessage });
      await sweep.end();
      if (sweep.hasMore && !signal.aborted) await pauseIfAsked();
    }
  } catch (error) {
    if (jobs === undefined || !(error instanceof ScenarioFailure) || error instanceof UsageError) throw error;
    // The lost runs came after the one at which the sweep has bailed.
    if (!sweep.hasBailed) problems.push(error.message);
  } finally {
    for (const each of processes) each.end();
    await sweep.end();
    bar.end();
  }
  const interruption = interruptionText(done());
  if (interruption !== undefined && !sweep.isFinished) problems.push(interruption);
  return { outcomes, hasBailed: sweep.hasBailed, problems, wall: wall() };
}

/** Executes the runs in this process. A run that the signal has cut short gets no outcome. */
async function runHere<O extends RunOutcome>(
  sweep: Sweep<O>,
  concurrent: number,
  signal: AbortSignal,
): Promise<void> {
  const names = sweep.handOut();
  const working = Array.from({ length: concurrent }, async () => {
    // Leaving the loop closes the generator, so an error in one run starts no others.
    for (const name of names) {
      const outcome = await sweep.strategy.run(name);
      if (signal.aborted) return;
      sweep.add(outcome);
      if (!(await mayContinue())) return;
    }
  });
  await Promise.all(working).finally(() => Promise.allSettled(working));
}

/** The counts of a sweep, in the colour of its verdict. */
export function painted(verdict: Verdict, counts: string): string {
  return painter(process.stdout)(verdict === 'held' ? 'green' : 'red', counts);
}
