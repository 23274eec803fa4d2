// `holds` of `swarmlab/testing`: the fast-check predicate that runs plans and checks properties, such as
// `web.running >= 1 within 30s`. A plan is one generated test: a swarm, its setup, a seed and random faults.
//
// Plans that differ only in their seeds and faults test the same system. Random faults can miss the machine
// that matters, so each system is also searched (systems.ts): it runs under a series of cases, which are runs
// with chosen faults, such as the crash of each machine.
//
// A `Gap` is something that the runs have not shown. The user sees it as a caveat, or as a problem that fails
// the test. A property or assertion is *exposed* once a fault hits a machine that it depends on.

import type { Arbitrary } from 'fast-check';
import * as fc from 'fast-check';
import type { LabProperty } from '../../lab/api/custom-property.ts';
import { Lab } from '../../lab/api/lab.ts';
import { groupsOf } from '../../lab/base/groups.ts';
import { boolean, number, objectWith, options } from '../../lab/base/validate.ts';
import { count } from '../../lab/base/wording.ts';
import { idleFaultId } from '../../lab/operations/idle-faults.ts';
import { parseProperty } from '../../lab/properties/conditions/parse.ts';
import { scheduleText } from '../../lab/session/faults/schedule.ts';
import { allInvariants } from '../../simulation/invariants/all.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import { fromSaved, savedOutcome } from '../../tools/campaign/saved.ts';
import { masked } from '../../tools/io/hiding/masks.ts';
import { printErrorOnce } from '../../tools/io/output.ts';
import type { Assumption } from '../../tools/project/assumptions.ts';
import { anObject, stackOptionsIn } from '../../tools/project/system.ts';
import type { Deployments } from '../../tools/project/workload.ts';
import { caveatLines } from '../../tools/report/caveats.ts';
import { checkDefinition } from '../../tools/run/check-test.ts';
import { type FaultCounts, faultCountsText, noFaults } from '../../tools/run/fault-counts.ts';
import { type StepOptions, stepOptionsOf } from '../../tools/run/report-steps.ts';
import { boundText } from '../../tools/search/bound.ts';
import { crashedIn, lostText, quorumText, untriedTexts } from '../../tools/search/coverage.ts';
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
import { printCaveats, problemsText } from '../library/review-text.ts';
import { awaitedRun, awaitedTest } from './awaited.ts';
import { type AbortOptions, checkSignal } from './open-system.ts';
import {
  hasFaultLines,
  hasGeneratedFaults,
  planToRun,
  systemPlanOf,
  withFaultsBeside,
} from './plan-faults.ts';
import type { TestPlan } from './plan-options.ts';
import { searchError } from './plan-report.ts';
import { type AssertParameters, allPlans, searchPlans } from './plan-search.ts';
import { type Expectations, hasClient, subjectOf } from './plan-subject.ts';
import { type PlanVerdict, testEveryRequest, testPlan, verdictOf } from './plan-test.ts';
import { TestProgress } from './progress.ts';
import { RegressionFiles } from './regressions.ts';
import { SetupKeys } from './setup-key.ts';
import { type SearchLimits, type System, SystemSearch, Systems } from './systems.ts';
import { propertyTest } from './user-test.ts';

/**
 * The predicate for `fc.asyncProperty`. It resolves if every property held, and rejects with a report
 * otherwise. After the first plan of each swarm and setup, it also runs chosen faults, such as the crash of
 * each machine.
 */
