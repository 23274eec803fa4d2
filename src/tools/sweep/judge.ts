// Derives the verdicts, evidence and gaps of a sweep (a set of runs of one test) from its planned runs and their
// outcomes. `judge` is a pure function, and does not depend on the order of the outcomes.
//
// A gap is something that the sweep has not shown. It is either a problem, which keeps the sweep from passing, or a
// note, which the report lists as a caveat.

import { count } from '../../lab/base/wording.ts';
import { addFaultCounts, type FaultCounts, noFaults } from '../run/fault-counts.ts';
import { evidenceOf, type PropertyEvidence, type Tally, type Verdict } from './evidence.ts';
import {
  type Gap,
  missedKinds,
  nearLimitGaps,
  ownCaveats,
  staleCounterexamples,
  unexposedAssertions,
  waitsForRepair,
} from './gaps.ts';
import { type Lack, lackOfExposure, lackOfLoss, lackOfStatement } from './lack-of-evidence.ts';
import { openObligations } from './obligations.ts';
import { hasFailed, type RunOutcome, type RunVerdict } from './outcome.ts';

export interface SweepPlan {
  /** The names of the runs. Each needs an outcome, and other outcomes are ignored. */
  readonly runs: readonly string[];
  /** The properties that every run has to judge. Default: those that the runs state. */
  readonly properties?: readonly string[];
  /** In a test under faults, a property holds only if some run has exposed it. */
  readonly isUnderFaults: boolean;
  /** The runs are a part of a sweep, such as a shard. Evidence that they lack may come from another part. */
  readonly isPart?: boolean;
  /** What is known to be wrong with the sweep, such as an interruption. */
  readonly problems?: readonly Gap[];
}

export interface Judgement<O extends RunOutcome = RunOutcome> {
  readonly verdict: Verdict;
  /** The outcomes of the planned runs, in the order of the plan. */
  readonly outcomes: readonly O[];
  readonly failed: readonly O[];
  readonly faults: FaultCounts;
  readonly properties: readonly PropertyEvidence[];
  readonly workload: Tally;
  /** Why the sweep cannot pass, besides the runs that failed. */
  readonly problems: readonly Gap[];
  /** The gaps that do not keep it from passing. */
  readonly notes: readonly Gap[];
}

export function judge<O extends RunOutcome>(plan: SweepPlan, given: readonly O[]): Judgement<O> {
  const outcomes = outcomesOfPlan(plan, given);
  const incomplete = whyIncomplete(plan, outcomes);
  const isComplete = incomplete.length === 0;

  const judged = propertiesToJudge(plan, outcomes).map((text) =>
    judgeProperty(text, plan, outcomes, isComplete),
  );
  const properties = judged.map(({ evidence }) => evidence);
  const workload = tallyOf(
    outcomes.map((each) => each.workload),
    isComplete,
  );

  // Without any fault, every property lacks evidence for the same reason, so that is reported once.
  const gaps = lacksFaults(plan, outcomes) ? [noFaultGap(plan)] : judged.flatMap(({ gap }) => gap ?? []);
  const problems = [...incomplete, ...gaps.filter(({ isProblem }) => isProblem).map(({ gap }) => gap)];
  const notes = gaps.filter(({ isProblem }) => !isProblem).map(({ gap }) => gap);
  return {
    verdict: overallVerdict([workload, ...properties], problems),
    outcomes,
    failed: outcomes.filter(hasFailed),
    faults: outcomes.reduce((all, each) => addFaultCounts(all, each.faults ?? noFaults), noFaults),
    properties,
    workload,
    problems,
    notes: [...notes, ...furtherNotes(plan, properties, outcomes)],
  };
}

function propertiesToJudge(plan: SweepPlan, outcomes: readonly RunOutcome[]): readonly string[] {
  const stated = outcomes.flatMap((each) => each.properties.map(({ property }) => property));
  return [...new Set(plan.properties ?? stated)];
}

function overallVerdict(tallies: readonly Tally[], problems: readonly Gap[]): Verdict {
  if (tallies.some(({ verdict }) => verdict === 'violated')) return 'violated';
  if (problems.length > 0 || tallies.some(({ verdict }) => verdict === 'not tested')) return 'not tested';
  return 'held';
}

function furtherNotes(
  { isUnderFaults, isPart }: SweepPlan,
  properties: readonly PropertyEvidence[],
  outcomes: readonly RunOutcome[],
): readonly Gap[] {
  // A shard does not know which obligations the others have met.
  const knowsAllFaults = isUnderFaults && isPart !== true;
  const survived = isUnderFaults ? properties.filter(({ verdict }) => verdict === 'held') : [];
  return [
    ...(knowsAllFaults
      ? [...openObligations(properties), ...unexposedAssertions(outcomes), ...missedKinds(outcomes)]
      : []),
    ...ownCaveats(properties, outcomes, isPart),
    ...staleCounterexamples(outcomes),
    ...waitsForRepair(outcomes),
    ...survived.flatMap(({ property, within, recovery }) =>
      nearLimitGaps(property, within, recovery?.longest),
    ),
  ];
}

