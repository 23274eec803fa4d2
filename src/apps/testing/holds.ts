// `holds`: the predicate that checks properties while fast-check's plans run.

import type { Arbitrary } from 'fast-check';
import type { LabProperty } from '../../lab/api/custom-property.ts';
import { Lab } from '../../lab/api/lab.ts';
import { boolean, options } from '../../lab/base/validate.ts';
import { count } from '../../lab/base/wording.ts';
import { parseProperty } from '../../lab/properties/conditions/parse.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import { fromSaved, savedOutcome } from '../../tools/campaign/saved.ts';
import type { Assumption } from '../../tools/project/assumptions.ts';
import { stackOptionsIn } from '../../tools/project/system.ts';
import type { Deployments } from '../../tools/project/workload.ts';
import { caveatLines } from '../../tools/report/caveats.ts';
import { checkSubject } from '../../tools/run/check-test.ts';
import { type FaultCounts, faultCountsText, noFaults } from '../../tools/run/fault-counts.ts';
import { boundText } from '../../tools/search/bound.ts';
import { faultEvidence } from '../../tools/search/evidence.ts';
import { caveatChecks, withSettings } from '../../tools/sweep/caveat-options.ts';
import { type Caveat, caveatsOf } from '../../tools/sweep/caveats.ts';
import type { Verdict } from '../../tools/sweep/evidence.ts';
import { evidenceText } from '../../tools/sweep/evidence-text.ts';
import { type Gap, staleCounterexamples, unexposedAssertions } from '../../tools/sweep/gaps.ts';
import { type Judgement, judge } from '../../tools/sweep/judge.ts';
import { openObligations } from '../../tools/sweep/obligations.ts';
import { outcomeOf, type RunOutcome } from '../../tools/sweep/outcome.ts';
import { type CaveatOptions, type Review, reviewed } from '../../tools/sweep/review.ts';
import { fc } from './fast-check.ts';
import type { AbortOptions } from './open-system.ts';
import { hasGeneratedFaults, planToRun, systemPlanOf, withFaultsBeside } from './plan-faults.ts';
import type { TestPlan } from './plan-options.ts';
import { searchError } from './plan-report.ts';
import { type AssertParameters, searchPlans } from './plan-search.ts';
import { type Expectations, hasClient, subjectOf } from './plan-subject.ts';
import { type PlanVerdict, testEveryRequest, testPlan, verdictOf } from './plan-test.ts';
import { TestProgress } from './progress.ts';
import { savedPlans } from './regressions.ts';
import { printCaveats, problemsText } from './review-text.ts';
import { type System, SystemSearch, Systems } from './systems.ts';

/**
 * The predicate for `fc.asyncProperty`. It resolves if every property held, and rejects with a report
 * otherwise. The first plan of each swarm and setup is followed by the search of that system.
 */
export interface PlanPredicate {
  (plan: TestPlan): Promise<void>;
  /**
   * The faults that were injected in all plans run so far, including those that fast-check ran to shrink a
   * failure.
   */
  readonly faults: FaultCounts;
  /** How many plans have run. */
  readonly runs: number;
  /** The verdict of those runs together: `not tested` while no fault has exposed a property. */
  readonly verdict: Verdict;
  /** For people: the faults of those runs, each property's exposure and outages, and the caveats. */
  readonly summary: string;
  /** What the verdict rests on, and the runs have not shown. */
  readonly caveats: readonly Caveat[];
  /**
   * Runs `fc.assert` with this predicate as one campaign, and then searches each swarm and setup
   * among its plans. It also rejects if a property is not tested, and a
   * `sometimes` property needs only one plan that satisfies it. Called directly, the predicate sees one plan at a time.
   */
  assert(plans: Arbitrary<TestPlan>, parameters?: AssertParameters): Promise<void>;
  /**
   * Takes one plan with a client or a program, and runs it once for each fault at each of its requests. It rejects
   * with a report of each way in which a run has failed.
   * @param parameters `seed` picks the plan. Default: 1
   */
  assertEveryRequest(plans: Arbitrary<TestPlan>, parameters?: EveryRequestOptions): Promise<void>;
}

