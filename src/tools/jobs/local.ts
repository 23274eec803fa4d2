// Executes a sweep, a series of simulated runs, on this computer: in this process, in child processes, or in
// both.

import { availableParallelism } from 'node:os';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { unlessAbandoned } from '../io/abandon.ts';
import type { Work } from './job.ts';
import { JobProcess } from './job-process.ts';

export interface LocalOptions<Outcome> {
  /** Does a run in this process. */
  readonly run: (name: string) => Promise<Outcome>;
  /** How many processes do runs. Default: this one, plus up to one per further core if much work is left. */
  readonly workers?: number | undefined;
  /** Estimates how long this process alone would still take, in milliseconds. */
  readonly timeLeft: () => number;
  /** The child processes so far. New ones are added here. The caller ends them, so calls can share them. */
  readonly processes: JobProcess<Outcome>[];
}

/** A process is slow for about this long, while it loads and compiles the simulator. In milliseconds. */
const warmUp = 3_000;

/** @throws ScenarioFailure when some runs have no outcome */
export async function runLocally<Outcome>(
  work: Work<Outcome>,
  { run, workers, timeLeft, processes }: LocalOptions<Outcome>,
): Promise<void> {
  const remainingRuns = work.runs[Symbol.iterator]();
  const errors: string[] = [];
  const takeRuns = async (runOne: (name: string) => Promise<readonly Outcome[]>): Promise<void> => {
    try {
      while (!work.stop.aborted) {
        const { value: name, done } = remainingRuns.next();
        if (done === true) return;
        try {
          (await unlessAbandoned(runOne(name)))?.forEach(work.onOutcome);
        } catch (error) {
          if (!(error instanceof ScenarioFailure)) throw error;
          errors.push(error.message);
        }
      }
    } finally {
      // After an unexpected error here, the other processes get no more runs either.
      remainingRuns.return?.();
    }
  };
  const children: Promise<unknown>[] = [];
  /** @param ahead how many runs each child has at a time */
  const useChildren = (wanted: number, ahead: number): void => {
    while (processes.length < wanted) processes.push(new JobProcess());
    for (const child of processes.slice(children.length)) {
      const lanes = Array.from({ length: ahead }, () => takeRuns((name) => child.run(work.jobOf([name]))));
      children.push(Promise.all(lanes));
    }
  };
  if (workers !== undefined && workers > 1) useChildren(workers, /* ahead */ 1);
  else
    await takeRuns(async (name) => {
      const outcome = await run(name);
      // Lets the event loop deliver signals and the outcomes of the children.
      await new Promise(setImmediate);
      // Use one process for each `warmUp` of work that is left, at most one per core. This process is one.
      const wanted =
        workers === 1 ? 0 : Math.min(availableParallelism() - 1, Math.floor(timeLeft() / warmUp) - 1);
      // This process can send jobs only between its own runs, so give each child a second run in advance.
      useChildren(wanted, 2);
      return [outcome];
    });
  await Promise.all(children);
  const [first, ...others] = errors;
  if (first !== undefined)
    throw new ScenarioFailure(others.length === 0 ? first : `${first} (and ${others.length} more)`);
}
