// Decides the order of the runs of a tolerance search, which finds out how many machines can fail before a
// property breaks. There are three phases:
//
// 1. Every set of machines fails, smallest first. A set ignores the properties that one of its subsets
//    breaks, and is skipped if none is left. For example, if the loss of worker1 breaks the only property, no
//    pair with worker1 is run.
// 2. A run in which a node could have waited 30 s to join an overlay network is repeated with that delay
//    forced. The repeat is called the run's slow side (search/cases/slow-side.ts).
// 3. A near miss, a run whose recovery came close to the time limit, is repeated with the plan's
//    `closerSeeds`, in the passes that `closerLooks` returns (search/near-misses.ts).

import { isProperSubsequence } from '../../lab/base/subsets.ts';
import { assert } from '../../simulation/sim/assert.ts';
import { type Case, caseOf } from '../search/case.ts';
import { countRuns, type FailureSet, runsOf, setsIn } from '../search/cases/named-sets.ts';
import { withSlowSide } from '../search/cases/slow-side.ts';
import { type Candidate, closerLooks, maxNearMissRuns } from '../search/near-misses.ts';
import type { RunOutcome } from '../sweep/outcome.ts';
import type { RunIdentity } from '../sweep/run-name.ts';
import { type Shard, wholeSweep } from '../sweep/shard.ts';
import type { Strategy } from '../sweep/sweep.ts';
import { verdictFor } from './plan.ts';
import type { PreparedSearch } from './prepare.ts';

type Outcomes = readonly RunOutcome[];

/** A case (one run), with the set of machines or label values that fails in it. */
type SetCase = Case & { readonly set: FailureSet };

export class EverySet implements Strategy<RunOutcome> {
  readonly #prepared: Pick<PreparedSearch, 'plan' | 'runner'>;
  /** If the search is split into N shards, this one takes every Nth run of phase 1. */
  readonly #shard: Shard;
  /** The cases so far, by run name. Two sets share a run if a machine of one is yet to join the swarm. */
  readonly #handedOut = new Map<string, SetCase>();
  /** How many runs are planned for the sets in this shard. */
  readonly planned: number;
  /** The most runs for near misses. */
  readonly budget: number;
  /** The most runs in total, with a slow repeat of each planned run. The number only falls. */
  size: number;
  /** Phases 2 and 3. Each function is called once all earlier runs have their outcomes. */
  readonly laterRuns: readonly ((outcomes: Outcomes) => Iterable<string>)[];

  constructor(prepared: Pick<PreparedSearch, 'plan' | 'runner'>, shard = wholeSweep) {
    const { plan } = prepared;
    const { closerSeeds = [] } = plan;
    this.#prepared = prepared;
    this.#shard = shard;
    this.planned = Math.ceil(countRuns(plan) / shard.of);
    const hasLimits = closerSeeds.length > 0 && plan.properties.some(({ within }) => within > 0);
    this.budget = hasLimits ? Math.ceil(maxNearMissRuns / shard.of) : 0;
    this.size = 2 * this.planned + this.budget;
    this.laterRuns = [
      (outcomes) => this.#slowJoinRepeats(outcomes),
      ...closerLooks<SetCase>(closerSeeds, this.budget).map(
        (choose) => (outcomes: Outcomes) =>
          this.#handOut(choose(this.#nearMissCandidates(outcomes), outcomes)),
      ),
    ];
  }

  caseOf(name: string): Case | undefined {
    return this.#handedOut.get(name);
  }

  run(name: string): Promise<RunOutcome> {
    const chosen = this.caseOf(name);
    assert(chosen !== undefined, 'a run is handed out before it is made');
    return this.#prepared.runner.run(chosen);
  }

  *runs(outcomes: Outcomes): Generator<string> {
    const { plan } = this.#prepared;
    const { number, of } = this.#shard;
    let position = 0;
    for (const state of this.#setStates(outcomes)) {
      const shardRuns = runsOf(plan, state.set).filter(() => position++ % of === number - 1);
      if (state.needsRuns) yield* this.#handOut(shardRuns.map((run) => setCase(run, state)));
      else this.size -= 2 * shardRuns.length;
    }
  }

  #slowJoinRepeats(outcomes: Outcomes): Iterable<string> {
    const byName = new Map(outcomes.map((outcome) => [outcome.run, outcome]));
    const cases = [...this.#setStates(outcomes)].flatMap((each) => {
      const planned = each.needsRuns ? runsOf(this.#prepared.plan, each.set) : [];
      return withSlowSide(planned, byName)
        .slice(planned.length)
        .map((run) => setCase(run, each));
    });
    this.size = Math.min(this.size, this.#handedOut.size + cases.length + this.budget);
    return this.#handOut(cases);
  }

  #nearMissCandidates(outcomes: Outcomes): readonly Candidate<SetCase>[] {
    const { plan } = this.#prepared;
    const byName = new Map(outcomes.map((outcome) => [outcome.run, outcome]));
    return [...this.#setStates(outcomes)].flatMap((each) =>
      withSlowSide(runsOf(plan, each.set), byName).map(({ name, faults }) => ({
        name,
        withSeed: (seed: string) => setCase({ seed, faults }, each),
        isOpen: (property: string) => !each.ignored.includes(property) && !each.violated.includes(property),
      })),
    );
  }

  *#handOut(cases: readonly SetCase[]): Generator<string> {
    for (const each of cases) {
      if (this.#handedOut.has(each.name)) continue;
      this.#handedOut.set(each.name, each);
      yield each.name;
    }
  }

  /**
   * Yields each set with the properties that are known to be broken. That depends on which outcomes have
   * arrived so far. The final answer does not, because it ignores any superset of a failing set that was run.
   */
  *#setStates(outcomes: Outcomes): Generator<SetState> {
    const { plan } = this.#prepared;
    // For each property, the sets that break it. The empty set does if it fails without faults (`baseline`).
    const failing = new Map(
      plan.properties.map(({ text, baseline }) => [text, new Set<FailureSet>(baseline ? [[]] : [])]),
    );
    let outcomesRead = 0;
    for (const set of setsIn(plan)) {
      for (const outcome of outcomes.slice(outcomesRead)) {
        const tried = this.#handedOut.get(outcome.run)?.set;
        for (const [text, sets] of failing)
          if (tried !== undefined && verdictFor(outcome, text).verdict === 'violated') sets.add(tried);
      }
      outcomesRead = outcomes.length;
      const brokenBy = (test: (other: FailureSet) => boolean): readonly string[] =>
        [...failing].flatMap(([text, sets]) => ([...sets].some(test) ? text : []));
      const ignored = brokenBy((other) => isProperSubsequence(other, set));
      const violated = brokenBy((other) => other.join() === set.join());
      yield { set, ignored, violated, needsRuns: ignored.length < failing.size };
    }
  }
}

interface SetState {
  readonly set: FailureSet;
  /** The properties that a subset breaks. */
  readonly ignored: readonly string[];
  /** The properties that this set breaks. */
  readonly violated: readonly string[];
  /** Whether a property is left that no subset breaks. */
  readonly needsRuns: boolean;
}

function setCase({ seed, faults }: RunIdentity, { set, ignored }: SetState): SetCase {
  return { ...caseOf(seed, faults), set, ignored };
}