export interface PlanPredicate {
  (plan: TestPlan): Promise<void>;
  /** The faults that were injected in all plans run so far, including those that fast-check ran to shrink a failure. */
  readonly faults: FaultCounts;
  /** How many plans have run. */
  readonly runs: number;
  /** The verdict of all runs so far: `not tested` until a fault hits a machine that a property depends on. */
  readonly verdict: Verdict;
  /** A readable summary: the injected faults, each property's exposure and outages, and the caveats. */
  readonly summary: string;
  /** Unverified assumptions behind the verdict, such as guessed settings and faults that were not tried. */
  readonly caveats: readonly Caveat[];
  /**
   * Runs `fc.assert` with this predicate, and then runs chosen faults on each swarm and setup among the
   * plans. Unlike direct calls of the predicate, it judges all plans together: it also rejects if they leave
   * a property not tested, and a `sometimes` property needs only one plan that satisfies it.
   */
  assert(plans: Arbitrary<TestPlan>, parameters?: AssertParameters): Promise<void>;
  /**
   * Generates one plan with a client or a program, and runs it once for each fault at each of the client's
   * requests. Rejects with a report of each distinct failure.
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
const checkPlans = objectWith('generate', 'a generator of plans, as in plans({ cluster, setup })');
const checkPlan = objectWith('lines', 'one plan (for a generator, use its method assert)');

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
  const merged: HoldsOptions & StepOptions = Object.assign({}, ...settings);
  const tests = new PlanTests({ ...expectations, ...stepOptionsOf(merged) }, merged);
  const runPlan = (plan: TestPlan): Promise<void> => awaitedRun(runPlan, () => tests.assertOne(plan));
  const assert: PlanTests['assert'] = (...args) =>
    awaitedTest(assert, 'holds(...).assert', () => tests.assert(...args), args[1]?.signal);
  const assertEveryRequest: PlanTests['assertEveryRequest'] = (...args) =>
    awaitedTest(
      assertEveryRequest,
      'assertEveryRequest',
      () => tests.assertEveryRequest(...args),
      args[1]?.signal,
    );
  const predicate = Object.assign(runPlan, { assert, assertEveryRequest });
  const initial = { runs: 0, faults: noFaults, verdict: 'not tested', summary: '', caveats: [] } as const;
  return Object.defineProperties(Object.assign(predicate, initial), {
    runs: { get: () => tests.runs },
    faults: { get: () => tests.judgeAll().faults },
    verdict: { get: () => tests.judgeAll().verdict },
    summary: { get: () => masked(summaryText(tests, expectations.invariants)) },
    caveats: { get: () => tests.judgeAll().caveats },
  });
}

type Properties = Pick<Expectations, 'lines' | 'custom' | 'invariants'> & StepOptions;

/** The state behind one predicate: runs its plans and searches, and collects their outcomes. */
class PlanTests {
  /** How many plans have run. The cases of a system search do not count. */
  runs = 0;
  /** The problems and notes of the latest `assertEveryRequest`, which say what it could not test. */
  leftOut: Pick<Judgement, 'problems' | 'notes'> = { problems: [], notes: [] };
  readonly warnings = new Set<string>();
  /** The machines that an injected crash has hit. */
  readonly crashed = new Set<string>();
  readonly #properties: Properties;
  /** The progress of direct calls of the predicate. Created on the first call, which starts its clock. */
  #progress: TestProgress | undefined;
  readonly #userOptions: CaveatOptions;
  /** `#userOptions`, plus the caveats that `swarmlab.yml` accepts. */
  #caveatOptions: CaveatOptions;
  readonly #outcomes: RunOutcome[] = [];
  #isUnderFaults = false;
  readonly #setups = new SetupKeys();
  readonly #regressions = new RegressionFiles(this.#setups);
  readonly #systems = new Systems(this.#setups);
  /** The search results for direct calls. A failure is cached too, so it recurs while fast-check shrinks. */
  readonly #searches = new Map<System, readonly RunOutcome[] | Error>();
  readonly search = new SystemSearch();
  /** Stops further searches, because a failed case would mislead fast-check while it shrinks the failed plan. */
  #hasPlanFailed = false;
  /**
   * Failure reports, by setup and property. A report already has the smallest counterexample, so it is reused
   * for the plans that fast-check tries while it shrinks, if they have their faults as data (`plan.faults`).
   */
  readonly #reports = new Map<string, Error>();
  /** The setups whose saved counterexamples have passed. */
  readonly #replayed = new Set<string>();
  /** Gaps for saved counterexamples whose faults no longer affect their property, and for plans skipped for time. */
  readonly #gaps: Gap[] = [];
  /** The assumptions about each project, keyed by its options. They are cached because each needs a deployment. */
  readonly #guesses = new Map<string, readonly Assumption[]>();

