// `swarmlab campaign merge`: reads the results of shards and reports them as one campaign.

import { ScenarioFailure } from '../base/failure.ts';
import { campaignFormat } from '../campaign/json-lines.ts';
import type { RunRecord } from '../campaign/record.ts';
import { sourceOf } from '../campaign/setup.ts';
import { subjectOf } from '../campaign/spec.ts';
import { summaryOf } from '../campaign/summary.ts';
import { printError } from '../io/output.ts';
import { checkWritable } from '../io/session-file.ts';
import { requireOwnScenario } from '../jobs/job.ts';
import type { Subject } from '../run/check-test.ts';
import { filesBeside, readWorkload } from '../run/workload-file.ts';
import { printReport, type ReportFlags } from './campaign-report.ts';
import { type HtmlFlags, withHtmlFile } from './html-file.ts';
import { readShards } from './shard-files.ts';

/**
 * @param paths result files, or folders that contain them
 * @returns the exit code
 */
export function mergeCommand(paths: readonly string[], flags: ReportFlags & HtmlFlags): Promise<number> {
  return withHtmlFile(flags, ['campaign', 'merge', ...paths], async (html) => {
    if (flags.junit !== undefined) checkWritable(flags.junit, '--junit');
    const { outcomes, records, problems } = readShards(paths, campaignFormat);
    const [first] = records;
    const run = first && {
      ...(first.file !== undefined && { file: first.file }),
      ...(first.test && { test: first.test }),
    };
    const hasSchedules = outcomes.some(({ passed, schedule }) => !passed && schedule !== undefined);
    const subject = first && hasSchedules ? subjectIn(first) : undefined;
    return await printReport(summaryOf({ outcomes, problems, run }), { ...flags, html, subject });
  });
}

/** The workload of the shards, if its file is here as it was when they ran. */
function subjectIn({ file, test }: RunRecord): Subject | undefined {
  if (file === undefined || test === undefined) return undefined;
  try {
    const workload = readWorkload(file);
    if (sourceOf(workload) !== test.source)
      throw new ScenarioFailure(`${file} has changed since the shards ran`);
    if (workload.kind === 'scenario') requireOwnScenario(workload);
    return subjectOf({ ...test, workload }, filesBeside(file));
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    printError(`note: counterexamples are not shrunk: ${error.message}`);
    return undefined;
  }
}