/** A run that was made twice counts once. If its outcomes differ, a failure counts. */
function outcomesOfPlan<O extends RunOutcome>({ runs }: SweepPlan, given: readonly O[]): readonly O[] {
  const byRun = new Map<string, O>();
  for (const outcome of given) {
    // A run that lacked files says nothing about the workload, so it counts as missing.
    if (outcome.lackedFiles) continue;
    const known = byRun.get(outcome.run);
    if (known === undefined || !hasFailed(known)) byRun.set(outcome.run, outcome);
  }
  return [...new Set(runs)].flatMap((name) => byRun.get(name) ?? []);
}

function whyIncomplete(
  { runs, problems = [] }: SweepPlan,
  { length }: readonly RunOutcome[],
): readonly Gap[] {
  if (problems.length > 0) return problems;
  const planned = new Set(runs).size;
  if (length === planned && length > 0) return [];
  const what =
    length === 0 ? 'no run came to its end' : `${planned - length} of ${count(planned, 'run')} are missing`;
  return [{ subject: 'the runs', message: `not tested: ${what}` }];
}

/** Whether a test under faults has passed without a single one. */
function lacksFaults({ isUnderFaults }: SweepPlan, outcomes: readonly RunOutcome[]): boolean {
  const passedWithoutFault = (outcome: RunOutcome): boolean =>
    !hasFailed(outcome) && outcome.faults?.total === 0;
  return isUnderFaults && outcomes.length > 0 && outcomes.every(passedWithoutFault);
}

interface RatedGap {
  readonly gap: Gap;
  /** Otherwise it is a note. */
  readonly isProblem: boolean;
}

function noFaultGap({ isPart }: SweepPlan): RatedGap {
  const message =
    'not tested: no fault was injected. Check that the workload forms a swarm and that all its commands end, or try more runs or other kinds of fault';
  return { gap: { subject: 'fault injection', message }, isProblem: isPart !== true };
}

function tallyOf(verdicts: readonly RunVerdict[], isComplete: boolean): Tally {
  const countOf = (wanted: RunVerdict['verdict']): number =>
    verdicts.filter(({ verdict }) => verdict === wanted).length;
  const [held, violated] = [countOf('held'), countOf('violated')];
  const counts = { held, failed: violated + countOf('not tested'), notJudged: countOf('not judged') };
  if (violated > 0) return { verdict: 'violated', ...counts };
  const hasHeld = isComplete && held > 0 && held === verdicts.length;
  return { verdict: hasHeld ? 'held' : 'not tested', ...counts };
}

/** What a run says about a property, which it may not have stated. */
export function verdictIn({ properties }: RunOutcome, text: string): RunVerdict {
  const found = properties.find(({ property }) => property === text);
  return found ?? { verdict: 'not judged', cause: 'the workload ended before it stated the property' };
}

interface JudgedProperty {
  readonly evidence: PropertyEvidence;
  readonly gap?: RatedGap;
}

function judgeProperty(
  text: string,
  plan: SweepPlan,
  outcomes: readonly RunOutcome[],
  isComplete: boolean,
): JudgedProperty {
  const observed = outcomes.flatMap(({ run, properties }) =>
    properties.filter(({ property }) => property === text).map((each) => ({ ...each, run })),
  );
  const verdicts = outcomes
    .filter((each) => mustJudge(each, text, plan))
    .map((each) => verdictIn(each, text));
  const evidence = { ...evidenceOf(text, observed), ...tallyOf(verdicts, isComplete) };
  if (evidence.failed > 0 || evidence.notJudged > 0) return { evidence };

  const lack =
    lackOfExposure(observed, plan.isUnderFaults, outcomes) ??
    lackOfLoss(evidence, plan.isUnderFaults, outcomes) ??
    lackOfStatement(text, outcomes);
  if (lack === undefined) return { evidence };
  const gap = gapOf(text, lack, plan);
  return { evidence: gap.isProblem ? { ...evidence, verdict: 'not tested' } : evidence, gap };
}

/** A script may state a property in some runs only. A run that has passed without it then does not count. */
function mustJudge(outcome: RunOutcome, text: string, plan: SweepPlan): boolean {
  const isRequired = plan.properties !== undefined;
  const isStated = outcome.properties.some(({ property }) => property === text);
  return isRequired || isStated || hasFailed(outcome);
}

function gapOf(property: string, { id, reason, isExcused }: Lack, { isPart }: SweepPlan): RatedGap {
  const gapWith = (what: string): Gap => ({
    ...(id && { id }),
    subject: property,
    message: `${property}: ${what}`,
  });
  if (isExcused) return { gap: gapWith(reason), isProblem: false };
  if (isPart === true) return { gap: gapWith(`not tested by these runs alone: ${reason}`), isProblem: false };
  return { gap: gapWith(`not tested: ${reason}`), isProblem: true };
}