  constructor(properties: Properties, userOptions: CaveatOptions) {
    this.#properties = properties;
    this.#userOptions = userOptions;
    this.#caveatOptions = withSettings(userOptions, undefined);
  }

  /** @param generate returns all plans of the test, if they are known */
  #expectations(progress: TestProgress, generate?: () => Promise<readonly TestPlan[]>): Expectations {
    const expectations: Expectations = {
      ...this.#properties,
      progress,
      regressions: this.#regressions,
      userTest: (failed) => propertyTest(failed, expectations, this.#caveatOptions, generate),
    };
    return expectations;
  }

  /** Handles a direct call of the predicate. Only a failed plan has `describe`, which builds its error. */
  async assertOne(plan: TestPlan): Promise<void> {
    checkPlan('the argument of a predicate of holds', plan);
    this.#progress ??= new TestProgress(undefined);
    const expectations = this.#expectations(this.#progress);
    const { outcome, checked, describe } = await this.#run(plan, expectations);
    if (describe !== undefined) {
      this.#hasPlanFailed = true;
      const key = JSON.stringify([this.#setups.of(plan), checked.broken?.property]);
      const report = (planToRun(plan).faults && this.#reports.get(key)) ?? (await describe());
      this.#reports.set(key, report);
      throw report;
    }
    const openGaps = await this.#searchOnce(plan, outcome, expectations);
    const alone = judgeRuns([outcome], /* isUnderFaults */ false);
    const judgement = { ...alone, notes: [...alone.notes, ...openGaps] };
    const remedy = '\nEach plan must satisfy it, unless they run together: use holds(...).assert(plans).';
    // Drop the warnings about unused `accept` entries, because another plan may need those entries.
    requireEvidence(
      { ...this.#withCaveats(judgement), warnings: [] },
      judgement.problems.length > 0 ? remedy : '',
    );
    this.#noteSparedManagers();
  }

  /** Warns that a pass has not tested the loss of quorum, if a single failed machine is enough to cause it. */
  #noteSparedManagers(): void {
    const { quorum } = this.search;
    const isAccepted = this.#caveatOptions.accept?.some(({ caveat }) => caveat === 'only-manager');
    if (quorum?.lost === 1 && !isAccepted)
      printErrorOnce(`swarmlab: holds: not tried: ${quorumText(quorum, concurrentText)}`);
  }

  /**
   * Searches the system of a plan, unless the result is cached.
   * @returns what is still untested: faults that a property requires, and assertions that no fault exposed
   * @throws Error if a case fails
   */
  async #searchOnce(
    plan: TestPlan,
    planOutcome: RunOutcome,
    expectations: Expectations,
  ): Promise<readonly Gap[]> {
    if (systemPlanOf(plan) === undefined || this.#hasPlanFailed) return [];
    const system = this.#systems.add(plan);
    let result = this.#searches.get(system);
    if (result === undefined) {
      const cases: RunOutcome[] = [];
      const describe = await this.#searchSystem(system, cases, expectations);
      result = describe === undefined ? cases : await describe();
      this.#searches.set(system, result);
    }
    if (result instanceof Error) throw result;
    const all = [planOutcome, ...result];
    const { properties } = judgeRuns(all, /* isUnderFaults */ true);
    return [...openObligations(properties), ...unexposedAssertions(all)];
  }

  /**
   * @param passed the outcome of each passing case is appended to this array
   * @returns a function that builds the error of the first failed case; undefined if all cases pass
   */
  async #searchSystem(
    system: System,
    passed: RunOutcome[],
    expectations: Expectations,
    limits: SearchLimits = {},
  ): Promise<PlanVerdict['describe']> {
    let describe: PlanVerdict['describe'];
    const record = async (verdict: PlanVerdict): Promise<RunOutcome | undefined> => {
      this.#regressions.saveDraft(verdict.plan, verdict.checked);
      const outcome = this.#record(verdict.plan, verdict, expectations);
      ({ describe } = verdict);
      if (describe !== undefined) return undefined;
      passed.push(outcome);
      return outcome;
    };
    await this.search.run(system, expectations, record, limits);
    return describe;
  }

  async assert(plans: Arbitrary<TestPlan>, parameters: AssertParameters = {}): Promise<void> {
    checkPlans('the first argument of assert', plans);
    anObject('the second argument of assert', parameters);
    const passed: RunOutcome[] = [];
    const expectations = this.#expectations(new TestProgress(parameters.signal), () =>
      allPlans(plans, parameters),
    );
    let hasFaults = false;
    const run = async (plan: TestPlan): Promise<PlanVerdict> => {
      hasFaults ||= hasGeneratedFaults(plan);
      const verdict = await this.#run(plan, expectations);
      if (verdict.describe === undefined) passed.push(verdict.outcome);
      return verdict;
    };
    const search = (system: System, limits: SearchLimits) =>
      this.#searchSystem(system, passed, expectations, limits);
    const warn = (text: string): void => {
      this.warnings.add(`warning: ${text}`);
      printErrorOnce(`swarmlab: warning: ${text}`);
    };
    const mayShrink = (): boolean => expectations.progress.hasTimeToRefine();
    const runner = { run, search, warn, mayShrink };
    this.#gaps.push(...(await searchPlans(plans, parameters, new Systems(this.#setups), runner)));
    requireEvidence(this.#withCaveats(judgeRuns(passed, hasFaults)));
    this.#noteSparedManagers();
  }

  async assertEveryRequest(plans: Arbitrary<TestPlan>, given: EveryRequestOptions = {}): Promise<void> {
    checkPlans('the first argument of assertEveryRequest', plans);
    anObject('the second argument of assertEveryRequest', given);
    const { seed = 1, signal } = given;
    number('assertEveryRequest.seed', seed);
    if (signal !== undefined) checkSignal('assertEveryRequest.signal', signal);
    // Version 5 of fast-check returns a promise.
    for (const plan of await fc.sample(plans, { seed, numRuns: 1 })) {
      const {
        result: searchResult,
        replays,
        deployments,
      } = await testEveryRequest(plan, this.#expectations(new TestProgress(signal)));
      this.#addProject(plan, deployments);
      const result = this.#withCaveats(searchResult);
      for (const outcome of result.outcomes) this.#outcomes.push({ ...outcome, run: this.#nextName });
      this.runs += result.outcomes.length;
      this.#isUnderFaults = true;
      this.leftOut = searchResult;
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
    expectations: Expectations,
  ): Promise<PlanVerdict & { readonly outcome: RunOutcome }> {
    await expectations.progress.step(`${count(this.runs, 'run')} with random faults`);
    const replayed = await this.#replaySaved(plan, expectations);
    const verdict = replayed ?? (await testPlan(plan, expectations));
    if (replayed === undefined) this.#regressions.saveDraft(verdict.plan, verdict.checked);
    this.#addProject(plan, verdict.deployments);
    this.runs += 1;
    this.#isUnderFaults ||= hasGeneratedFaults(plan);
    return { ...verdict, outcome: this.#record(planToRun(plan), verdict, expectations) };
  }

  /** Replays the counterexamples in the `regressions` file, and returns the verdict of the first to fail. */
  async #replaySaved(given: TestPlan, expectations: Expectations): Promise<PlanVerdict | undefined> {
    const setup = this.#setups.of(given);
    if (this.#replayed.has(setup)) return undefined;
    for (const [plan, saved] of this.#regressions.savedPlans(withFaultsBeside(given))) {
      const subject = await subjectOf(plan, expectations);
      const checked = await checkDefinition(subject, { seed: saved.seed, faults: fromSaved(saved) });
      if (checked.broken !== undefined) return verdictOf(plan, subject, checked);
      this.#gaps.push(...staleCounterexamples([savedOutcome(saved, checked)]));
    }
    this.#replayed.add(setup);
    return undefined;
  }

  #record(plan: TestPlan, { checked }: PlanVerdict, { progress }: Expectations): RunOutcome {
    const { options } = plan.faults ?? plan.faultLines ?? {};
    const { hasDefaultFaults, listedKinds } = options === undefined ? {} : faultEvidence(checked, options);
    const { workloadCaveats = [], ...observed } = outcomeOf(this.#nextName, checked);
    // Generated lines may repeat a fault, which their user cannot change.
    const caveats = workloadCaveats.filter(({ id }) => id !== idleFaultId || !hasFaultLines(plan));
    const outcome: RunOutcome = {
      ...observed,
      ...(caveats.length > 0 && { workloadCaveats: caveats }),
      ...(hasDefaultFaults && !hasClient(plan) && { hasDefaultFaults }),
      // Only for faults given as data: faults that command lines inject are missing from the run's schedule.
      ...(listedKinds && plan.faults && { listedKinds }),
    };
    this.#outcomes.push(outcome);
    for (const name of crashedIn(checked.run.session.faults.schedule)) this.crashed.add(name);
    if (checked.broken !== undefined)
      progress.announce(outcome, plan.seed, scheduleText(checked.run.session.faults.schedule));
    return outcome;
  }

  #addProject(plan: TestPlan, deployments: Deployments | undefined): void {
    this.#caveatOptions = withSettings(this.#userOptions, plan.project ?? plan.file);
    const key = JSON.stringify([stackOptionsIn(plan), plan.projectSwarm]);
    if (deployments !== undefined && !this.#guesses.has(key)) this.#guesses.set(key, deployments.guesses());
  }

  #withCaveats<J extends Judgement>(judgement: J): J & Review {
    const byText = new Map([...this.#guesses.values()].flat().map((guess) => [guess.text, guess]));
    const notes = [...judgement.notes, ...this.search.gaps, ...this.#gaps];
    return reviewed(judgement, caveatsOf({ ...judgement, notes }, [...byText.values()]), this.#caveatOptions);
  }
}

function judgeRuns(outcomes: readonly RunOutcome[], isUnderFaults: boolean): Judgement {
  return judge({ runs: outcomes.map(({ run }) => run), isUnderFaults }, outcomes);
}

function summaryText(tests: PlanTests, checksInvariants: boolean): string {
  const { verdict, outcomes, faults, properties, problems, caveats } = tests.judgeAll();
  const bound = verdict === 'held' ? tests.search.bound : undefined;
  const lost = bound && lostText(tests.crashed);
  const excused = outcomes.filter(({ lostOwnMachine }) => lostOwnMachine !== undefined).length;
  return [
    `Faults injected: ${faultCountsText(faults)}`,
    ...properties.map((each) => evidenceText(each, 'run')),
    ...(checksInvariants && outcomes.length > 0 ? [invariantsText()] : []),
    ...(bound
      ? [`${boundText(bound, count(tests.runs, 'random plan'), tests.search.seeds, outcomes.length)}.`]
      : []),
    ...(lost ? [`Lost: ${lost}.`] : []),
    ...(bound ? untriedTexts(bound, concurrentText).map((text) => `Not tried: ${text}.`) : []),
    ...(excused > 0
      ? [`In ${count(excused, 'run')}, a command failed only because its own machine was down or cut off.`]
      : []),
    ...new Set([...problems, ...tests.leftOut.problems].map(({ message }) => message)),
    ...caveatLines(caveats),
    ...tests.warnings,
  ].join('\n');
}

function concurrentText(machines: number): string {
  return `faults: { concurrent: ${machines} }`;
}

function invariantsText(): string {
  const areas = groupsOf(
    allInvariants.map(({ id }) => id.split('/')),
    ([area]) => area,
  );
  const lines = areas.map((ids) => `  ${ids[0][0]}: ${ids.map(([, name]) => name).join(', ')}`);
  return ["Checked the simulator's own invariants:", ...lines].join('\n');
}

function isOptions(given: LabProperty | HoldsOptions): given is HoldsOptions {
  return isRecord(given) && Object.keys(optionChecks).some((key) => key in given);
}

/**
 * Finishes a test whose runs have passed, and prints its caveats.
 * @throws Error if the runs lack the evidence for a property, or have a caveat that is not allowed
 */
function requireEvidence(result: Review, remedy = ''): void {
  if (result.problems.length > 0) throw new Error(problemsText(result, remedy));
  printCaveats('holds', result);
}
