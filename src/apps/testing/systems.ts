// The search with which `holds` follows up its random faults. A plan is one generated test, and plans that
// differ only in their seeds and faults test the same system: one setup on one swarm. Each system is searched
// once, with cases: runs with chosen faults, such as the crash of each machine (tools/search/plan.ts).
//
// For example, the plans of `plans({ managers: [3], workers: [2, 3] })` form two systems. The first system
// runs all its cases. The second skips each optional case whose equivalent has already run in the first.

import { count } from '../../lab/base/wording.ts';
import { assert } from '../../simulation/sim/assert.ts';
import type { Bound } from '../../tools/search/bound.ts';
import { type CasePlan, type PlannedCase, planCases } from '../../tools/search/plan.ts';
import { CaseRunner } from '../../tools/search/runner.ts';
import { CaseSearch } from '../../tools/search/search.ts';
import type { Gap } from '../../tools/sweep/gaps.ts';
import type { RunOutcome } from '../../tools/sweep/outcome.ts';
import { Sweep } from '../../tools/sweep/sweep.ts';
import { swarmOf, systemPlanOf } from './plan-faults.ts';
import type { TestPlan } from './plan-options.ts';
import { type Expectations, subjectOf } from './plan-subject.ts';
import { type PlanVerdict, verdictOf } from './plan-test.ts';

export interface System {
  /** The first plan that tested this system. */
  readonly plan: TestPlan;
  /** The seeds of all plans that tested this system. */
  readonly seeds: string[];
  /** A key that is equal for systems that differ only in their swarms. */
  readonly setup: string;
}

/** Groups plans by system. */
export class Systems {
  /** Gives each setup function a number for the setup key, because JSON omits functions. */
  readonly #scripts = new Map<unknown, number>();
  readonly #byKey = new Map<string, System>();

  get all(): readonly System[] {
    return [...this.#byKey.values()];
  }

  setupOf(plan: TestPlan): string {
    // Ignore the function's identity under `chain`, which creates a new function for each plan. The chained
    // values identify the setup instead.
    const script = plan.chainedValues === undefined ? plan.scenario?.script : undefined;
    if (!this.#scripts.has(script)) this.#scripts.set(script, this.#scripts.size);
    const { seed, cluster, machines, projectSwarm, swarms, ...rest } = systemPlanOf(plan) ?? plan;
    return JSON.stringify([{ ...rest, faults: rest.faults?.options }, this.#scripts.get(script)]);
  }

  add(plan: TestPlan): System {
    const setup = this.setupOf(plan);
    const key = JSON.stringify([setup, swarmOf(plan)]);
    const system = this.#byKey.get(key) ?? { plan, seeds: [], setup };
    this.#byKey.set(key, system);
    if (!system.seeds.includes(plan.seed)) system.seeds.push(plan.seed);
    return system;
  }
}

/**
 * Limits the optional cases (cases with a `key`) of all systems together, because generated values can make
 * every plan a separate system. Once the limit is reached, later systems run only their required cases.
 */
const maxOptionalCases = 400;

/** Searches systems one by one. Skips an optional case if its equivalent has run in another swarm. */
export class SystemSearch {
  /** The setup and key of each optional case that was chosen to run. */
  readonly #tried = new Set<string>();
  /** How far the search of each system gets, such as every crash of up to two machines. */
  readonly #bounds: Bound[] = [];
  #systemsCutShort = 0;
  #swarms = 0;

  /** The coverage that every system has reached so far. Undefined if any search was cut short. */
  get bound(): Bound | undefined {
    const [least] = this.#bounds.toSorted((one, other) => one.size - other.size);
    return this.#systemsCutShort > 0 ? undefined : least;
  }

  /** What the searches have left untried. The user sees each as a caveat. */
  get gaps(): readonly Gap[] {
    const cutShort = {
      id: 'search-cut-short',
      subject: 'the plans',
      message: `sets of machines and other kinds of fault in ${count(this.#systemsCutShort, 'setup')}: they got only random faults and the loss of each machine`,
      remedy: 'generate fewer values in one test',
    };
    const gaps = [
      ...this.#bounds.flatMap((each) => each.gaps),
      ...(this.#systemsCutShort > 0 ? [cutShort] : []),
    ];
    return [...new Map(gaps.map((gap) => [gap.message, gap])).values()];
  }

  /**
   * @param record is called after each run
   * @param isShrinking skips no case, because a case has failed with a larger value from the user's `chain`
   * @returns the verdict of the first case that fails
   */
  async run(
    { plan: given, seeds, setup }: System,
    expectations: Expectations,
    record: (plan: TestPlan, verdict: PlanVerdict) => RunOutcome,
    isShrinking: boolean,
  ): Promise<PlanVerdict | undefined> {
    const plan = systemPlanOf(given);
    if (plan?.faults === undefined) return undefined;
    const subject = await subjectOf(plan, expectations);
    const { options } = plan.faults;
    const all = await planCases(subject, seeds, options);
    const search = new CaseSearch(isShrinking ? all : this.#untried(all, setup));
    const runner = new CaseRunner(subject, options);
    let failed: PlanVerdict | undefined;
    const run = async (name: string): Promise<RunOutcome> => {
      const chosen = search.caseOf(name);
      assert(chosen !== undefined, 'a run is handed out before it is made');
      const verdict = verdictOf({ ...plan, seed: chosen.seed }, subject, await runner.run(chosen));
      if (verdict.describe !== undefined) failed = verdict;
      return { ...record(plan, verdict), run: name };
    };
    let runs = 0;
    this.#swarms += 1;
    for await (const _ of new Sweep({ runs: () => [], laterRuns: search.phases, run }).steps()) {
      if (failed !== undefined) break;
      await expectations.progress.step(`${count(++runs, 'run')} with chosen faults in swarm ${this.#swarms}`);
    }
    return failed;
  }

  #untried(plan: CasePlan, setup: string): CasePlan {
    const isNew = ({ key }: PlannedCase): boolean => key !== undefined && !this.#tried.has(`${setup} ${key}`);
    const newCases = plan.stages.flat().filter(isNew);
    const hasBudget = this.#tried.size < maxOptionalCases;
    if (hasBudget) for (const { key } of newCases) this.#tried.add(`${setup} ${key}`);
    else if (newCases.length > 0) this.#systemsCutShort += 1;
    if (plan.bound !== undefined) this.#bounds.push(plan.bound);
    const shouldRun = (each: PlannedCase): boolean =>
      each.key === undefined || (hasBudget && newCases.includes(each));
    return { ...plan, stages: plan.stages.map((stage) => stage.filter(shouldRun)) };
  }
}