interface EveryRequestOptions extends AbortOptions {
  readonly seed?: number;
}

export interface HoldsOptions extends CaveatOptions {
  /** Also checks the invariants of the simulator itself. Default: false. */
  readonly invariants?: boolean;
}

const optionChecks = { invariants: boolean, ...caveatChecks };
const checkOptions = options<HoldsOptions>(optionChecks);

/**
 * Checks properties while a plan runs. The predicate rejects if a property or assertion is violated or not tested,
 * or if a command fails and no injected fault explains it.
 * @param given strings such as `web.running >= 1 within 30s` or `eventually all converged`, conditions in
 * TypeScript, and options
 * @throws Error at once if a property is malformed
 */
export function holds(...given: readonly (string | LabProperty | HoldsOptions)[]): PlanPredicate {
  const lines = given.filter((each) => typeof each === 'string');
  for (const line of lines) parseProperty(line);
  const objects = given.filter((each) => typeof each !== 'string');
  const settings = objects.filter(isOptions);
  for (const each of settings) checkOptions('holds', each);
  const custom = objects.flatMap((each) => (isOptions(each) ? [] : Lab.propertyOf(each)));
  const expectations = { lines, custom, invariants: settings.some(({ invariants }) => invariants === true) };
  const tests = new PlanTests(expectations, Object.assign({}, ...settings));
  const predicate = Object.assign((plan: TestPlan) => tests.assertOne(plan), {
    assert: tests.assert.bind(tests),
    assertEveryRequest: tests.assertEveryRequest.bind(tests),
  });
  const figures = { runs: 0, faults: noFaults, verdict: 'not tested', summary: '', caveats: [] } as const;
  return Object.defineProperties(Object.assign(predicate, figures), {
    runs: { get: () => tests.runs },
    faults: { get: () => tests.judgeAll().faults },
    verdict: { get: () => tests.judgeAll().verdict },
    summary: { get: () => summaryText(tests) },
    caveats: { get: () => tests.judgeAll().caveats },
  });
}

/** All that one predicate has run. */
class PlanTests {
  /** Without the cases of the search. */
  runs = 0;
  /** What the latest search at every request has left out. */
  leftOut: Pick<Judgement, 'problems' | 'notes'> = { problems: [], notes: [] };
  readonly #expectations: Omit<Expectations, 'progress'>;
  /** For plans that come one at a time. It starts with the first. */
  #progress: TestProgress | undefined;
  readonly #chosen: CaveatOptions;
  /** With the entries of `swarmlab.yml`. */
  #caveatOptions: CaveatOptions;
  readonly #outcomes: RunOutcome[] = [];
  #isUnderFaults = false;
  readonly #systems = new Systems();
  /** By system, for plans that come one at a time. A failure is kept, so that it recurs while fast-check shrinks. */
  readonly #searches = new Map<System, readonly RunOutcome[] | Error>();
  readonly search = new SystemSearch();
  /** fast-check then shrinks that plan, which the failure of a case would lead astray. */
  #hasPlanFailed = false;
  /** By setup and property. A report has the smallest counterexample, so it serves all that fast-check tries next. */
  readonly #reports = new Map<string, Error>();
  /** The setups whose saved counterexamples have passed. */
  readonly #replayed = new Set<string>();
  readonly #staleGaps: Gap[] = [];
  /** By project and its options. Finding them takes a deployment. */
  readonly #guesses = new Map<string, readonly Assumption[]>();

  constructor(expectations: Omit<Expectations, 'progress'>, chosen: CaveatOptions) {
    this.#expectations = expectations;
    this.#chosen = chosen;
    this.#caveatOptions = withSettings(chosen, undefined);
  }

