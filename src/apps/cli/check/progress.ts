// Shows the progress of `swarmlab check`, which counts trials: the failures that it tries on a stack.

import process from 'node:process';
import { count } from '../../../lab/base/wording.ts';
import { printError } from '../../../tools/io/output.ts';
import { Progress } from '../../../tools/io/progress.ts';
import type { CheckSettings } from '../../../tools/stack-check/check.ts';
import type { Estimate } from '../../../tools/stack-check/estimate.ts';
import type { StackResult } from '../../../tools/stack-check/result.ts';

type OnTrial = NonNullable<CheckSettings['onTrial']>;

/**
 * A log gets a line of progress after this many milliseconds. Some CI services end a job that is silent for
 * twice as long.
 */
const progressInterval = 300_000;
/** A check counts as long if its estimated or its measured time reaches this many seconds. */
const long = { estimated: 10, measured: 30 };
/** The search for fixes takes about this many times as long as the check. */
const searchFactor = 2;

/**
 * Progress on stderr: a bar on a terminal, and otherwise a line every five minutes. A long check also says how long it
 * takes.
 */
export class TrialProgress {
  readonly #bar = new Progress();
  readonly #began = performance.now();
  #printedAt = this.#began;
  isLong = false;

  announce({ services, machines, seconds }: Estimate): void {
    this.isLong = seconds >= long.estimated;
    if (this.isLong)
      printError(
        `Checking ${count(services, 'service')} on ${count(machines, 'machine')}. This takes about ${roughly(seconds)}.`,
      );
  }

  startSearch({ findings }: Pick<StackResult, 'findings'>): OnTrial {
    const seconds = (performance.now() - this.#began) / 1000;
    const task = `Searching for fixes for ${count(findings.length, 'finding')}`;
    if (findings.length > 0 && !process.stderr.isTTY && (this.isLong || seconds >= long.measured))
      printError(`${task}. This takes about ${roughly(searchFactor * seconds)}.`);
    return this.start(task);
  }

  /** @returns the callback for the trials of this task */
  start(task: string): OnTrial {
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

function roughly(seconds: number): string {
  return seconds < 55
    ? `${Math.max(1, Math.round(seconds / 10)) * 10} s`
    : count(Math.round(seconds / 60), 'minute');
}
