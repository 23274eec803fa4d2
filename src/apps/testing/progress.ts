// Paces a `swarmlab/testing` test between its runs: lets timers fire, stops the test if its signal is aborted, and
// prints violations and the progress of a long test on stderr. It also cuts a report short before Vitest's timeout,
// which is the only way in which a report depends on real time.

import type { MayContinue } from '../../tools/campaign/counterexample.ts';
import type { RunFailure } from '../../tools/diagnosis/diagnose.ts';
import { yieldToTimers } from '../../tools/io/event-loop.ts';
import { columnsOf, printError, printErrorOnce } from '../../tools/io/output.ts';
import { vitestTimeout } from '../../tools/io/test-runner.ts';
import { EarlyLines } from '../../tools/report/early-lines.ts';
import { openingEntry } from '../../tools/report/failure-entry.ts';
import type { Entry } from '../../tools/report/report.ts';
import { firstEntryText } from '../../tools/report/text.ts';
import type { StepErrors } from '../../tools/run/optional-step.ts';
import type { RunOutcome } from '../../tools/sweep/outcome.ts';
import type { Sweep } from '../../tools/sweep/sweep.ts';

/**
 * Milliseconds until the first progress line. Test runners forward only whole lines, so there is no progress bar. Each
 * further line comes when the test has run `lineSpacing` times as long, so that a long test prints only a few.
 */
const firstLineAfter = 5_000;
const lineSpacing = 4;

export class TestProgress {
  readonly signal: AbortSignal | undefined;
  readonly #start = performance.now();
  readonly #early = new EarlyLines();
  #nextLineAt = firstLineAfter;
  #isCutShort = false;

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
    this.#nextLineAt = elapsed * lineSpacing;
    printError(`swarmlab: ${activity} (${Math.round(elapsed / 1000)} s so far)`);
  }

  /** Prints the violation of a run at once, so that the user sees it even if the test times out. */
  announce(...run: Parameters<EarlyLines['of']>): void {
    const line = this.#early.of(...run);
    if (line !== undefined) printError(line);
  }

  /** Prints the title, the faults and the outage of a failure now, because finding a fix can take much longer. */
  beginReport(found: RunFailure): void {
    const entry: Entry = { ...openingEntry(found, []), tag: { text: 'swarmlab:', tone: 'bad' } };
    printErrorOnce(firstEntryText(entry, { columns: columnsOf() }));
  }

  /** Whether the test's timeout leaves time for work that only improves the report of a failure. */
  hasTimeToRefine(): boolean {
    const isNear = isTimeoutNear();
    this.#isCutShort ||= isNear;
    return !isNear;
  }

  /** Calls `step` before a run that only improves a report. Returns false if there is no time for that run. */
  async mayRefine(activity: string): Promise<boolean> {
    await this.step(activity);
    return this.hasTimeToRefine();
  }

  readonly mayTrySeed: MayContinue = () => this.mayRefine('trying other seeds');

  /** Adds a note to a failure whose report the timeout has cut short. */
  withTimeoutNote<Failure extends StepErrors>(found: Failure): Failure {
    return this.#isCutShort ? { ...found, stepErrors: [...(found.stepErrors ?? []), timeoutNote] } : found;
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

const timeoutNote =
  "The test was about to time out, so this report may have unneeded faults, and lack the odds or a fix. For the full report, raise the test's timeout.";

/** The part of a timeout that is kept for writing the report: a quarter, within these bounds in milliseconds. */
const reserve = { share: 0.25, min: 2_000, max: 10_000 };

/** Whether the test is about to time out. Only Vitest reveals its timeout, so this is false in other runners. */
function isTimeoutNear(): boolean {
  const test = vitestTimeout();
  if (test === undefined) return false;
  const { startTime, timeout } = test;
  // Avoid `Date.now()`, because tests often fake `Date`.
  const left = startTime + timeout - (performance.timeOrigin + performance.now());
  return left < Math.min(reserve.max, Math.max(reserve.min, timeout * reserve.share));
}

/** Returns a function that tells whether this many milliseconds have passed since this call. */
export function deadlineAfter(time: number): () => boolean {
  const start = performance.now();
  return () => performance.now() - start >= time;
}
