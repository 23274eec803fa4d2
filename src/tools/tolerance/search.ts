// The strategy of a search: every set, smallest first, except those that are known to break every property.
// Then the slow side of their races, and a closer look at those that come near a limit.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { isProperSubsequence } from '../../lab/base/subsets.ts';
import { listOf } from '../../lab/base/wording.ts';
import type { RunOutcome } from '../sweep/outcome.ts';
import { type Shard, wholeSweep } from '../sweep/shard.ts';
import type { Strategy } from '../sweep/sweep.ts';
import type { Baseline } from './baseline.ts';
import { closerRuns, looks } from './closer-look.ts';
import {
  type FurtherPlacement,
  failureIn,
  type PlannedRun,
  type PropertyPlan,
  runsOf,
  type SearchPlan,
  type SeedPlan,
  setsIn,
  verdictFor,
} from './plan.ts';
import type { PreparedSearch } from './prepare.ts';
import type { FailureSet } from './result.ts';
import type { Runner } from './runs.ts';
import { withSlowSide } from './slow-side.ts';
import { WorstLosses } from './worst-placement.ts';

export class EverySet<Search extends Pick<PreparedSearch, 'plan' | 'runner'> = PreparedSearch>
  implements Strategy<RunOutcome>
{
  readonly prepared: Search;
  readonly #shard: Shard;
  /** Two sets have the same run if a machine of one does not exist at its moment. */
  readonly #handedOut = new Map<string, FailureSet>();
  /** How many runs of the shard were skipped, and how many were added later. */
  skipped = 0;
  added = 0;
  readonly laterRuns = [false, ...looks.map(() => true)].map(
    (looksCloser) => (outcomes: readonly RunOutcome[]) => this.#furtherRuns(outcomes, looksCloser),
  );

  constructor(prepared: Search, shard = wholeSweep) {
    this.prepared = prepared;
    this.#shard = shard;
  }

  run(name: string): Promise<RunOutcome> {
    return this.prepared.runner.run(name);
  }

  runs(outcomes: readonly RunOutcome[]): Iterable<string> {
    const { plan } = this.prepared;
    const { number, of } = this.#shard;
    let position = 0;
    return this.#forEachSet(outcomes, (set, open) => {
      const own = runsOf(plan, set).filter(() => position++ % of === number - 1);
      if (open.length > 0) return own;
      this.skipped += own.length;
      return [];
    });
  }

  #furtherRuns(outcomes: readonly RunOutcome[], looksCloser: boolean): Iterable<string> {
    const { plan } = this.prepared;
    const byName = new Map(outcomes.map((outcome) => [outcome.run, outcome]));
    return this.#forEachSet(outcomes, (set, open) => {
      const planned = runsOf(plan, set);
      const runs = withSlowSide(planned, byName);
      const further = open.flatMap((property) =>
        looksCloser ? closerRuns(plan, property, runs, byName) : runs.slice(planned.length),
      );
      this.added += new Set(
        further.map(({ name }) => name).filter((name) => !this.#handedOut.has(name)),
      ).size;
      return further;
    });
  }

  /**
   * Which supersets are skipped depends on the outcomes that have arrived. The answer does not, because it ignores
   * the supersets that were run all the same.
   * @param runsFor is given the properties that no subset has broken
   */
  *#forEachSet(
    outcomes: readonly RunOutcome[],
    runsFor: (set: FailureSet, open: readonly PropertyPlan[]) => readonly PlannedRun[],
  ): Generator<string> {
    const { plan } = this.prepared;
    const failing = new Map(
      plan.properties.map((each) => [each, new Set<FailureSet>(each.baseline ? [[]] : [])]),
    );
    let read = 0;
    for (const set of setsIn(plan)) {
      for (const outcome of outcomes.slice(read)) {
        const tried = this.#handedOut.get(outcome.run);
        for (const property of plan.properties)
          if (tried !== undefined && verdictFor(outcome, property.text).verdict === 'violated')
            failing.get(property)?.add(tried);
      }
      read = outcomes.length;
      const open = plan.properties.filter(
        (each) => ![...(failing.get(each) ?? [])].some((other) => isProperSubsequence(other, set)),
      );
      for (const { name } of runsFor(set, open)) {
        if (this.#handedOut.has(name)) continue;
        this.#handedOut.set(name, set);
        yield name;
      }
    }
  }
}

/** A placement that one deployment in five has is then missed about once in 20,000 searches. */
const maxFurtherSeeds = 40;

/** Adds further seeds, each with the sets that take more tasks of a service than any of their kind before. */
export async function withWorstPlacements(
  plan: SearchPlan,
  runner: Runner,
  seedPlanOf: (seed: string, baseline: Baseline) => SeedPlan,
): Promise<SearchPlan> {
  const worst = new WorstLosses(plan);
  for (const each of plan.seeds) worst.add(each, (await runner.baseline(each.seed)).settled);
  const furtherPlacements: FurtherPlacement[] = [];
  const failing: string[] = [];
  for (const seed of plan.closerSeeds?.slice(0, maxFurtherSeeds) ?? []) {
    if (worst.isReached) break;
    const baseline = await passingBaseline(plan, runner, seed);
    if (baseline === undefined) {
      failing.push(seed);
      continue;
    }
    const seedPlan = seedPlanOf(seed, baseline);
    const sets = worst.add(seedPlan, baseline.settled);
    if (sets.length > 0) furtherPlacements.push({ ...seedPlan, sets });
  }
  const note = `Further seeds that fail even without a fault, and are not part of this answer: ${listOf(failing)} (--seeds).`;
  return { ...plan, furtherPlacements, notes: failing.length === 0 ? plan.notes : [...plan.notes, note] };
}

/** Undefined if the seed fails by itself, for which no set must be blamed. */
async function passingBaseline(
  { properties }: SearchPlan,
  runner: Runner,
  seed: string,
): Promise<Baseline | undefined> {
  try {
    const run = await runner.baseline(seed);
    return properties.some(({ text, baseline }) => !baseline && failureIn(run.outcome, text))
      ? undefined
      : run;
  } catch (error) {
    if (error instanceof ScenarioFailure) return undefined;
    throw error;
  }
}
