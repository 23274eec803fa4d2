// Prints the report of a campaign in parts: the title, faults and outage of the first failed run as soon as that run is
// shrunk, then its fix, and the rest after the remaining runs.

import process from 'node:process';
import type { SeedOutcome } from '../../../tools/campaign/outcome.ts';
import type { SeedFailure } from '../../../tools/campaign/report/report.ts';
import { print } from '../../../tools/io/output.ts';
import { failureEntry, openingEntry } from '../../../tools/report/failure-entry.ts';
import { GrowingText } from '../../../tools/report/growing-text.ts';
import type { Entry, Report } from '../../../tools/report/report.ts';
import { firstEntryText, linkParagraphs, reportText, type TextOptions } from '../../../tools/report/text.ts';
import { textOptionsOf } from '../text-options.ts';
import { investigate, type Replayer } from './counterexamples.ts';

interface Flags {
  readonly verbose?: boolean;
}

export class ReportPrinter {
  /** The counterexample with which the printed report begins. */
  first: SeedFailure | undefined;
  readonly #text = new GrowingText(print);
  readonly #options: TextOptions;

  constructor(flags: Flags) {
    this.#options = textOptionsOf(process.stdout, flags);
  }

  /** Shrinks and diagnoses a failed run, and prints each part of its entry when that is known. */
  async begin(outcome: SeedOutcome, replayer: Replayer): Promise<void> {
    const show = (entry: Entry): void => this.#text.show(firstEntryText(entry, this.#options));
    this.first = await investigate(outcome, replayer, {
      shrinking: 'run',
      onShrunk: (found) => show(openingEntry(found)),
    });
    if (this.first?.checked !== undefined) show(failureEntry(this.first, this.first.replay));
  }

  /** Prints what `begin` has not printed. */
  end(report: Report): void {
    const text = reportText(report, { ...this.#options, isVerdictLast: this.first !== undefined });
    this.#text.show([text, ...linkParagraphs(report)].join('\n'));
  }
}
