// `swarmlab campaign`: runs a user's workload (a script, scenario, recording or stack) many times, under
// chosen and random faults. For each cause of a violated property, it reports a shrunk counterexample.

import type { SeedOutcome } from '../../../tools/campaign/outcome.ts';
import { Regressions } from '../../../tools/campaign/regressions.ts';
import { junitText } from '../../../tools/campaign/report/junit.ts';
import { prepareCampaign } from '../../../tools/campaign/setup.ts';
import { runnerOf } from '../../../tools/campaign/strategy.ts';
import { randomSeedsOf } from '../../../tools/campaign/summary.ts';
import { printError } from '../../../tools/io/output.ts';
import { stepOptionsOf } from '../../../tools/run/report-steps.ts';
import { caveatOptionsOf } from '../caveat-flags.ts';
import { withHtmlFile } from '../html-file.ts';
import { withJunit } from '../junit-file.ts';
import { announceSettings } from '../run/programs.ts';
import { type CampaignFlags, campaignOptionsOf } from './flags.ts';
import { ReportPrinter } from './printer.ts';
import { printReport } from './report.ts';
import { draftSaver } from './saving.ts';
import { scheduleReplayer } from './schedule-replayer.ts';
import { runSeeds } from './seeds.ts';

/**
 * @param file the workload or stack file; undefined to test only the services of `--swarm`
 * @returns the exit code
 */
export function campaignCommand(file: string | undefined, flags: CampaignFlags): Promise<number> {
  const name = file ?? flags.swarm ?? '';
  return withHtmlFile(flags, ['campaign', name], (html) =>
    withJunit(flags.junit, async (junitFile) => {
      const options = campaignOptionsOf(flags);
      await announceSettings(file, flags);
      const regressions =
        flags.regressions === undefined ? undefined : new Regressions(flags.regressions, name, flags.set);
      const saved = regressions?.own ?? [];
      if (regressions?.isForOthers)
        printError(`note: no counterexample in ${flags.regressions} is for ${name}`);
      const caveatOptions = await caveatOptionsOf(file, flags);
      const campaign = await prepareCampaign(file, { ...options, ...(saved.length > 0 && { saved }) }, flags);
      const { spec, subject } = campaign;
      const { workload } = spec;
      if (workload?.kind === 'session' || (workload?.kind === 'plan' && workload.plan.until !== undefined))
        printError(`note: ${file} is a recording, so all runs begin alike and only their faults differ`);
      // A shard (one part of a split campaign) saves no counterexamples. `campaign merge` saves them.
      const saving = regressions && flags.shard === undefined ? { regressions, subject } : undefined;
      const onFailure = saving && draftSaver(saving.regressions, spec.faults);
      const runner = runnerOf(subject, spec.faults, saved);
      const replayerOf = (seeds: readonly string[]) =>
        scheduleReplayer(
          campaign.record,
          { ...subject, ...stepOptionsOf(flags) },
          { seeds, saved, caveats: caveatOptions, hasBailed: flags.bail },
        );
      const replayer = replayerOf([...new Set(flags.seeds)]);
      const printer = new ReportPrinter(flags);
      const beginReport = async (failed: SeedOutcome): Promise<void> => {
        // Shrinking takes a while, and the process may be killed meanwhile.
        junitFile?.writeDraft(junitText({ seeds: [failed], cases: [], problems: [] }, replayer.command));
        await printer.begin(failed, replayer);
      };
      // With `--for`, the report waits until the end: the time is for running seeds, and a fix must pass all that ran.
      const isTimed = flags.for !== undefined;
      const onFirstFailure = flags.json === true || isTimed ? undefined : beginReport;
      const result = await runSeeds({ ...campaign, runner, onFailure, onFirstFailure }, flags);
      return await printReport(result, {
        ...flags,
        ...caveatOptions,
        html,
        junitFile,
        replayer: isTimed ? replayerOf(randomSeedsOf(result.summary)) : replayer,
        printer,
        saving,
      });
    }),
  );
}
