// The result of a campaign: the verdict over all its runs, and the faults that it has left out. Every format of the
// report is built from this summary.

import { count } from '../../lab/base/wording.ts';
import { parseSchedule } from '../../lab/session/faults/schedule.ts';
import { boundText } from '../search/bound.ts';
import { type Caveat, caveatsOf } from '../sweep/caveats.ts';
import type { PropertyEvidence } from '../sweep/evidence.ts';
import { injectedText } from '../sweep/evidence-text.ts';
import type { Gap } from '../sweep/gaps.ts';
import { type Judgement, judge } from '../sweep/judge.ts';
import type { RunOutcome } from '../sweep/outcome.ts';
import { compareSeeds, seedsText } from '../sweep/shard.ts';
import { type Gaps, gapLines, gapsOf } from './gaps.ts';
import { isSaved, type SeedOutcome, withFailedCase } from './outcome.ts';
import type { RunRecord } from './record.ts';

export interface CampaignRuns {
  /** The outcomes of the saved counterexamples and of the random seeds. */
  readonly outcomes: readonly SeedOutcome[];
  /** The outcomes of the cases, which are the runs whose faults the search has chosen. */
  readonly cases?: readonly SeedOutcome[];
  /** Why runs are missing. */
  readonly problems: readonly Gap[];
  /** What was run. For a merge, it has the fields that all shards share. Absent in files of release 0.2.0. */
  readonly run: RunRecord | Pick<RunRecord, 'file' | 'test' | 'guesses' | 'addresses' | 'search'> | undefined;
}

export interface CampaignSummary extends Judgement<SeedOutcome>, Pick<CampaignRuns, 'run'> {
  /** The outcomes that have a line in `--json`: the saved counterexamples and the seeds. */
  readonly seeds: readonly SeedOutcome[];
  /** The outcomes of the cases that have no line of their own. */
  readonly cases: readonly SeedOutcome[];
  /** The number of seeds that passed. It is 0 if no fault tested any property. */
  readonly passed: number;
  /** In a shard, this includes the seeds of its failed cases. */
  readonly failedSeeds: readonly string[];
  /** Such as `98 passed, 2 failed`. */
  readonly counts: string;
  /** What the search has tried, without a final full stop. Set only if a whole campaign has passed. */
  readonly bound: string | undefined;
  /** Lines that list the seeds and the injected faults. */
  readonly facts: readonly string[];
  /** Undefined if it is not known what the faults have left out, as for generated swarms. */
  readonly gaps: Gaps | undefined;
  /** Lines that list the faults which this campaign does not try. */
  readonly scope: readonly string[];
  readonly caveats: readonly Caveat[];
}

export function summaryOf(given: CampaignRuns): CampaignSummary {
  const { problems, run } = given;
  const isPart = run !== undefined && 'shard' in run && run.shard.of > 1;
  const ordered = inOrder(given);
  // A user's workload cannot pass without a fault. The self-test can, because it also tests commands.
  const plan = {
    runs: [...new Set(ordered.map((each) => each.run))],
    isUnderFaults: run?.file !== undefined,
  };
  const judged = judge({ ...plan, isPart, problems }, ordered);
  const judgement = {
    ...judged,
    properties: judged.properties.map((each) => withSeedOfCase(each, judged.outcomes)),
    notes: [...judged.notes, ...(judged.failed.length > 0 ? [] : (run?.search?.gaps ?? []))],
  };
  const { verdict, outcomes, failed, properties } = judgement;
  const cases = outcomes.filter((each) => each.run === each.case);
  const seeds = outcomes.filter((each) => each.run !== each.case).sort(bySeed);
  const failedLines = seeds.filter((each) => failed.includes(each)).map(({ seed }) => seed);
  const failedSeeds = [
    ...failedLines,
    ...new Set(failed.map(({ seed }) => seed).filter((seed) => !failedLines.includes(seed))),
  ];
  const inventory = run?.test?.inventory;
  const schedules = outcomes.map(({ schedule = 'none' }) => parseSchedule('schedule', schedule));
  const gaps = inventory && gapsOf(inventory, schedules, properties);
  const lacksEvidence = problems.length === 0 && judgement.problems.length > 0 && failed.length === 0;
  const isVoid = lacksEvidence && !properties.some((each) => each.verdict === 'held');
  const untested = properties.filter((each) => each.verdict === 'not tested').length;
  const stale = seeds.filter(({ isStale }) => isStale).length;
  const passed = isVoid ? 0 : seeds.length - failedLines.length - stale;
  const random = count(seeds.filter((each) => !isSaved(each)).length, 'random seed');
  const bound =
    verdict === 'held' && !isPart && run?.search ? boundText(run.search, random, outcomes.length) : undefined;
  return {
    ...judgement,
    run,
    seeds,
    cases,
    passed,
    failedSeeds,
    counts: [
      `${passed} passed, ${failedSeeds.length} failed`,
      ...(stale > 0 && !isVoid ? [`${stale} stale`] : []),
      ...(isVoid ? [`${seeds.length} not tested`] : []),
      ...(lacksEvidence && !isVoid ? [`${untested} of ${properties.length} properties not tested`] : []),
      ...(problems.length > 0 ? ['INCOMPLETE'] : []),
    ].join(', '),
    bound,
    facts: [...(bound === undefined ? [] : [`${bound}.`]), ...faultLines(judgement, seeds)],
    gaps,
    scope: inventory && gaps ? gapLines(gaps, inventory) : [],
    caveats: caveatsOf(judgement, run?.guesses),
  };
}

