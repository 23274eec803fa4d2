// Drives the fault search of a campaign or a property test. It hands out the planned cases (plan.ts) stage by
// stage, and then repeats near misses with more seeds (near-misses.ts). It stops early once every property is
// broken. If the search is split into shards, each shard takes every Nth case. Near misses compete for one
// budget, so a shard that has one also runs the other shards' cases. It then repeats the same near misses as a
// search without shards, and gets the same verdict.

import { isFailure, type RunOutcome } from '../sweep/outcome.ts';
import { type Shard, wholeSweep } from '../sweep/shard.ts';
import type { Phase } from '../sweep/sweep.ts';
import { type Case, caseOfSteps, timedCase } from './case.ts';
import { type Candidate, hasNearMiss, maxNearMissRuns, nearMissPasses } from './near-misses.ts';
import type { CasePlan, PlannedCase } from './plan.ts';
import type { FaultWindow } from './random/rounds.ts';

export class CaseSearch {
  #plan: CasePlan;
  readonly #shard: Shard;
  readonly #spareSeeds: readonly string[];
  readonly #handedOut = new Map<string, Case>();
  /** The most runs for near misses. */
  budget = 0;
  /** The most runs in total, including near misses. At the end it becomes the actual number. */
  size = 0;
  /** For `Strategy.laterRuns`. */
  readonly phases: readonly Phase[];

  /** @param spareSeeds repeat the near miss of a crash once the plan's further seeds are used up */
  constructor(plan: CasePlan, shard: Shard = wholeSweep, spareSeeds: readonly string[] = []) {
    this.#plan = plan;
    this.#shard = shard;
    this.#spareSeeds = spareSeeds;
    this.phases = this.#phasesOf(plan);
  }

  /** Whether the plan has only its first stages. */
  get isPartial(): boolean {
    return this.#plan.complete !== undefined;
  }

  get bound(): CasePlan['bound'] {
    return this.#plan.bound;
  }

  /** Completes the plan, and returns its phases. They skip the cases that have been handed out. */
  async complete(): Promise<readonly Phase[]> {
    this.#plan = (await this.#plan.complete?.()) ?? this.#plan;
    return this.#phasesOf(this.#plan);
  }

  #phasesOf(plan: CasePlan): readonly Phase[] {
    const { number, of } = this.#shard;
    let position = 0;
    const own = plan.stages.map((stage) => stage.filter(() => position++ % of === number - 1));
    const pools = nearMissPools(plan, this.#spareSeeds);
    const repeats = pools.reduce((sum, { budget }) => sum + budget, 0);
    const shared = repeats > 0 ? plan.stages : own;
    this.budget = repeats + shared.flat().length - own.flat().length;
    this.size = own.flat().length + this.budget;
    return [
      ...own.map(
        (stage): Phase =>
          (outcomes) =>
            this.#handOut(stage, outcomes),
      ),
      ...shared.map(
        (stage): Phase =>
          (outcomes) =>
            hasNearMiss(this.#candidates(plan.stages.flat(), outcomes), outcomes)
              ? this.#handOut(stage, outcomes)
              : [],
      ),
      ...pools.flatMap(({ cases, seeds, budget }) =>
        nearMissPasses(seeds, budget).map(
          (look): Phase =>
            (outcomes) =>
              this.#handOut(look(this.#candidates(cases, outcomes), outcomes), outcomes),
        ),
      ),
      () => {
        this.size = this.#handedOut.size;
        return [];
      },
    ];
  }

  /** Undefined for a run that this search has not handed out. */
  caseOf(name: string): Case | undefined {
    return this.#handedOut.get(name);
  }

  /** Undefined unless the seed has a window, and has passed without faults while the search was planned. */
  windowOf(seed: string): FaultWindow | undefined {
    return this.#plan.windows?.get(seed);
  }

  /**
   * The outcomes of this search's cases, up to the one that decided the search. Parallel processes may have
   * run more cases by then, and the result must not depend on how many.
   */
  counted<O extends RunOutcome>(outcomes: readonly O[]): readonly O[] {
    return this.#read(outcomes).counted;
  }

  /**
   * Collects the broken properties. The search is decided once something has failed and no property is left
   * unbroken. A failed command says nothing about the properties, so it does not count as breaking them.
   */
  #read<O extends RunOutcome>(outcomes: readonly O[]) {
    const { properties } = this.#plan;
    const counted: O[] = [];
    const broken = new Set<string>();
    for (const outcome of outcomes.filter(({ run }) => this.#handedOut.has(run))) {
      counted.push(outcome);
      for (const each of outcome.properties) if (isFailure(each)) broken.add(each.property);
      if ((isFailure(outcome.workload) || broken.size > 0) && properties.every((text) => broken.has(text)))
        return { counted, broken, isDecided: true };
    }
    return { counted, broken, isDecided: false };
  }

  *#handOut(cases: readonly Case[], outcomes: readonly RunOutcome[]): Generator<string> {
    const ignored = [...this.#read(outcomes).broken];
    for (const each of cases) {
      if (this.#read(outcomes).isDecided) return;
      if (this.#handedOut.has(each.name)) continue;
      this.#handedOut.set(each.name, { ...each, ignored });
      yield each.name;
    }
  }

  #candidates(cases: readonly PlannedCase[], outcomes: readonly RunOutcome[]): readonly Candidate[] {
    const { broken } = this.#read(outcomes);
    return cases.map((planned) => ({
      name: planned.name,
      withSeed: (seed) => withSeed(planned, seed),
      isOpen: (property) => !broken.has(property),
    }));
  }
}

/** Cases whose near misses compete for one budget of runs. */
interface Pool {
  readonly cases: readonly PlannedCase[];
  readonly seeds: readonly string[];
  readonly budget: number;
}

/**
 * Crashes have a budget of their own, as in a tolerance search. Otherwise the many other kinds of fault, whose
 * recoveries take a second or two longer, would use it up before any set of machines is repeated.
 */
function nearMissPools({ stages, furtherSeeds }: CasePlan, spareSeeds: readonly string[]): readonly Pool[] {
  if (furtherSeeds.length === 0) return [];
  const isCrash = ({ elsewhere: [step] = [] }: PlannedCase): boolean =>
    typeof step === 'object' && 'worst' in step && step.worst === 'crash';
  return (
    [
      { cases: stages.flat().filter(isCrash), seeds: [...furtherSeeds, ...spareSeeds] },
      { cases: stages.flat().filter((each) => !isCrash(each)), seeds: furtherSeeds },
    ]
      .filter(({ cases }) => cases.length > 0)
      // Enough to repeat two cases with every seed.
      .map((pool) => ({ ...pool, budget: Math.min(2 * pool.seeds.length, maxNearMissRuns) }))
  );
}

function withSeed({ schedule, steps = [], elsewhere = steps }: PlannedCase, seed: string): Case {
  return schedule === undefined ? caseOfSteps(seed, elsewhere) : timedCase(seed, schedule);
}
