// Sums up a campaign, which runs a user's workload many times under injected faults: the verdict over all
// runs, the counts, and the faults that were not tried. Every report format is built from this summary.
//
// There are three kinds of run: saved counterexamples of earlier campaigns, cases (runs whose faults a
// systematic search has chosen), and one random run for each seed. Results are counted by seed: if the random
// run of a seed passes but a case with that seed fails, the case takes its place and the seed counts as
// failed. A shard is one part of a campaign that is split with `--shard`. A merge joins the shards' outputs.

import { count, listOf } from '../../lab/base/wording.ts';
import { parseSchedule } from '../../lab/session/faults/schedule.ts';
import { boundText } from '../search/bound.ts';
import { crashedIn, lostText, untriedTexts } from '../search/coverage.ts';
import { type Caveat, caveatsOf } from '../sweep/caveats.ts';
import type { PropertyEvidence } from '../sweep/evidence.ts';
import { injectedText } from '../sweep/evidence-text.ts';
import type { Gap } from '../sweep/gaps.ts';
import { type Judgement, judge } from '../sweep/judge.ts';
import type { RunOutcome } from '../sweep/outcome.ts';
import { compareSeeds, seedsIn, seedsText } from '../sweep/shard.ts';
import { type Gaps, gapLines, gapsOf } from './gaps.ts';
import { isSaved, type SeedOutcome, withFailedCase } from './outcome.ts';
import type { NotTried, RunRecord } from './record.ts';

export interface CampaignRuns {
  /** The outcomes of the saved counterexamples and of the random seeds. */
  readonly outcomes: readonly SeedOutcome[];
  /** The outcomes of the cases. */
  readonly cases?: readonly SeedOutcome[];
  /** The reasons why runs are missing, such as an interruption. */
  readonly problems: readonly Gap[];
  /** What was run. A merge has only the fields that all shards share. Absent if the shards do not record it. */
  readonly run: RunRecord | Pick<RunRecord, 'file' | 'test' | 'guesses' | 'addresses' | 'search'> | undefined;
}

export interface CampaignSummary extends Judgement<SeedOutcome>, Pick<CampaignRuns, 'run'> {
  /** The outcomes that have a line in `--json`: the saved counterexamples and the seeds. */
  readonly seeds: readonly SeedOutcome[];
  /** The outcomes of the cases, except those that have taken the place of a seed in `seeds`. */
  readonly cases: readonly SeedOutcome[];
  /** The number of seeds that passed. It is 0 if no fault tested any property. */
  readonly passed: number;
  readonly failedSeeds: readonly string[];
  /** How many of `failedSeeds` are not in `seeds`: those of another shard, and those that a near miss added. */
  readonly furtherSeeds: number;
  /** Such as `98 passed, 2 failed`. */
  readonly counts: string;
  /** A sentence, without its full stop, on what the search tried. Set only if a whole campaign has passed. */
  readonly bound: string | undefined;
  /** Set with `bound`: the machines that have crashed, and what the search leaves out. */
  readonly coverage: { readonly lost: string | undefined; readonly untried: readonly string[] } | undefined;
  /** False if runs are missing, for any reason. */
  readonly isComplete: boolean;
  /** The runs that `--bail` has left out, and why. */
  readonly notTried?: string | undefined;
  /** Lines that list the seeds and the injected faults. */
  readonly facts: readonly string[];
  /** What the faults have left out. Undefined if that is not known, as for generated swarms. */
  readonly gaps: Gaps | undefined;
  /** Lines that list the faults which this campaign does not try. */
  readonly scope: readonly string[];
  readonly caveats: readonly Caveat[];
}

