// Formats the error message of a failed `swarmlab/testing` test: what was observed, and then the report. The
// first line is never wrapped, because test runners list that line and users' tests match it.

import { isError } from '../../lab/base/is-error.ts';
import type { RunFailure } from '../../tools/diagnosis/diagnose.ts';
import { masked, maskedOutput } from '../../tools/io/hiding/masks.ts';
import { columnsOf, wantsVerboseErrors } from '../../tools/io/output.ts';
import { failureEntry } from '../../tools/report/failure-entry.ts';
import { codeRow, type Entry, type Report, type Row, verdictTags } from '../../tools/report/report.ts';
import type { Run } from '../../tools/report/rerun.ts';
import { reportText, type TextOptions } from '../../tools/report/text.ts';
import { optionalStep } from '../../tools/run/optional-step.ts';

/** A test has no command-line flags, so this environment variable replaces `--verbose`. */
export const verboseHint = 'SWARMLAB_VERBOSE=1';

/** The options for rendering a report in an error message, which has no colours. */
export function errorTextOptions(isVerbose: boolean): TextOptions {
  return { level: isVerbose ? 'full' : 'short', columns: columnsOf() };
}

export function errorText(observed: string, report: Report): string {
  return maskedOutput(() => `${observed}\n\n${reportText(report, errorTextOptions(wantsVerboseErrors()))}`);
}

/** Throws an error again, without hidden values in the texts that a test runner prints. */
export function throwMasked(error: unknown): never {
  const chain = new Set([error]);
  for (const each of chain) {
    if (!isError(each)) continue;
    for (const key of ['stack', 'message'] as const) {
      const text = each[key] ?? '';
      if (masked(text) !== text) Reflect.defineProperty(each, key, { value: masked(text), writable: true });
    }
    chain.add(each.cause);
  }
  throw error;
}

interface RunDetails extends Pick<Entry, 'log'> {
  /** The code or command that repeats the run. */
  readonly repeat?: string;
  /** Further rows, which precede `repeat`. */
  readonly rows?: readonly Row[];
}

/** Builds the report of one failed run. @param name the name of the run */
export function runReport(
  name: string,
  diagnosed: RunFailure,
  { repeat, rows = [], log }: RunDetails,
): Report {
  const entry = failureEntry(diagnosed, undefined, []);
  return {
    verdict: verdictTags[diagnosed.failure.verdict ?? 'violated'],
    headline: `${name}. More: ${verboseHint}`,
    entries: [{ ...entry, rows: [...entry.rows, ...rows, ...codeRow('repeat', repeat)], log }],
  };
}

/**
 * Writes the HTML page of a failure, and returns the failure with the address of the page. The HTML renderer
 * is imported on demand, so that passing tests do not load it.
 */
export async function withPage<Failure extends RunFailure>(
  diagnosed: Failure,
  title: string,
  run: Run,
): Promise<Failure> {
  return await optionalStep('draw the page', diagnosed, async () =>
    (await import('../../tools/report/html/failure-page.ts')).withPage(diagnosed, title, run),
  );
}
