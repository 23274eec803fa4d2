// The strategy of a search: every set, smallest first, except those that are known to break every property.

import { isProperSubset } from '../base/subsets.ts';
import type { Outcome } from '../sweep/outcome.ts';
import { type Shard, wholeSweep } from '../sweep/shard.ts';
import type { Strategy } from '../sweep/sweep.ts';
import { runsOf, setsIn, verdictFor } from './plan.ts';
import type { PreparedSearch } from './prepare.ts';
import type { FailureSet } from './result.ts';

export class EverySet implements Strategy<Outcome> {
  readonly prepared: PreparedSearch;
  readonly #shard: Shard;
  /** How many runs of the shard were skipped. */
  skipped = 0;

  constructor(prepared: PreparedSearch, shard = wholeSweep) {
    this.prepared = prepared;
    this.#shard = shard;
  }

  run(name: string): Promise<Outcome> {
    return this.prepared.runner.run(name);
  }

  /**
   * Which supersets are skipped depends on the outcomes that have arrived. The answer does not, because it ignores
   * the supersets that were run all the same.
   */
  *runs(outcomes: readonly Outcome[]): Generator<string> {
    const { plan } = this.prepared;
    const { number, of } = this.#shard;
    const setsByRun = new Map<string, FailureSet>();
    const properties = plan.properties.map(({ text, baseline }) => ({
      text,
      failing: new Set<FailureSet>(baseline === undefined ? [] : [[]]),
    }));
    let [position, read] = [0, 0];
    for (const set of setsIn(plan)) {
      for (const outcome of outcomes.slice(read)) {
        const tried = setsByRun.get(outcome.run);
        for (const { text, failing } of properties)
          if (tried !== undefined && verdictFor(outcome, text).verdict === 'violated') failing.add(tried);
      }
      read = outcomes.length;
      const own = runsOf(plan, set).filter(() => position++ % of === number - 1);
      if (properties.every(({ failing }) => [...failing].some((other) => isProperSubset(other, set)))) {
        this.skipped += own.length;
        continue;
      }
      for (const { name } of own) {
        setsByRun.set(name, set);
        yield name;
      }
    }
  }
}
