// `holds`: the predicate that checks properties while fast-check's plans run.

import fc from 'fast-check';
import type { LabProperty } from '../../lab/api/custom-property.ts';
import { Lab } from '../../lab/api/lab.ts';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { boolean, options, rejectMisspelt } from '../../lab/base/validate.ts';
import { count } from '../../lab/base/wording.ts';
import { parseProperty } from '../../lab/properties/conditions/parse.ts';
import { needsFault } from '../../lab/properties/result.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import { areDefaults } from '../../tools/campaign/fault-options.ts';
import type { Assumption } from '../../tools/project/assumptions.ts';
import { caveatLines } from '../../tools/report/caveat-content.ts';
import { type FaultCounts, faultCountsText, noFaults } from '../../tools/run/fault-counts.ts';
import { caveatChecks, withSettings } from '../../tools/sweep/caveat-options.ts';
import { type Caveat, caveatsOf } from '../../tools/sweep/caveats.ts';
import { evidenceText } from '../../tools/sweep/evidence-text.ts';
import {
  type Gap,
  type Judgement,
  judge,
  type PropertyEvidence,
  type Verdict,
} from '../../tools/sweep/judge.ts';
import { outcomeOf, type RunOutcome } from '../../tools/sweep/outcome.ts';
import { type CaveatOptions, type Review, reviewed } from '../../tools/sweep/review.ts';
import { countsText, summaryLines } from '../client/search-text.ts';
import { hasGeneratedFaults, lossPlanOf } from './generators.ts';
import type { TestPlan } from './plan-options.ts';
import { hasClient } from './plan-subject.ts';
import { testEveryRequest, testPlan } from './plan-test.ts';
import { printCaveats, problemsText } from './review-text.ts';

