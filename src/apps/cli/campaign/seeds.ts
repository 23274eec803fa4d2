// Makes the runs of a campaign or self-test, or of one shard (the part that `--shard` selects). In order, these are the
// saved counterexamples, the cases (runs whose faults the search chooses), and one run with random faults for each
// seed. With `--json`, it prints a line as each seed ends.

import { count } from '../../../lab/base/wording.ts';
import { failsInSwarm } from '../../../tools/campaign/first-failures.ts';
import { outcomeLine } from '../../../tools/campaign/json-lines.ts';
import { isSaved, replaySeed, type SeedOutcome, withFailedCase } from '../../../tools/campaign/outcome.ts';
import { Tally } from '../../../tools/campaign/progress.ts';
import type { NotTried, RunRecord } from '../../../tools/campaign/record.ts';
import type { PreparedCampaign } from '../../../tools/campaign/setup.ts';
import { type CampaignOptions, seedResults } from '../../../tools/campaign/spec.ts';
import { campaignStrategy, type SeedRunner } from '../../../tools/campaign/strategy.ts';
import { summaryOf } from '../../../tools/campaign/summary.ts';
import { unlessAbandoned } from '../../../tools/io/abandon.ts';
import { printError, printReplayable } from '../../../tools/io/output.ts';
import type { Job } from '../../../tools/jobs/job.ts';
import { EarlyLines } from '../../../tools/report/early-lines.ts';
import type { TestDefinition } from '../../../tools/run/check-test.ts';
import { nearMissSeedsBeside } from '../../../tools/search/near-misses.ts';
import { emptyPlan, planCases, planFirstCases, type Windows } from '../../../tools/search/plan.ts';
import { CaseSearch } from '../../../tools/search/search.ts';
import { runName } from '../../../tools/sweep/run-name.ts';
import { type Shard, seedSetOf, seedsOfShard, shardName, wholeSweep } from '../../../tools/sweep/shard.ts';
import { deferSignals, mayContinue } from '../ending.ts';
import { runSweep } from '../run-sweep.ts';
import type { CampaignFlags } from './flags.ts';
import type { SeedsResult } from './report.ts';

interface SeedSource extends Pick<PreparedCampaign, 'files' | 'record'> {
  /** What other processes need to make the same runs as `runner`. */
  readonly spec: CampaignOptions & Job['spec'];
  readonly runner: SeedRunner;
  /** The workload for which the search chooses cases. Without it, only the seeds run. */
  readonly subject?: TestDefinition;
  readonly windows?: Windows;
  /** How many coverage points the runs can reach, for the progress line. */
  readonly coveragePoints?: number;
  /** Called with each failed run, before it is announced. */
  readonly onFailure?: ((outcome: SeedOutcome) => void) | undefined;
  /** Called with the first violation that is not just the loss of the script's own machine. Later runs wait for it. */
  readonly onFirstFailure?: ((outcome: SeedOutcome) => Promise<void>) | undefined;
}

/** The longest timeout that Node.js accepts, in milliseconds: 24 days. */
const maxTimeout = 2 ** 31 - 1;

