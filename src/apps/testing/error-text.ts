// Formats the message of the error with which a test fails. The first line says what was observed. It is not wrapped,
// because test runners list that line and users' tests match it. The report follows.

import type { RunFailure } from '../../tools/fixes/diagnose.ts';
import { masked } from '../../tools/io/masks.ts';
import { columnsOf, wantsVerboseErrors } from '../../tools/io/output.ts';
import { failureEntry } from '../../tools/report/failure-entry.ts';
import { codeRow, type Entry, type Report, type Row, verdictTags } from '../../tools/report/report.ts';
import type { Run } from '../../tools/report/rerun.ts';
import { reportText, type TextOptions } from '../../tools/report/text.ts';

/** A test has no flags, so this variable takes the place of `--verbose`. */
export const verboseHint = 'SWARMLAB_VERBOSE=1';

/** The message of an error has no colours. */
export function errorTextOptions(isVerbose: boolean): TextOptions {
  return { level: isVerbose ? 'full' : 'short', columns: columnsOf() };
}

export function errorText(observed: string, report: Report): string {
  return masked(`${observed}\n\n${reportText(report, errorTextOptions(wantsVerboseErrors()))}`);
}

interface RunDetails extends Pick<Entry, 'log'> {
  /** The code or command that repeats the run. */
  readonly repeat?: string;
  /** Further rows, which precede `repeat`. */
  readonly rows?: readonly Row[];
}

/** Builds the report of one failed run. @param name the name of the run */
export function runReport(name: string, found: RunFailure, { repeat, rows = [], log }: RunDetails): Report {
  const entry = failureEntry(found, undefined, []);
  return {
    verdict: verdictTags[found.failure.verdict ?? 'violated'],
    headline: `${name}. More: ${verboseHint}`,
    entries: [{ ...entry, rows: [...entry.rows, ...rows, ...codeRow('repeat', repeat)], log }],
  };
}

/** Adds the HTML page of a failure. The code that draws it is loaded here, so that passing tests do not load it. */
export async function withPage<Found extends RunFailure>(
  found: Found,
  title: string,
  run: Run,
): Promise<Found> {
  return await (await import('../../tools/report/html/failure-page.ts')).withPage(found, title, run);
}
