// The pause between two runs of a `swarmlab/testing` test: lets timers fire, stops the test if its signal is
// aborted, and prints the progress of a long test on stderr.

import { yieldToTimers } from '../../tools/io/event-loop.ts';
import { printError } from '../../tools/io/output.ts';
import type { RunOutcome } from '../../tools/sweep/outcome.ts';
import type { Sweep } from '../../tools/sweep/sweep.ts';

/** In milliseconds. Progress is printed as lines, not as a bar: test runners forward only whole lines. */
const [firstLineAfter, nextLineAfter] = [5_000, 10_000];

export class TestProgress {
  readonly signal: AbortSignal | undefined;
  readonly #start = performance.now();
  #nextLineAt = firstLineAfter;

  constructor(signal: AbortSignal | undefined) {
    this.signal = signal;
  }

  /**
   * @param activity what the test is doing, such as `looking for a fix`
   * @throws the abort reason, if the signal is aborted
   */
  async step(activity: string): Promise<void> {
    // Yield, so that the test runner's timeout can fire. A run that continues in a copy of a simulated world
    // never yields by itself.
    await yieldToTimers();
    this.signal?.throwIfAborted();
    const elapsed = performance.now() - this.#start;
    if (elapsed < this.#nextLineAt) return;
    this.#nextLineAt = elapsed + nextLineAfter;
    printError(`swarmlab: ${activity} (${Math.round(elapsed / 1000)} s so far)`);
  }

  /** Executes all runs of a search. @param activity builds the progress text from the runs so far */
  async finish<Outcome extends RunOutcome>(
    sweep: Sweep<Outcome>,
    activity: (runs: number) => string,
  ): Promise<readonly Outcome[]> {
    let runs = 0;
    for await (const _ of sweep.steps()) await this.step(activity(++runs));
    return sweep.outcomes;
  }
}

/** Returns a function that tells whether this many milliseconds have passed since this call. */
export function deadlineAfter(time: number): () => boolean {
  const start = performance.now();
  return () => performance.now() - start >= time;
}
