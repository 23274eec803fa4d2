// The progress of a stack check.

import process from 'node:process';
import { Progress, printError } from '../../../tools/io/output.ts';
import type { CheckSettings } from '../../../tools/stack-check/check.ts';

/** The least time between two lines of progress in a log, in milliseconds. */
const progressInterval = 60_000;

/** Progress on stderr: a bar on a terminal, and otherwise a line every minute. */
export class TrialProgress {
  readonly #bar = new Progress();
  #printedAt = performance.now();

  /** @returns the callback for the trials of this task */
  start(task: string): NonNullable<CheckSettings['onTrial']> {
    let round = 0;
    return (_name, number, of) => {
      if (number === 1) round += 1;
      const text = `${task}: ${round > 1 ? `round ${round}, ` : ''}failure ${number} of ${of}`;
      this.#bar.draw((number - 1) / of, text);
      if (process.stderr.isTTY || performance.now() - this.#printedAt < progressInterval) return;
      this.#printedAt = performance.now();
      printError(text);
    };
  }

  end(): void {
    this.#bar.end();
  }
}
