// Runs the seeds of a campaign on this computer: in this process, in child processes, or in both.

import { availableParallelism } from 'node:os';
import { ScenarioFailure } from '../base/failure.ts';
import type { Job, SeedRunner } from './job.ts';
import type { SeedOutcome } from './outcome.ts';
import { SeedProcess } from './seed-process.ts';

/** The seeds of a campaign, for whatever runs them. */
export interface Work {
  readonly seeds: Iterable<string>;
  readonly jobOf: (seeds: readonly string[]) => Job;
  readonly onOutcome: (outcome: SeedOutcome) => void;
  /** Ends the work after the seeds in progress. */
  readonly stop: AbortSignal;
}

export interface LocalOptions {
  /** Runs a seed in this process. */
  readonly run: SeedRunner;
  /** How many processes run seeds. Default: this one, and one for each further core once that pays. */
  readonly workers?: number | undefined;
  /** Estimates how long this process alone would still take, in milliseconds. */
  readonly timeLeft: () => number;
}

/** A process is slow for about this long, while it loads and compiles the simulator. In milliseconds. */
const warmUp = 3_000;

/** @throws ScenarioFailure when some seeds have no outcome */
export async function runLocally(work: Work, { run, workers, timeLeft }: LocalOptions): Promise<void> {
  const left = work.seeds[Symbol.iterator]();
  const lost: string[] = [];
  const takeSeeds = async (runSeed: (seed: string) => Promise<readonly SeedOutcome[]>): Promise<void> => {
    try {
      while (!work.stop.aborted) {
        const { value: seed, done } = left.next();
        if (done === true) return;
        try {
          (await runSeed(seed)).forEach(work.onOutcome);
        } catch (error) {
          if (!(error instanceof ScenarioFailure)) throw error;
          lost.push(error.message);
        }
      }
    } finally {
      // After an unexpected error here, the other processes get no more seeds either.
      left.return?.();
    }
  };
  /** @param ahead how many seeds the child has at a time */
  const inChild = async (ahead: number): Promise<void> => {
    const child = new SeedProcess();
    const lanes = Array.from({ length: ahead }, () => takeSeeds((seed) => child.run(work.jobOf([seed]))));
    await Promise.all(lanes).finally(() => child.end());
  };
  const children: Promise<void>[] = [];
  if (workers !== undefined && workers > 1)
    await Promise.all(Array.from({ length: workers }, () => inChild(1)));
  else {
    await takeSeeds(async (seed) => {
      const outcome = await run(seed);
      // Lets the event loop deliver signals and the outcomes of the children.
      await new Promise(setImmediate);
      const wanted =
        workers === 1 ? 0 : Math.min(availableParallelism() - 1, Math.floor(timeLeft() / warmUp) - 1);
      // This process answers only between its own seeds, so each child has the next one ready.
      while (children.length < wanted) children.push(inChild(2));
      return [outcome];
    });
    await Promise.all(children);
  }
  const [first, ...others] = lost;
  if (first !== undefined)
    throw new ScenarioFailure(others.length === 0 ? first : `${first} (and ${others.length} more)`);
}