/**
 * The predicate for `fc.asyncProperty`. It resolves if every property held, and rejects with a report
 * otherwise.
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
   * Runs `fc.assert` with this predicate as one campaign, and then meets the obligations that its plans have left
   * open. It also rejects if a property is not tested, and a
   * `sometimes` property needs only one plan that satisfies it. Called directly, the predicate sees one plan at a time.
   */
  assert(plans: fc.Arbitrary<TestPlan>, parameters?: fc.Parameters<[TestPlan]>): Promise<void>;
  /**
   * Takes one plan with a client or a program, and runs it once for each fault at each of its requests. It rejects
   * with a report of each way in which a run has failed.
   * @param parameters `seed` picks the plan. Default: 1
   */
  assertEveryRequest(plans: fc.Arbitrary<TestPlan>, parameters?: { readonly seed?: number }): Promise<void>;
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
  const outcomes: RunOutcome[] = [];
  let isUnderFaults = false;
  const chosen: CaveatOptions = Object.assign({}, ...settings);
  let caveatOptions = withSettings(chosen, undefined);
  const guesses = new Map<string, Assumption>();
  const addProject = ({ project, file }: TestPlan, own: readonly Assumption[] = []): void => {
    caveatOptions = withSettings(chosen, project ?? file);
    for (const guess of own) guesses.set(guess.text, guess);
  };
  const withCaveats = <J extends Judgement>(judgement: J): J & Review =>
    reviewed(judgement, caveatsOf(judgement, [...guesses.values()]), caveatOptions);
  const run = async (plan: TestPlan): Promise<RunOutcome> => {
    const { checked, report, cause, guesses: own } = await testPlan(plan, expectations);
    addProject(plan, own);
    const { options } = (lossPlanOf(plan) ?? plan).faults ?? {};
    const outcome: RunOutcome = {
      ...outcomeOf(String(outcomes.length + 1), checked),
      ...(options && areDefaults(options) && !hasClient(plan) && { hasDefaultFaults: true }),
    };
    outcomes.push(outcome);
    isUnderFaults ||= hasGeneratedFaults(plan);
    if (report !== undefined) throw new Error(report, cause === undefined ? {} : { cause });
    return outcome;
  };
  let lossRuns = 0;
  /** Rejects as `fc.assert` does, with the report as the cause. */
  const runLosses = (plan: TestPlan): Promise<RunOutcome> => {
    lossRuns += 1;
    return run(plan).catch((cause: unknown) => {
      throw new Error('Property failed after the loss of a machine that it depends on', { cause });
    });
  };
  const predicate = async (plan: TestPlan): Promise<void> => {
    const judgement = judgeRuns([await run(plan)], false);
    const remedy = '\nEach plan must satisfy it, unless they run together: use holds(...).assert(plans).';
    // An entry that this plan does not need may apply to another.
    requireEvidence({ ...withCaveats(judgement), warnings: [] }, judgement.problems.length > 0 ? remedy : '');
  };
  const assert: PlanPredicate['assert'] = async (plans, parameters) => {
    checkParameters(parameters ?? {});
    const own: RunOutcome[] = [];
    let hasFaults = false;
    /** For each size of swarm, from its first plan. */
    const lossPlans = new Map<string, TestPlan>();
    const property = fc.asyncProperty(plans, async (plan) => {
      hasFaults ||= hasGeneratedFaults(plan);
      const [size, lossPlan] = [JSON.stringify(plan.cluster), lossPlanOf(plan)];
      if (lossPlan !== undefined && !lossPlans.has(size)) lossPlans.set(size, lossPlan);
      own.push(await run(plan));
    });
    await fc.assert(property, parameters);
    for (const plan of lossPlans.values())
      if (judgeRuns(own, hasFaults).properties.some(hasOpenObligation)) own.push(await runLosses(plan));
    requireEvidence(withCaveats(judgeRuns(own, hasFaults)));
  };
  /** What the latest search has left out. */
  let leftOut: Pick<Judgement, 'problems' | 'notes'> = { problems: [], notes: [] };
  const judgeAll = (): Judgement & Review => {
    const judgement = judgeRuns(outcomes, isUnderFaults);
    const notes = [...judgement.notes, ...leftOut.notes].map((note) => [note.message, note] as const);
    return withCaveats({ ...judgement, notes: [...new Map(notes).values()] });
  };
  const assertEveryRequest: PlanPredicate['assertEveryRequest'] = async (plans, { seed = 1 } = {}) => {
    for (const plan of fc.sample(plans, { seed, numRuns: 1 })) {
      const { result: found, findings, guesses: own } = await testEveryRequest(plan, expectations);
      addProject(plan, own);
      const result = withCaveats(found);
      for (const outcome of result.outcomes) outcomes.push({ ...outcome, run: String(outcomes.length + 1) });
      isUnderFaults = true;
      leftOut = found;
      const [first] = findings;
      if (first === undefined) return requireEvidence(result);
      const summary = [
        `${count(result.outcomes.length, 'run')}: ${countsText(result)}`,
        ...summaryLines(result),
      ];
      const report = [...findings.map((each) => each.report), summary.join('\n')].join('\n\n');
      throw new Error(report, first.cause === undefined ? {} : { cause: first.cause });
    }
  };
  const figures = { runs: 0, faults: noFaults, verdict: 'not tested', summary: '', caveats: [] } as const;
  return Object.defineProperties(Object.assign(predicate, figures, { assert, assertEveryRequest }), {
    runs: { get: () => outcomes.length - lossRuns },
    faults: { get: () => judgeAll().faults },
    verdict: { get: () => judgeAll().verdict },
    summary: { get: () => summaryText(judgeAll(), leftOut.problems) },
    caveats: { get: () => judgeAll().caveats },
  });
}

/** fast-check ignores the keys that it does not know, and each of its versions has others. */
function checkParameters(parameters: object): void {
  const misplaced = [
    'properties',
    'invariants',
    'faults',
    'replay',
    'setup',
    'runs',
    ...Object.keys(caveatChecks),
  ].find((key) => key in parameters);
  if (misplaced !== undefined)
    throw new ScenarioFailure(
      `assert has no option ${misplaced}: it takes those of fc.assert, such as numRuns and seed`,
    );
  rejectMisspelt('assert', parameters, ['numRuns', 'seed', 'endOnFailure']);
}

function hasOpenObligation({ obligations = [] }: PropertyEvidence): boolean {
  return obligations.some(needsFault);
}

function judgeRuns(outcomes: readonly RunOutcome[], isUnderFaults: boolean): Judgement {
  return judge({ runs: outcomes.map(({ run }) => run), isUnderFaults }, outcomes);
}

function summaryText(
  { faults, properties, problems, caveats }: Judgement & Review,
  more: readonly Gap[],
): string {
  return [
    `Faults injected: ${faultCountsText(faults)}`,
    ...properties.map((each) => evidenceText(each, 'run')),
    ...new Set([...problems, ...more].map(({ message }) => message)),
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
