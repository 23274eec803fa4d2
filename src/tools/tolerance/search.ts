// The strategy of a search: every set, smallest first, except those that are known to break every property.
// Then a closer look at those that come near a limit.

import { isProperSubsequence } from '../../lab/base/subsets.ts';
import type { RunOutcome } from '../sweep/outcome.ts';
import { type Shard, wholeSweep } from '../sweep/shard.ts';
import type { Strategy } from '../sweep/sweep.ts';
import { closerRuns, looks } from './closer-look.ts';
import { type PlannedRun, type PropertyPlan, runsOf, setsIn, verdictFor } from './plan.ts';
import type { PreparedSearch } from './prepare.ts';
import type { FailureSet } from './result.ts';

export class EverySet implements Strategy<RunOutcome> {
  readonly prepared: PreparedSearch;
  readonly #shard: Shard;
  /** Two sets have the same run if a machine of one does not exist at its moment. */
  readonly #handedOut = new Map<string, FailureSet>();
  /** How many runs of the shard were skipped, and how many a closer look has added. */
  skipped = 0;
  added = 0;
  readonly laterRuns = looks.map(() => (outcomes: readonly RunOutcome[]) => this.#closerRuns(outcomes));

  constructor(prepared: PreparedSearch, shard = wholeSweep) {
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

  #closerRuns(outcomes: readonly RunOutcome[]): Iterable<string> {
    const { plan } = this.prepared;
    const byName = new Map(outcomes.map((outcome) => [outcome.run, outcome]));
    return this.#forEachSet(outcomes, (set, open) => {
      const runs = runsOf(plan, set);
      const closer = open.flatMap((property) => closerRuns(plan, property, runs, byName));
      this.added += new Set(closer.map(({ name }) => name).filter((name) => !this.#handedOut.has(name))).size;
      return closer;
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
