// Repeats and shrinks the runs of a user's workload under a fault schedule.

import { parseSchedule, scheduleLines, scheduleText } from '../../../lab/session/faults/schedule.ts';
import { zonesMember } from '../../../lab/session/faults/zones.ts';
import { confirm, counterexampleOf, failedRunOf } from '../../../tools/campaign/counterexample.ts';
import { withOdds } from '../../../tools/campaign/odds.ts';
import { isSaved, replaySeed, type SeedOutcome } from '../../../tools/campaign/outcome.ts';
import { namedFile } from '../../../tools/campaign/record.ts';
import { mostReliable } from '../../../tools/campaign/reliability.ts';
import { scheduleReport, unshrunkReport } from '../../../tools/campaign/report/counterexample-text.ts';
import type { CampaignSummary } from '../../../tools/campaign/summary.ts';
import { campaignTest, type RepeatedCampaign } from '../../../tools/campaign/user-test.ts';
import { diagnose, withOutage } from '../../../tools/diagnosis/diagnose.ts';
import { underSchedule } from '../../../tools/report/rerun.ts';
import type { TestDefinition } from '../../../tools/run/check-test.ts';
import { runCommandLine } from '../../../tools/run/command-line.ts';
import { type SeedSet, seedsIn } from '../../../tools/sweep/shard.ts';
import { linkToRun } from '../links.ts';
import type { Replayer } from './counterexamples.ts';

/**
 * @param subject the workload; undefined if its file is not available, as in a merge on another machine
 * @param campaign what a fix must pass, besides the options in the summary
 */
export function scheduleReplayer(
  { run, seeds: lines }: CampaignSummary,
  subject: TestDefinition | undefined,
  {
    requested,
    saved,
    caveats,
  }: Pick<RepeatedCampaign, 'saved' | 'caveats'> & { readonly requested: SeedSet | undefined },
): Replayer {
  const { file, test } = run ?? {};
  // With `--for`, the seeds are those that there was time for.
  const seeds = requested ? seedsIn(requested) : lines.flatMap((each) => (isSaved(each) ? [] : each.seed));
  const command = (outcome: SeedOutcome): string | undefined => {
    const { schedule: faults = 'none', lostOwnMachine } = outcome;
    if (file === undefined || test === undefined) return undefined;
    const { properties: property, invariants, stack } = test;
    // Add `--keep-going` if a command failed because its own machine was lost. The campaign excuses that
    // failure, but `swarmlab run` would stop there.
    const keepGoing = lostOwnMachine !== undefined;
    return runCommandLine(namedFile({ file, test }), {
      ...stack,
      seed: replaySeed(outcome),
      property,
      faults,
      invariants,
      keepGoing,
    });
  };
  return {
    command,
    run: ({ outcome }) => subject && underSchedule(subject, replaySeed(outcome), outcome.schedule ?? 'none'),
    link: (address, outcome) =>
      linkToRun(address, subject, {
        seed: replaySeed(outcome),
        faults: outcome.schedule ?? 'none',
        replay: command(outcome) ?? '',
      }),
    shrink: async (original, mayContinue, mayFix) => {
      const { failure, replay } = original;
      const { lostOwnMachine: _, zones: _zones, ...unshrunk } = original.outcome;
      const seed = replaySeed(unshrunk);
      const schedule = parseSchedule('schedule', unshrunk.schedule ?? 'none');
      const smallest = subject && (await counterexampleOf(subject, { seed, schedule, failure }, mayContinue));
      if (subject === undefined || smallest === undefined) {
        const lines = scheduleLines(schedule, test?.inventory?.machines ?? []);
        return { ...original, log: () => unshrunkReport(failure, lines, replay) };
      }
      const found = await mostReliable(subject, smallest, mayContinue);
      const { lostOwnMachine } = found.checked.run;
      const outcome = {
        ...unshrunk,
        schedule: scheduleText(found.schedule),
        ...zonesMember(found.checked.run.session.faults.zones),
        ...(lostOwnMachine !== undefined && { lostOwnMachine }),
      };
      const userTest = {
        ...campaignTest(subject, { ...run, seeds, saved, caveats }),
        mayContinue: mayFix,
      };
      const diagnosed = (await mayFix(0))
        ? await diagnose(subject, found.checked, found.failure, userTest)
        : undefined;
      const log = (): string => scheduleReport(found, command(outcome) ?? replay, diagnosed?.outage);
      return { ...found, ...diagnosed, outcome, replay, log, isShrunk: true };
    },
    examine: async (original, mayContinue) => {
      const failed = failedRunOf(original.outcome);
      if (subject === undefined || failed === undefined) return original;
      // The violation may depend on the other properties.
      for (const each of [{ ...subject, focus: failed.failure.property }, subject]) {
        const found = await confirm(each, failed);
        if (found !== undefined)
          return { ...original, ...(await withOdds(each, await withOutage(each, found), mayContinue)) };
      }
      return original;
    },
  };
}