export async function runSeeds(
  { spec, files, record, runner, subject, windows, coveragePoints, onFailure, onFirstFailure }: SeedSource,
  flags: CampaignFlags,
): Promise<SeedsResult> {
  const { shard = wholeSweep, for: time, json, bail } = flags;
  const saved = shard.number === 1 ? (spec.saved ?? []).map(runName) : [];
  const requested = [...new Set(flags.seeds)];
  const seeds = seedsOfShard(requested, shard);
  // A shard without seeds gets no cases either, because a merge would not notice if that shard were missing.
  const caseShards = time === undefined ? Math.min(shard.of, requested.length) : shard.of;
  // Planning all cases runs up to 100 seeds. With `--bail`, start with the first cases, since one may end the campaign.
  const plan = bail ? planFirstCases : planCases;
  deferSignals();
  const planning = { randomSeeds: seeds, windows, goesOn: mayContinue };
  const hasCases = subject !== undefined && shard.number <= caseShards;
  const casePlan =
    (hasCases && (await unlessAbandoned(plan(subject, requested, spec.faults, planning)))) || emptyPlan;
  const search = new CaseSearch(casePlan, { ...shard, of: caseShards }, nearMissSeedsBeside(requested));
  const timeUp = new AbortController();
  const randomSeeds = (): Iterable<string> => {
    if (time === undefined) return seeds;
    setTimeout(() => timeUp.abort(), Math.min(time, maxTimeout)).unref();
    return endlessSeeds(shard);
  };
  const size = (): number => saved.length + search.size + seeds.length;
  if (search.size > 0 && flags.verbose === true && !search.isPartial)
    printError(
      `${record.file}: ${announcement(search, saved.length, time === undefined ? seeds.length : undefined)}`,
    );
  const tally = new Tally(coveragePoints);
  const early = new EarlyLines();
  const caseOutcomes: SeedOutcome[] = [];
  const addLine = (line: SeedOutcome): void => {
    if (json === true) printReplayable(outcomeLine({ ...line, campaign: record.campaign }));
    tally.add(line);
  };
  let hasPaused = false;
  const pauseAt = (outcome: SeedOutcome) => {
    if (hasPaused || onFirstFailure === undefined || !failsInSwarm(outcome)) return undefined;
    hasPaused = true;
    return () => onFirstFailure(outcome);
  };
  const casesOf = (runs: readonly string[]) => runs.flatMap((each) => search.caseOf(each) ?? []);
  const {
    outcomes: all,
    wall,
    ...sweep
  } = await runSweep(campaignStrategy(runner, search, randomSeeds, saved), {
    ...flags,
    jobs: {
      ...seedResults,
      remedy: (runs) => (casesOf(runs).length > 0 ? 'run the campaign again' : seedResults.remedy(runs)),
      jobOf: (runs) => ({
        spec,
        files: files.data,
        runs,
        cases: casesOf(runs),
        windows: runs.map((seed) => ({ seed, window: search.windowOf(seed) })),
      }),
    },
    timeUp: timeUp.signal,
    size: time === undefined ? size : { time },
    noun: subject === undefined ? 'seed' : 'run',
    onOutcome: (outcome, done, elapsed) => {
      if (!outcome.passed) onFailure?.(outcome);
      const message = early.of(outcome, replaySeed(outcome), outcome.schedule);
      const pause = pauseAt(outcome);
      if (outcome.case !== undefined) {
        caseOutcomes.push(outcome);
        return {
          message,
          pause,
          progress:
            json !== true && `${done} of at most ${saved.length + search.size} runs before the random seeds`,
        };
      }
      // The cases have run first. If one with this seed has failed, it replaces a random run that passed.
      addLine(withFailedCase(outcome, search.counted(caseOutcomes)));
      return { message, pause, progress: json !== true && tally.text(elapsed) };
    },
  });
  const outcomes = all.filter((each) => each.case === undefined);
  const notTried = sweep.hasBailed
    ? runsAfter(all, saved.length, time === undefined ? seeds : undefined)
    : undefined;
  // If `--bail` stopped at a case, report that case as the outcome of its seed, whose random run never started.
  for (const last of sweep.hasBailed ? all.slice(-1) : [])
    if (last.case !== undefined && seeds.includes(last.seed)) {
      const line = { ...last, run: last.seed };
      outcomes.push(line);
      addLine(line);
    }
  const problems = [...sweep.problems];
  const name = shardName(shard);
  if (time === undefined && saved.length + seeds.length === 0)
    problems.push(`${name} has no seeds, so nothing was tested: use at most ${requested.length} shards`);
  const run: RunRecord = {
    ...record,
    ...(search.bound && !notTried?.cases && { search: search.bound }),
    ...(saved.length > 0 && { saved }),
    ...(time === undefined && { requested: seedSetOf(requested) }),
    shard,
    finished: problems.length === 0 && outcomes.length > 0 && notTried === undefined,
    ...(notTried && { hasBailed: true, notTried }),
  };
  const summary = summaryOf({
    outcomes,
    cases: search.counted(caseOutcomes),
    run,
    problems: problems.map((message) => ({ subject: name, message })),
  });
  return { summary, wall };
}

/**
 * Lists the runs that were left out because `--bail` stopped after `outcomes`. Undefined if none was left out.
 * @param saved the number of saved counterexamples
 * @param seeds undefined with `--for`
 */
function runsAfter(
  outcomes: readonly SeedOutcome[],
  saved: number,
  seeds: readonly string[] | undefined,
): NotTried | undefined {
  const random = outcomes.filter((each) => each.case === undefined && !isSaved(each)).length;
  const left = seeds?.slice(random);
  if (random > 0 && left?.length === 0) return undefined;
  return {
    saved: saved - outcomes.filter(isSaved).length,
    cases: random === 0,
    ...(left && { seeds: seedSetOf(left) }),
  };
}

/**
 * Says how many runs the campaign will make.
 * @param seeds undefined with `--for`, which has no fixed number
 */
function announcement({ size, budget }: CaseSearch, saved: number, seeds: number | undefined): string {
  const parts = [
    ...(saved > 0 ? [count(saved, 'saved counterexample')] : []),
    `${size - budget} with chosen faults`,
    ...(budget > 0 ? [`${budget} for near misses`] : []),
    ...(seeds === undefined ? [] : [count(seeds, 'random seed')]),
  ];
  const text = `up to ${count(saved + size + (seeds ?? 0), 'run')} (${parts.join('; ')})`;
  return seeds === undefined ? `${text}, then random seeds` : text;
}

function* endlessSeeds({ number, of }: Shard): Generator<string> {
  for (let seed = number; ; seed += of) yield String(seed);
}