/** Orders the runs as saved counterexamples, cases and random runs, because a report shows the first that fails. */
function inOrder({ outcomes, cases = [] }: CampaignRuns): readonly SeedOutcome[] {
  const lines = outcomes.map((each) => withFailedCase(each, cases)).sort(bySeed);
  const shown = lines.filter((each) => each.case !== undefined);
  return [
    ...lines.filter(isSaved),
    ...shown,
    ...cases.filter((each) => !shown.some((line) => line.case === each.case)),
    ...lines.filter((each) => !isSaved(each) && each.case === undefined),
  ];
}

/** The saved counterexamples stay first, in their order. */
function bySeed(one: SeedOutcome, other: SeedOutcome): number {
  if (isSaved(one) || isSaved(other)) return Number(isSaved(other)) - Number(isSaved(one));
  return one.seed === other.seed ? 0 : compareSeeds(one.seed, other.seed);
}

/** Replaces the name of the slowest case with its seed, because the released JSON has a seed there. */
function withSeedOfCase(evidence: PropertyEvidence, outcomes: readonly SeedOutcome[]): PropertyEvidence {
  const { recovery } = evidence;
  const slowest = outcomes.find((each) => each.case !== undefined && each.case === recovery?.seed);
  return recovery && slowest ? { ...evidence, recovery: { ...recovery, seed: slowest.seed } } : evidence;
}

function faultLines(
  { outcomes, faults }: Judgement<SeedOutcome>,
  seeds: readonly SeedOutcome[],
): readonly string[] {
  const unrecorded = outcomes.filter((outcome) => outcome.faults === undefined).length;
  const faultless = seeds.filter((outcome) => outcome.faults?.total === 0).length;
  const injected = [
    ...(unrecorded < outcomes.length ? [injectedText({ outcomes, faults })] : []),
    ...(faults.total > 0 && faultless > 0 ? [`none in ${count(faultless, 'seed')}`] : []),
    ...(unrecorded > 0 ? [`not recorded for ${count(unrecorded, 'seed')}`] : []),
  ];
  return [
    `Seeds run: ${seedsText(seeds.filter((each) => !isSaved(each)).map(({ seed }) => seed))}`,
    ...savedLines(seeds.filter(isSaved)),
    `Faults injected: ${injected.join('; ')}`,
    ...[ownMachineText(outcomes) ?? []].flat(),
  ];
}

/** Reports the runs whose script stopped because its own machine was lost. Undefined if there are none. */
export function ownMachineText(outcomes: readonly RunOutcome[]): string | undefined {
  const [machine, ...more] = outcomes.flatMap(({ lostOwnMachine }) => lostOwnMachine ?? []);
  if (machine === undefined) return undefined;
  return `in ${count(more.length + 1, 'run')}, a command failed only because its own machine was down or cut off, so the rest of the script did not run. To fail those, add --targets ${machine},managers,workers`;
}

function savedLines(outcomes: readonly SeedOutcome[]): readonly string[] {
  if (outcomes.length === 0) return [];
  const stale = outcomes.filter(({ isStale }) => isStale).length;
  const failed = outcomes.filter(({ passed }) => !passed).length;
  const counts = `${outcomes.length - failed - stale} passed, ${failed} failed`;
  return [`Saved counterexamples, run first: ${counts}${stale > 0 ? `, ${stale} stale` : ''}`];
}

/** The number of events and the virtual time of all runs together. */
export function totalsOf({ outcomes }: CampaignSummary): { readonly events: number; readonly time: number } {
  return {
    events: outcomes.reduce((sum, { events }) => sum + events, 0),
    time: outcomes.reduce((sum, { time }) => sum + time, 0),
  };
}