export function summaryOf(given: CampaignRuns): CampaignSummary {
  const { problems, run } = given;
  const isPart = run !== undefined && 'shard' in run && run.shard.of > 1;
  const ordered = inOrder(given);
  // Require injected faults only for a user's workload, which has a file. The self-test (the campaign that
  // tests swarmlab itself on generated swarms) can pass without a fault, because it also tests commands.
  const plan = {
    runs: [...new Set(ordered.map((each) => each.run))],
    isUnderFaults: run?.file !== undefined,
  };
  const notTried = run !== undefined && 'notTried' in run ? notTriedText(run.notTried) : undefined;
  // The judge must know that runs are missing, so that no property counts as held. The report names them.
  const bailed = notTried === undefined ? [] : [{ subject: '--bail', message: notTried }];
  const isComplete = problems.length + bailed.length === 0;
  const judged = judge({ ...plan, isPart, problems: [...problems, ...bailed] }, ordered);
  const judgement = {
    ...judged,
    problems: judged.problems.filter((each) => !bailed.includes(each)),
    properties: judged.properties.map((each) => withSeedOfCase(each, judged.outcomes)),
    notes: [...judged.notes, ...(judged.failed.length > 0 ? [] : (run?.search?.gaps ?? []))],
  };
  const { verdict, outcomes, failed, properties } = judgement;
  // A case that has taken the place of a seed has that seed as its `run`, and so counts among the seeds.
  const cases = outcomes.filter((each) => each.run === each.case);
  const seeds = outcomes.filter((each) => each.run !== each.case).sort(bySeed);
  const failedWithLine = seeds.filter((each) => failed.includes(each)).map(({ seed }) => seed);
  const failedSeeds = [
    ...failedWithLine,
    ...new Set(failed.map(({ seed }) => seed).filter((seed) => !failedWithLine.includes(seed))),
  ];
  const inventory = run?.test?.inventory;
  const schedules = outcomes.map(({ schedule = 'none' }) => parseSchedule('schedule', schedule));
  const gaps = inventory && gapsOf(inventory, schedules, properties);
  const lacksEvidence = problems.length === 0 && judgement.problems.length > 0 && failed.length === 0;
  const testedNothing = lacksEvidence && !properties.some((each) => each.verdict === 'held');
  const untested = properties.filter((each) => each.verdict === 'not tested').length;
  // A stale counterexample is a saved one that passes, but whose faults no longer touch its property.
  const stale = seeds.filter(({ isStale }) => isStale).length;
  const passed = testedNothing ? 0 : seeds.length - failedWithLine.length - stale;
  const random = seeds.filter((each) => !isSaved(each)).length;
  const search = verdict === 'held' && !isPart ? run?.search : undefined;
  const bound = search && boundText(search, count(random, 'random seed'), random, outcomes.length);
  const coverage = search && {
    lost: lostText(schedules.flatMap(crashedIn)),
    untried: untriedTexts(search, (machines) => `--concurrent ${machines}`),
  };
  return {
    ...judgement,
    run,
    seeds,
    cases,
    passed,
    failedSeeds,
    furtherSeeds: failedSeeds.length - failedWithLine.length,
    counts: [
      `${passed} passed, ${failedSeeds.length} failed`,
      ...(stale > 0 && !testedNothing ? [`${stale} stale`] : []),
      ...(testedNothing ? [`${seeds.length} not tested`] : []),
      ...(lacksEvidence && !testedNothing
        ? [`${untested} of ${properties.length} properties not tested`]
        : []),
      ...(isComplete ? [] : ['INCOMPLETE']),
    ].join(', '),
    bound,
    coverage,
    isComplete,
    notTried,
    facts: [
      ...(bound === undefined ? [] : [`${bound}.`]),
      ...[notTried ?? [], coverage?.untried ?? []].flat().map((text) => `Not tried: ${text}.`),
      ...faultLines(judgement, seeds),
    ],
    gaps,
    scope: inventory && gaps ? gapLines(gaps, inventory) : [],
    caveats: caveatsOf(judgement, run?.guesses),
  };
}

function notTriedText({ saved, cases, seeds }: NotTried): string {
  const list = seeds && seedsIn(seeds);
  const random = list ? `${list.length === 1 ? 'seed' : 'seeds'} ${seedsText(list)}` : 'further seeds';
  const parts = [
    ...(saved > 0 ? [count(saved, 'saved counterexample')] : []),
    ...(cases ? ['further chosen faults'] : []),
    ...(list?.length === 0 ? [] : [`the random faults of ${random}`]),
  ];
  return `${listOf(parts)}, because --bail stopped at the first failed run`;
}

/**
 * The runs whose verdict a replay would repeat. A case does not monitor a property that an earlier case has
 * broken, so its pass says nothing about that property.
 */
export function conclusiveRuns({ outcomes, properties }: CampaignSummary): readonly SeedOutcome[] {
  const broken = properties.filter(({ failed }) => failed > 0);
  const monitorsAll = (run: SeedOutcome): boolean =>
    broken.every(({ property }) => run.properties.some((each) => each.property === property));
  return outcomes.filter((run) => run.case === undefined || !run.passed || monitorsAll(run));
}

/** Orders saved counterexamples, then cases, then random runs, because a report shows the first failure. */
function inOrder({ outcomes, cases = [] }: CampaignRuns): readonly SeedOutcome[] {
  const lines = outcomes.map((each) => withFailedCase(each, cases)).sort(bySeed);
  const casesForSeeds = lines.filter((each) => each.case !== undefined);
  return [
    ...lines.filter(isSaved),
    ...casesForSeeds,
    ...cases.filter((each) => !casesForSeeds.some((line) => line.case === each.case)),
    ...lines.filter((each) => !isSaved(each) && each.case === undefined),
  ];
}

/** Compares by seed, except that saved counterexamples come first and keep their order. */
function bySeed(one: SeedOutcome, other: SeedOutcome): number {
  if (isSaved(one) || isSaved(other)) return Number(isSaved(other)) - Number(isSaved(one));
  return one.seed === other.seed ? 0 : compareSeeds(one.seed, other.seed);
}

/** Replaces the name of the slowest case with its seed, because the JSON has a seed there. */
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
    `Seeds run: ${seedsText(randomSeedsOf({ seeds }))}`,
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

/** The seeds that have had their random run. */
export function randomSeedsOf({ seeds }: Pick<CampaignSummary, 'seeds'>): readonly string[] {
  return seeds.flatMap((each) => (isSaved(each) ? [] : each.seed));
}

/** The number of events and the virtual time of all runs together. */
export function totalsOf({ outcomes }: CampaignSummary): { readonly events: number; readonly time: number } {
  return {
    events: outcomes.reduce((sum, { events }) => sum + events, 0),
    time: outcomes.reduce((sum, { time }) => sum + time, 0),
  };
}
