// The page that shows one failed run of a test: its cause, its timeline and its last events.

import { isSameFailure } from '../../../lab/properties/failure.ts';
import type { RunFailure } from '../../diagnosis/diagnose.ts';
import { messageOf } from '../../io/session-file.ts';
import { savePage } from '../../io/temporary-file.ts';
import { eventLog } from '../event-log.ts';
import { failureEntry } from '../failure-entry.ts';
import { type Entry, verdictTags } from '../report.ts';
import type { Run } from '../rerun.ts';
import { notMeasured } from './page.ts';
import { reportHtml } from './report.ts';

/**
 * Writes the page to the temporary folder, and returns the failure with the address of the page.
 * @param title names the test and its seed
 * @param run repeats the run
 */
export async function withPage<Found extends RunFailure>(
  found: Found,
  title: string,
  run: Run,
): Promise<Found> {
  const { failure, checked } = found;
  const { property, verdict = 'violated' } = failure;
  const hasTimedOut = checked?.run.failure?.hasTimedOut === true;
  const entry: Entry = {
    ...failureEntry(found, undefined),
    log: () => checked && eventLog(checked.run.session, failure.subject),
    failedRun: hasTimedOut ? undefined : { run, isExpected: (each) => isSameFailure(each, failure) },
  };
  const after = hasTimedOut && notMeasured('a client that has not returned is not run again');
  const report = { verdict: verdictTags[verdict], headline: property, entries: [entry] };
  const text = await reportHtml(title, report, { after });
  try {
    return { ...found, page: savePage(property, text) };
  } catch (error) {
    return { ...found, page: `the page could not be written: ${messageOf(error)}` };
  }
}
