// Decides the order of the runs of a tolerance search, which finds out how many machines can fail before a
// property breaks. There are three phases:
//
// 1. Every set of machines fails, smallest first. A set ignores the properties that one of its subsets
//    breaks, and is skipped if none is left. For example, if the loss of worker1 breaks the only property, no
//    pair with worker1 is run. Equivalent sets are all run, because the report names each.
// 2. A run that met a race is repeated with its harmful side (race-repeats.ts).
// 3. A near miss, a run whose recovery came close to the time limit, is repeated with the plan's
//    `closerSeeds`, in the passes that `nearMissPasses` returns (search/near-misses.ts). Each block of sets
//    (blocks.ts) has a budget for them.

import { groupsOf } from '../../lab/base/groups.ts';
import { isProperSubsequence } from '../../lab/base/subsets.ts';
import { assert } from '../../simulation/sim/assert.ts';
import { EarlyLines } from '../report/early-lines.ts';
import { type Case, caseOf } from '../search/case.ts';
import { type FailureSet, runsOf } from '../search/cases/named-sets.ts';
import { type Candidate, hasNearMiss, maxNearMissRuns, nearMissPasses } from '../search/near-misses.ts';
import type { RunOutcome } from '../sweep/outcome.ts';
import type { RunIdentity } from '../sweep/run-name.ts';
import { wholeSweep } from '../sweep/shard.ts';
import type { Bails, Strategy } from '../sweep/sweep.ts';
import { type Block, blocksOf, shareOf } from './blocks.ts';
import { verdictFor } from './plan.ts';
import type { PreparedSearch } from './prepare.ts';
import { withRaceRepeats } from './race-repeats.ts';

type Outcomes = readonly RunOutcome[];

/** A case (one run), with the set of machines or label values that fails in it. */
type SetCase = Case & { readonly set: FailureSet };

export class EverySet implements Strategy<RunOutcome> {
  readonly #prepared: Pick<PreparedSearch, 'plan' | 'runner'>;
  readonly #blocks: readonly Block[];
  /** For each run of phase 1, whether it belongs to this shard. */
  readonly #isOwn: readonly boolean[];
  readonly #early = new EarlyLines();
  /** The cases so far, by run name. Two sets share a run if a machine of one is yet to join the swarm. */
  readonly #handedOut = new Map<string, SetCase>();
  /** How many runs are planned for the sets in this shard. */
  readonly planned: number;
  /** The most runs for near misses. */
  readonly budget: number;
  /** The most runs in total, if each planned run meets one race. */
  size: number;
  /** Phases 2 and 3. Each function is called once all earlier runs have their outcomes. */
  readonly laterRuns: readonly ((outcomes: Outcomes) => Iterable<string>)[];

  constructor(prepared: Pick<PreparedSearch, 'plan' | 'runner'>, shard = wholeSweep) {
    const { plan } = prepared;
    const { closerSeeds: nearMissSeeds = [] } = plan;
    this.#prepared = prepared;
    this.#blocks = blocksOf(plan);
    const byBlock = shareOf(this.#blocks, shard);
    const shares = byBlock.filter((share) => share.includes(true));
    this.#isOwn = byBlock.flat();
    this.planned = this.#isOwn.filter(Boolean).length;
    const hasLimits = nearMissSeeds.length > 0 && plan.properties.some(({ within }) => within > 0);
    const ofOtherShards = shares.flat().length - this.planned;
    this.budget = hasLimits ? shares.length * maxNearMissRuns + 2 * ofOtherShards : 0;
    this.size = 2 * this.planned + this.budget;
    const races = (outcomes: Outcomes): Iterable<string> => this.#raceRepeats(outcomes);
    const passesByBlock = this.#blocks.map(() => nearMissPasses<SetCase>(nearMissSeeds, maxNearMissRuns));
    const repeats = (passesByBlock[0] ?? []).map(
      (_, passIndex) => (outcomes: Outcomes) =>
        this.#handOut(
          this.#nearMissCandidates(outcomes).flatMap(
            (each, block) => passesByBlock[block]?.[passIndex]?.(each, outcomes) ?? [],
          ),
        ),
    );
    this.laterRuns = hasLimits
      ? [races, (outcomes) => this.#restOfBlocks(outcomes), races, ...repeats]
      : [races];
  }