  async assertOne(plan: TestPlan): Promise<void> {
    this.#progress ??= new TestProgress(undefined);
    const progress = this.#progress;
    const { outcome, checked, describe } = await this.#run(plan, progress);
    if (describe !== undefined) {
      this.#hasPlanFailed = true;
      const key = JSON.stringify([this.#systems.setupOf(plan), checked.broken?.property]);
      const report = (planToRun(plan).faults && this.#reports.get(key)) ?? (await describe());
      this.#reports.set(key, report);
      throw report;
    }
    const open = await this.#searchOnce(plan, outcome, progress);
    const alone = judgeRuns([outcome], false);
    const judgement = { ...alone, notes: [...alone.notes, ...open] };
    const remedy = '\nEach plan must satisfy it, unless they run together: use holds(...).assert(plans).';
    // An entry that this plan does not need may apply to another.
    requireEvidence(
      { ...this.#withCaveats(judgement), warnings: [] },
      judgement.problems.length > 0 ? remedy : '',
    );
  }

  /**
   * @returns the obligations that stay open
   * @throws Error if a case fails
   */
  async #searchOnce(plan: TestPlan, own: RunOutcome, progress: TestProgress): Promise<readonly Gap[]> {
    if (systemPlanOf(plan) === undefined || this.#hasPlanFailed) return [];
    const system = this.#systems.add(plan);
    let result = this.#searches.get(system);
    if (result === undefined) {
      const cases: RunOutcome[] = [];
      const describe = await this.#searchSystem(system, cases, progress, false);
      result = describe === undefined ? cases : await describe();
      this.#searches.set(system, result);
    }
    if (result instanceof Error) throw result;
    const all = [own, ...result];
    return [...openObligations(judgeRuns(all, true).properties), ...unexposedAssertions(all)];
  }

  /** @param passed gets the outcomes of the cases that pass */
  async #searchSystem(
    system: System,
    passed: RunOutcome[],
    progress: TestProgress,
    isShrinking: boolean,
  ): Promise<PlanVerdict['describe']> {
    const record = (plan: TestPlan, verdict: PlanVerdict): RunOutcome => {
      const outcome = this.#record(plan, verdict);
      if (verdict.describe === undefined) passed.push(outcome);
      return outcome;
    };
    return (await this.search.run(system, { ...this.#expectations, progress }, record, isShrinking))
      ?.describe;
  }

  async assert(plans: Arbitrary<TestPlan>, parameters: AssertParameters = {}): Promise<void> {
    const own: RunOutcome[] = [];
    const progress = new TestProgress(parameters.signal);
    let hasFaults = false;
    const run = async (plan: TestPlan): Promise<PlanVerdict> => {
      hasFaults ||= hasGeneratedFaults(plan);
      const verdict = await this.#run(plan, progress);
      if (verdict.describe === undefined) own.push(verdict.outcome);
      return verdict;
    };
    await searchPlans(plans, parameters, run, (system, isShrinking) =>
      this.#searchSystem(system, own, progress, isShrinking),
    );
    requireEvidence(this.#withCaveats(judgeRuns(own, hasFaults)));
  }

  async assertEveryRequest(
    plans: Arbitrary<TestPlan>,
    { seed = 1, signal }: EveryRequestOptions = {},
  ): Promise<void> {
    // Version 5 of fast-check returns a promise.
    for (const plan of await fc.sample(plans, { seed, numRuns: 1 })) {
      const {
        result: found,
        replays,
        deployments,
      } = await testEveryRequest(plan, { ...this.#expectations, progress: new TestProgress(signal) });
      await this.#addProject(plan, deployments);
      const result = this.#withCaveats(found);
      for (const outcome of result.outcomes) this.#outcomes.push({ ...outcome, run: this.#nextName });
      this.runs += result.outcomes.length;
      this.#isUnderFaults = true;
      this.leftOut = found;
      if (result.findings.length === 0) return requireEvidence(result);
      throw searchError(result, replays);
    }
  }

  judgeAll(): Judgement & Review {
    const judgement = judgeRuns(this.#outcomes, this.#isUnderFaults);
    const notes = [...judgement.notes, ...this.leftOut.notes].map((note) => [note.message, note] as const);
    return this.#withCaveats({ ...judgement, notes: [...new Map(notes).values()] });
  }

  get #nextName(): string {
    return String(this.#outcomes.length + 1);
  }

  async #run(
    plan: TestPlan,
    progress: TestProgress,
  ): Promise<PlanVerdict & { readonly outcome: RunOutcome }> {
    await progress.step(`${count(this.runs, 'run')} with random faults`);
    const expectations = { ...this.#expectations, progress };
    const verdict = (await this.#replaySaved(plan, expectations)) ?? (await testPlan(plan, expectations));
    await this.#addProject(plan, verdict.deployments);
    this.runs += 1;
    this.#isUnderFaults ||= hasGeneratedFaults(plan);
    return { ...verdict, outcome: this.#record(planToRun(plan), verdict) };
  }

  /** @returns the first saved counterexample that fails */
  async #replaySaved(given: TestPlan, expectations: Expectations): Promise<PlanVerdict | undefined> {
    const setup = this.#systems.setupOf(given);
    if (this.#replayed.has(setup)) return undefined;
    for (const [plan, saved] of savedPlans(withFaultsBeside(given))) {
      const subject = await subjectOf(plan, expectations);
      const checked = await checkSubject(subject, { seed: saved.seed, faults: fromSaved(saved) });
      if (checked.broken !== undefined) return verdictOf(plan, subject, checked);
      this.#staleGaps.push(...staleCounterexamples([savedOutcome(saved, checked)]));
    }
    this.#replayed.add(setup);
    return undefined;
  }

  #record(plan: TestPlan, { checked }: PlanVerdict): RunOutcome {
    const { options } = plan.faults ?? plan.faultLines ?? {};
    const { hasDefaultFaults, listedKinds } = options === undefined ? {} : faultEvidence(checked, options);
    const outcome: RunOutcome = {
      ...outcomeOf(this.#nextName, checked),
      ...(hasDefaultFaults && !hasClient(plan) && { hasDefaultFaults }),
      // Faults among the lines are not in the schedule.
      ...(listedKinds && plan.faults && { listedKinds }),
    };
    this.#outcomes.push(outcome);
    return outcome;
  }

  async #addProject(plan: TestPlan, deployments: Deployments | undefined): Promise<void> {
    this.#caveatOptions = withSettings(this.#chosen, plan.project ?? plan.file);
    const key = JSON.stringify([stackOptionsIn(plan), plan.projectSwarm]);
    if (deployments !== undefined && !this.#guesses.has(key))
      this.#guesses.set(key, await deployments.guesses());
  }

  #withCaveats<J extends Judgement>(judgement: J): J & Review {
    const byText = new Map([...this.#guesses.values()].flat().map((guess) => [guess.text, guess]));
    const notes = [...judgement.notes, ...this.search.gaps, ...this.#staleGaps];
    return reviewed(judgement, caveatsOf({ ...judgement, notes }, [...byText.values()]), this.#caveatOptions);
  }
}

function judgeRuns(outcomes: readonly RunOutcome[], isUnderFaults: boolean): Judgement {
  return judge({ runs: outcomes.map(({ run }) => run), isUnderFaults }, outcomes);
}

function summaryText(tests: PlanTests): string {
  const { verdict, outcomes, faults, properties, problems, caveats } = tests.judgeAll();
  const bound = verdict === 'held' ? tests.search.bound : undefined;
  const excused = outcomes.filter(({ lostOwnMachine }) => lostOwnMachine !== undefined).length;
  return [
    `Faults injected: ${faultCountsText(faults)}`,
    ...properties.map((each) => evidenceText(each, 'run')),
    ...(bound ? [`${boundText(bound, count(tests.runs, 'random plan'), outcomes.length)}.`] : []),
    ...(excused > 0
      ? [`In ${count(excused, 'run')}, a command failed only because its own machine was down or cut off.`]
      : []),
    ...new Set([...problems, ...tests.leftOut.problems].map(({ message }) => message)),
    ...caveatLines(caveats),
  ].join('\n');
}

function isOptions(given: LabProperty | HoldsOptions): given is HoldsOptions {
  return isRecord(given) && Object.keys(optionChecks).some((key) => key in given);
}

/** @throws Error if runs that have passed lack the evidence for a property, or have a caveat that is not allowed */
function requireEvidence(result: Review, remedy = ''): void {
  if (result.problems.length > 0) throw new Error(problemsText(result, remedy));
  printCaveats('holds', result);
}

/** @deprecated Use {@link holds}. */
export const keeps = holds;
