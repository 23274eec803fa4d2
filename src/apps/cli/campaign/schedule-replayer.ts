// Repeats and shrinks the runs of a user's workload under a fault schedule.

import { parseSchedule, scheduleLines, scheduleText } from '../../../lab/session/faults/schedule.ts';
import { zonesMember } from '../../../lab/session/faults/zones.ts';
import { confirm, counterexampleOf, failedRunOf } from '../../../tools/campaign/counterexample.ts';
import { withOdds } from '../../../tools/campaign/odds.ts';
import { replaySeed, type SeedOutcome } from '../../../tools/campaign/outcome.ts';
import { namedFile, type RunRecord } from '../../../tools/campaign/record.ts';
import { mostReliable } from '../../../tools/campaign/reliability.ts';
import { scheduleReport, unshrunkReport } from '../../../tools/campaign/report/counterexample-text.ts';
import { lackingSettings, subjectOfSaved } from '../../../tools/campaign/saved.ts';
import { campaignTest, type RepeatedCampaign } from '../../../tools/campaign/user-test.ts';
import { type CheckedFailure, withAdvice, withOutage } from '../../../tools/diagnosis/diagnose.ts';
import { failingRun } from '../../../tools/diagnosis/user-test.ts';
import { underSchedule } from '../../../tools/report/rerun.ts';
import type { TestDefinition } from '../../../tools/run/check-test.ts';
import { runCommandLine } from '../../../tools/run/command-line.ts';
import { runName } from '../../../tools/sweep/run-name.ts';
import type { Replayer } from './counterexamples.ts';

interface Campaign extends Pick<RepeatedCampaign, 'seeds' | 'saved' | 'caveats'> {
  /** With `--bail`, no other seed is tried for the odds or for a fix. */
  readonly hasBailed?: boolean | undefined;
}

/**
 * @param own the workload; undefined if its file is not available, as in a merge on another machine
 * @param campaign what a fix must pass, besides the options in the record
 */
export function scheduleReplayer(
  record: Pick<RunRecord, 'file' | 'test' | 'guesses'> | undefined,
  own: TestDefinition | undefined,
  { hasBailed, ...campaign }: Campaign,
): Replayer {
  const { file, test } = record ?? {};
  const savedAs = ({ run }: SeedOutcome) => campaign.saved?.find((each) => runName(each) === run) ?? {};
  const subjectOf = (outcome: SeedOutcome) => own && subjectOfSaved(own, savedAs(outcome));
  const command = (outcome: SeedOutcome): string | undefined => {
    const { schedule: faults = 'none', lostOwnMachine } = outcome;
    if (file === undefined || test === undefined) return undefined;
    const { properties: property, invariants, stack } = test;
    // Add `--keep-going` if a command failed because its own machine was lost. The campaign excuses that
    // failure, but `swarmlab run` would stop there.
    const keepGoing = lostOwnMachine !== undefined;
    return runCommandLine(namedFile({ file, test }), {
      ...stack,
      set: [...(stack?.set ?? []), ...lackingSettings(savedAs(outcome), stack?.set)],
      seed: replaySeed(outcome),
      property,
      faults,
      invariants,
      keepGoing,
    });
  };
  return {
    command,
    run: ({ outcome }) => {
      const subject = subjectOf(outcome);
      return subject && underSchedule(subject, replaySeed(outcome), outcome.schedule ?? 'none');
    },
    shrink: async (original, { mayContinue, mayFix, onShrunk }) => {
      const { failure, replay } = original;
      const subject = subjectOf(original.outcome);
      const { lostOwnMachine: _, zones: _zones, ...unshrunk } = original.outcome;
      const seed = replaySeed(unshrunk);
      const schedule = parseSchedule('schedule', unshrunk.schedule ?? 'none');
      const smallest = subject && (await counterexampleOf(subject, { seed, schedule, failure }, mayContinue));
      if (subject === undefined || smallest === undefined) {
        const lines = scheduleLines(schedule, test?.inventory?.machines ?? []);
        return { ...original, log: () => unshrunkReport(failure, lines, replay) };
      }
      const { countOdds, ...found } = await mostReliable(subject, smallest, mayContinue);
      const followed: CheckedFailure = (await mayContinue(0)) ? await withOutage(subject, found) : found;
      onShrunk(followed);
      const counted = { ...followed, ...(!hasBailed && (await countOdds())) };
      const { lostOwnMachine } = found.checked.run;
      const outcome = {
        ...unshrunk,
        schedule: scheduleText(found.schedule),
        ...zonesMember(found.checked.run.session.faults.zones),
        ...(lostOwnMachine !== undefined && { lostOwnMachine }),
      };
      const userTest = hasBailed
        ? failingRun(subject, seed, schedule, test?.faults ?? {})
        : campaignTest(subject, { ...record, ...campaign });
      const diagnosed = (await mayFix(0))
        ? await withAdvice(subject, counted, { ...userTest, takesSet: true, mayContinue: mayFix })
        : counted;
      const log = (): string => scheduleReport(found, command(outcome) ?? replay, diagnosed.outage);
      return { ...diagnosed, outcome, replay, log, isShrunk: true };
    },
    examine: async (original, mayContinue) => {
      const [subject, failed] = [subjectOf(original.outcome), failedRunOf(original.outcome)];
      if (subject === undefined || failed === undefined) return original;
      // Check only the failed property first, and then all properties, because the violation may depend on the others.
      for (const each of [{ ...subject, focus: failed.failure.property }, subject]) {
        const found = await confirm(each, failed);
        if (found !== undefined)
          return { ...original, ...(await withOdds(each, await withOutage(each, found), mayContinue)) };
      }
      return original;
    },
  };
}