  caseOf(name: string): Case | undefined {
    return this.#handedOut.get(name);
  }

  /** The line that announces the run's violation, unless an earlier run has had the same violation. */
  earlyLine(outcome: RunOutcome): string | undefined {
    const chosen = this.caseOf(outcome.run);
    return chosen && this.#early.of(outcome, chosen.seed, outcome.schedule ?? chosen.schedule);
  }

  run(name: string): Promise<RunOutcome> {
    const chosen = this.caseOf(name);
    assert(chosen !== undefined, 'a run is handed out before it is made');
    return this.#prepared.runner.run(chosen);
  }

  /**
   * Bails at the first violation, which may be one without any fault.
   * @param required larger sets do not stop the search, because it must still show that the others are tolerated
   */
  bailsUpTo(required = Number.POSITIVE_INFINITY): Bails {
    const { properties } = this.#prepared.plan;
    return (outcomes) => {
      const last = outcomes.at(-1);
      if (last === undefined) return properties.some(({ baseline }) => baseline?.verdict === 'violated');
      const isViolated = properties.some(
        ({ text, baseline }) => !baseline && verdictFor(last, text).verdict === 'violated',
      );
      return isViolated && (this.#handedOut.get(last.run)?.set.length ?? 0) <= required;
    };
  }

  *runs(outcomes: Outcomes): Generator<string> {
    const { plan } = this.#prepared;
    let position = 0;
    for (const state of this.#setStates(outcomes)) {
      const shardRuns = runsOf(plan, state.set).filter(() => this.#isOwn[position++]);
      if (state.needsRuns) yield* this.#handOut(shardRuns.map((run) => setCase(run, state)));
      else this.size -= 2 * shardRuns.length;
    }
  }

  #raceRepeats(outcomes: Outcomes): Iterable<string> {
    const byName = new Map(outcomes.map((outcome) => [outcome.run, outcome]));
    const cases = [...this.#setStates(outcomes)].flatMap((each) => {
      const planned = each.needsRuns ? runsOf(this.#prepared.plan, each.set) : [];
      return withRaceRepeats(planned, byName)
        .slice(planned.length)
        .map((run) => setCase(run, each));
    });
    this.size =
      this.#handedOut.size + cases.filter(({ name }) => !this.#handedOut.has(name)).length + this.budget;
    return this.#handOut(cases);
  }

  /** The runs of other shards in each block that has a near miss. */
  *#restOfBlocks(outcomes: Outcomes): Generator<string> {
    const isNear = this.#nearMissCandidates(outcomes).map((candidates) => hasNearMiss(candidates, outcomes));
    for (const state of this.#setStates(outcomes))
      if (state.needsRuns && isNear[state.block])
        yield* this.#handOut(runsOf(this.#prepared.plan, state.set).map((run) => setCase(run, state)));
  }

  /** A list for each block. */
  #nearMissCandidates(outcomes: Outcomes): readonly (readonly Candidate<SetCase>[])[] {
    const { plan } = this.#prepared;
    const byName = new Map(outcomes.map((outcome) => [outcome.run, outcome]));
    return groupsOf([...this.#setStates(outcomes)], ({ block }) => block).map((states) =>
      states.flatMap((each) =>
        withRaceRepeats(runsOf(plan, each.set), byName).map(({ name, faults }) => ({
          name,
          withSeed: (seed: string) => setCase({ seed, faults }, each),
          isOpen: (property: string) => !each.ignored.includes(property) && !each.violated.includes(property),
        })),
      ),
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
    const all = this.#blocks.flatMap(({ sets }, block) => sets.map((set) => ({ set, block })));
    for (const { set, block } of all) {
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
      yield { set, block, ignored, violated, needsRuns: ignored.length < failing.size };
    }
  }
}

interface SetState {
  readonly set: FailureSet;
  /** The index of its block. */
  readonly block: number;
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
