// The result of a campaign: the judgement of its seeds, and what its faults have left out. Every report of a
// campaign prints this.

import { count } from '../../lab/base/wording.ts';
import { parseSchedule } from '../../lab/session/faults/schedule.ts';
import { coveragePoints, coveragePointText } from '../self-test/coverage.ts';
import { type Caveat, caveatsOf } from '../sweep/caveats.ts';
import { injectedText } from '../sweep/evidence-text.ts';
import type { Gap } from '../sweep/gaps.ts';
import { type Judgement, judge } from '../sweep/judge.ts';
import { compareSeeds, seedsText } from '../sweep/shard.ts';
import { type Gaps, gapLines, gapsOf } from './gaps.ts';
import { isSaved, type SeedOutcome } from './outcome.ts';
import type { RunRecord } from './record.ts';

export interface CampaignRuns {
  readonly outcomes: readonly SeedOutcome[];
  /** Why seeds are missing. */
  readonly problems: readonly Gap[];
  /** Its summary line; for a merge, what those of the shards have in common. Absent in files of release 0.2.0. */
  readonly run: RunRecord | Pick<RunRecord, 'file' | 'test' | 'guesses' | 'addresses'> | undefined;
}

export interface CampaignSummary extends Judgement<SeedOutcome>, Pick<CampaignRuns, 'run'> {
  /** How many seeds passed. None has if no fault tested anything. */
  readonly passed: number;
  /** Such as `98 passed, 2 failed`. */
  readonly counts: string;
  /** The seeds, the faults and the coverage, a line for each. */
  readonly facts: readonly string[];
  /** Undefined if it is not known what the faults have left out, as for generated swarms. */
  readonly gaps: Gaps | undefined;
  /** The faults that lie outside it, a line for each kind. */
  readonly scope: readonly string[];
  readonly caveats: readonly Caveat[];
}

export function summaryOf({ outcomes: given, problems, run }: CampaignRuns): CampaignSummary {
  const seeds = given.filter((each) => !isSaved(each));
  const judgement = judge(
    {
      runs: [
        ...given.filter(isSaved).map((each) => each.run),
        ...seeds.map(({ seed }) => seed).sort(compareSeeds),
      ],
      // Generated swarms also test commands, but a file of the user's proves nothing without a fault.
      isUnderFaults: run?.file !== undefined,
      isPart: run !== undefined && 'shard' in run && run.shard.of > 1,
      problems,
    },
    given,
  );
  const { outcomes, failed, properties } = judgement;
  const inventory = run?.test?.inventory;
  const schedules = outcomes.map(({ schedule = 'none' }) => parseSchedule('schedule', schedule));
  const gaps = inventory && gapsOf(inventory, schedules, properties);
  const lacksEvidence = problems.length === 0 && judgement.problems.length > 0 && failed.length === 0;
  const isVoid = lacksEvidence && !properties.some(({ verdict }) => verdict === 'held');
  const untested = properties.filter(({ verdict }) => verdict === 'not tested').length;
  const stale = outcomes.filter(({ isStale }) => isStale).length;
  const passed = isVoid ? 0 : outcomes.length - failed.length - stale;
  return {
    ...judgement,
    run,
    passed,
    counts: [
      `${passed} passed, ${failed.length} failed`,
      ...(stale > 0 && !isVoid ? [`${stale} stale`] : []),
      ...(isVoid ? [`${outcomes.length} not tested`] : []),
      ...(lacksEvidence && !isVoid ? [`${untested} of ${properties.length} properties not tested`] : []),
      ...(problems.length > 0 ? ['INCOMPLETE'] : []),
    ].join(', '),
    facts: [...faultLines(judgement), ...(run?.file === undefined ? coverageLines(outcomes) : [])],
    gaps,
    scope: inventory && gaps ? gapLines(gaps, inventory) : [],
    caveats: caveatsOf(judgement, run?.guesses),
  };
}

function faultLines({ outcomes, faults }: Judgement<SeedOutcome>): readonly string[] {
  const unrecorded = outcomes.filter((outcome) => outcome.faults === undefined).length;
  const faultless = outcomes.filter((outcome) => outcome.faults?.total === 0).length;
  const injected = [
    ...(unrecorded < outcomes.length ? [injectedText({ outcomes, faults })] : []),
    ...(faults.total > 0 && faultless > 0 ? [`none in ${count(faultless, 'seed')}`] : []),
    ...(unrecorded > 0 ? [`not recorded for ${count(unrecorded, 'seed')}`] : []),
  ];
  return [
    `Seeds run: ${seedsText(outcomes.filter((each) => !isSaved(each)).map(({ seed }) => seed))}`,
    ...savedLines(outcomes.filter(isSaved)),
    `Faults injected: ${injected.join('; ')}`,
  ];
}

function savedLines(outcomes: readonly SeedOutcome[]): readonly string[] {
  if (outcomes.length === 0) return [];
  const stale = outcomes.filter(({ isStale }) => isStale).length;
  const failed = outcomes.filter(({ passed }) => !passed).length;
  const counts = `${outcomes.length - failed - stale} passed, ${failed} failed`;
  return [`Saved counterexamples, run first: ${counts}${stale > 0 ? `, ${stale} stale` : ''}`];
}

function coverageLines(outcomes: readonly SeedOutcome[]): readonly string[] {
  const reached = new Set(outcomes.flatMap((outcome) => outcome.marks));
  const missed = coveragePoints.filter((point) => !reached.has(point)).map(coveragePointText);
  return [
    ...(missed.length > 0 ? [`Coverage points that no seed reached: ${missed.join('; ')}`] : []),
    ...(outcomes.some(({ exemptions }) => exemptions !== undefined)
      ? [exemptionCountsText(outcomes.flatMap(({ exemptions = [] }) => exemptions))]
      : []),
  ];
}

/** @param applied the names of the exemptions that each seed needed */
export function exemptionCountsText(applied: readonly string[]): string {
  const counts = [...new Set(applied)]
    .sort((a, b) => (a < b ? -1 : 1))
    .map((name) => `${name} ${applied.filter((other) => other === name).length}`);
  return `Seeds that needed an exemption: ${counts.join('; ') || 'none'}`;
}
