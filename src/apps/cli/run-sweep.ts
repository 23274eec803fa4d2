// Makes the runs of a sweep where the flags say: on this computer, or on the workers of a queue.

import { ScenarioFailure, UsageError } from '../../lab/base/failure.ts';
import { Progress, printError } from '../../tools/io/output.ts';
import type { Job, QueueResults } from '../../tools/jobs/job.ts';
import { runLocally } from '../../tools/jobs/local.ts';
import type { RunOutcome } from '../../tools/sweep/outcome.ts';
import type { Shard } from '../../tools/sweep/shard.ts';
import type { Sweep } from '../../tools/sweep/sweep.ts';

export interface SweepFlags {
  readonly workers?: number;
  readonly shard?: Shard;
  /** The address of the Redis whose workers make the runs. */
  readonly queue?: string;
}

export interface SweepOptions<O> extends QueueResults<O>, SweepFlags {
  readonly jobOf: (runs: readonly string[]) => Job;
  readonly stop: AbortSignal;
  /**
   * Called after each outcome.
   * @param wall wall-clock time so far, milliseconds
   * @returns the share of the work that is done, from 0 to 1, and the text beside the progress bar, if one is wanted
   */
  readonly onOutcome: (outcome: O, wall: number) => { readonly share: number; readonly text?: string };
}

/** The first runs are slow, so there is no estimate of the time left before this, in milliseconds. */
const firstEstimate = 1_000;

/** @returns why runs were lost, if any were */
export async function runSweep<O extends RunOutcome>(
  sweep: Sweep<O>,
  { queue, workers, jobOf, stop, onOutcome, read, remedy }: SweepOptions<O>,
): Promise<string | undefined> {
  const progress = new Progress();
  const start = performance.now();
  let done = 0;
  sweep.onOutcome = (outcome) => {
    const { share, text } = onOutcome(outcome, performance.now() - start);
    done = share;
    if (text !== undefined) progress.draw(share, text);
  };
  const timeLeft = (): number => {
    const wall = performance.now() - start;
    return wall < firstEstimate || done === 0 ? 0 : (wall / done) * (1 - done);
  };
  const onMessage = (text: string): void => {
    progress.end();
    printError(text);
  };
  try {
    do {
      const work = { runs: sweep.handOut(), jobOf, onOutcome: sweep.add, stop };
      if (queue === undefined)
        await runLocally(work, { run: (name) => sweep.strategy.run(name), workers, timeLeft });
      else {
        const { runOnQueue } = await import('../../tools/jobs/queue/dispatch.ts');
        await runOnQueue(queue, { ...work, read, remedy, onMessage });
      }
      await sweep.end();
    } while (sweep.hasMore && !stop.aborted);
    return undefined;
  } catch (error) {
    if (!(error instanceof ScenarioFailure) || error instanceof UsageError) throw error;
    return error.message;
  } finally {
    await sweep.end();
    progress.end();
  }
}
