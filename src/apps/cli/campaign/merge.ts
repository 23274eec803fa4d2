// `swarmlab campaign merge` and `swarmlab self-test merge`: combine the results of shards into one report. A
// shard is the part of the runs that one process makes with `--shard`.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { campaignFormat } from '../../../tools/campaign/json-lines.ts';
import { namedFile, type RunRecord } from '../../../tools/campaign/record.ts';
import { Regressions } from '../../../tools/campaign/regressions.ts';
import { sourceHash } from '../../../tools/campaign/setup.ts';
import { subjectOf } from '../../../tools/campaign/spec.ts';
import { randomSeedsOf, summaryOf } from '../../../tools/campaign/summary.ts';
import { printError } from '../../../tools/io/output.ts';
import { requireOwnScenario } from '../../../tools/jobs/job.ts';
import { readSource } from '../../../tools/project/source.ts';
import type { TestDefinition } from '../../../tools/run/check-test.ts';
import { stepOptionsOf } from '../../../tools/run/report-steps.ts';
import { selfTestFacts } from '../../../tools/self-test/facts.ts';
import { seedsIn } from '../../../tools/sweep/shard.ts';
import { caveatOptionsOf } from '../caveat-flags.ts';
import { type HtmlFlags, withHtmlFile } from '../html-file.ts';
import { withJunit } from '../junit-file.ts';
import { planReplayer } from '../self-test/plan-replayer.ts';
import { readShards } from '../shard-files.ts';
import { printReport, type ReportFlags } from './report.ts';
import { scheduleReplayer } from './schedule-replayer.ts';

/**
 * @param paths result files, or folders that contain them
 * @returns the exit code
 */
export function mergeCommand(paths: readonly string[], flags: ReportFlags & HtmlFlags): Promise<number> {
  return withHtmlFile(flags, ['campaign', 'merge', ...paths], (html) =>
    withJunit(flags.junit, async (junitFile) => {
      const { outcomes, records, problems } = readShards(paths, campaignFormat);
      const [first] = records;
      const run = first && {
        ...(first.file !== undefined && { file: first.file }),
        ...(first.test && { test: first.test }),
        ...(first.guesses && { guesses: first.guesses }),
        ...(first.addresses && { addresses: first.addresses }),
        ...(first.search && { search: first.search }),
      };
      const cases = records.flatMap((each) => each.cases ?? []);
      const summary = summaryOf({ outcomes, cases, problems, run });
      const failed = [...outcomes, ...cases].filter(({ passed }) => !passed);
      const isSelfTest = run?.file === undefined;
      // If a failed run has no fault schedule, as in the self-test, its plan has the faults.
      const replaysPlans = isSelfTest || failed.some(({ schedule }) => schedule === undefined);
      const subject = first && !replaysPlans && failed.length > 0 ? openWorkload(first) : undefined;
      const { regressions } = flags;
      const saving =
        regressions !== undefined && run?.file
          ? { regressions: new Regressions(regressions, run.file, run.test?.stack?.set), subject }
          : undefined;
      const { strict, failOn } = flags;
      const caveatOptions = await caveatOptionsOf(run?.file, { ...run?.test?.stack, strict, failOn });
      return await printReport(
        { summary },
        {
          ...flags,
          ...caveatOptions,
          html,
          junitFile,
          saving,
          replayer: replaysPlans
            ? planReplayer(run?.test)
            : scheduleReplayer(run, subject && { ...subject, ...stepOptionsOf(flags) }, {
                seeds: first?.requested ? seedsIn(first.requested) : randomSeedsOf(summary),
                saved: saving?.regressions.own,
                caveats: caveatOptions,
              }),
          ...(isSelfTest && { verbose: true, facts: selfTestFacts(outcomes) }),
        },
      );
    }),
  );
}

/** Opens the workload of the shards. Returns undefined if its file is missing, or has changed since they ran. */
function openWorkload({ file, test }: RunRecord): TestDefinition | undefined {
  if (file === undefined || test === undefined) return undefined;
  try {
    const { spec, files } = readSource(namedFile({ file, test }), test.stack ?? {});
    if (sourceHash(spec) !== test.source)
      throw new ScenarioFailure(`${file} has changed since the shards ran`);
    if (spec.workload?.kind === 'scenario') requireOwnScenario(spec.workload);
    const { properties, invariants, targets, faults } = test;
    return subjectOf(
      { properties, invariants, faults: { ...faults, ...(targets && { targets }) }, ...spec },
      files,
    );
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    printError(`note: counterexamples are not shrunk: ${error.message}`);
    return undefined;
  }
}
