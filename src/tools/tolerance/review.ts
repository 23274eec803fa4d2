// Applies `--strict`, `--fail-on caveat` and `accept:` (sweep/review.ts) to the results of `swarmlab tolerance`.

import { notSimulatedIn, strictProblem } from '../run/not-simulated.ts';
import { caveatsMember } from '../sweep/caveats.ts';
import { type CaveatOptions, review } from '../sweep/review.ts';
import { reportOf } from './answer.ts';
import type { FileTolerance, ToleranceReport } from './result.ts';

export interface ReviewedReport {
  readonly report: ToleranceReport;
  /** The reasons why the search fails, however many failures are tolerated. */
  readonly problems: readonly string[];
  readonly warnings: readonly string[];
}

/** @param answers the result of each file, with the options for that file */
export function reviewedReport(
  answers: readonly (readonly [FileTolerance, CaveatOptions])[],
): ReviewedReport {
  const reviews = answers.map(([file, options]) => ({
    file,
    ...review(file.caveats ?? [], options, file.complete),
  }));
  const strictOnes = answers.flatMap(([file, { strict }]) => (strict === true ? file : []));
  return {
    report: reportOf(reviews.map(({ file, caveats }) => ({ ...file, ...caveatsMember(caveats) }))),
    problems: [
      strictProblem(notSimulatedIn(strictOnes)) ?? [],
      ...reviews.map(({ file, problems }) => problems.map(({ message }) => `${file.file}: ${message}`)),
    ].flat(),
    warnings: [...new Set(reviews.flatMap(({ warnings }) => warnings))],
  };
}
