// The judge: from the planned runs of a sweep and their outcomes to verdicts, evidence and gaps. It is a pure
// function, and does not depend on the order of the outcomes.

import { groupsOf } from '../../lab/base/groups.ts';
import { count } from '../../lab/base/wording.ts';
import type { FailedVerdict } from '../../lab/properties/failure.ts';
import type { Obligation } from '../../lab/properties/result.ts';
import { addFaultCounts, type FaultCounts, noFaults } from '../run/fault-counts.ts';
import { rounded } from './evidence-text.ts';
import {
  isMachineLoss,
  leftOpen,
  mergedObligations,
  obligationText,
  openObligations,
} from './obligations.ts';
import {
  hasFailed,
  type Observation,
  type PropertyOutcome,
  type RunOutcome,
  type RunVerdict,
} from './outcome.ts';
import { readRunName } from './run-name.ts';

/** Only `held` passes. */
export type Verdict = 'held' | FailedVerdict;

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

/** Something that a sweep has not shown. */
export interface Gap {
  /** The ID of its caveat, if it is a note. Default: `not-exposed`. */
  readonly id?: string;
  /** The properties that it affects, unless its subject is the only one. */
  readonly properties?: readonly string[];
  /** What it concerns, such as a property or `shard 2/4`: the name of its JUnit test case. */
  readonly subject: string;
  readonly message: string;
  readonly remedy?: string;
}

/** The verdict over all runs, and in how many of them it was each of the others. */
export interface Tally {
  readonly verdict: Verdict;
  readonly held: number;
  /** Violated, or not tested. */
  readonly failed: number;
  readonly notJudged: number;
}

/** Part of the JSON summary of a campaign. Times are in microseconds. */
export interface PropertyEvidence extends Tally, Omit<Observation, 'outages' | 'exposure' | 'obligations'> {
  /** Those of all runs, each once. Absent if they were not recorded. */
  readonly obligations?: readonly Obligation[];
  /** How many runs exposed it. Absent if that was not recorded. */
  readonly exposed?: number;
  /** How many outages ended. */
  readonly outages: number;
  /** Their percentiles, and the run of the longest. Absent if there was none. */
  readonly recovery?: {
    readonly median: number;
    readonly p90: number;
    readonly longest: number;
    readonly seed: string;
  };
}

export interface Judgement<O extends RunOutcome = RunOutcome> {
  readonly verdict: Verdict;
  /** One for each planned run that has one, in the order of the plan. */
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
  const texts =
    plan.properties ?? outcomes.flatMap((each) => each.properties.map(({ property }) => property));
  const judged = [...new Set(texts)].map((text) => judgeProperty(text, plan, outcomes, isComplete));
  const properties = judged.map(({ evidence }) => evidence);
  const workload = tallyOf(
    outcomes.map((each) => each.workload),
    isComplete,
  );
  const failed = outcomes.filter(hasFailed);
  const faults = outcomes.reduce((all, each) => addFaultCounts(all, each.faults ?? noFaults), noFaults);
  const isFaultless =
    plan.isUnderFaults && failed.length === 0 && outcomes.length > 0 && outcomes.every(hadNoFault);
  const gaps = isFaultless
    ? [{ ...noFaultGap, isProblem: plan.isPart !== true }]
    : judged.flatMap(({ gap }) => gap ?? []);
  const gapsThat = (wanted: boolean): readonly Gap[] =>
    gaps.flatMap(({ isProblem, ...gap }) => (isProblem === wanted ? gap : []));
  const problems = [...incomplete, ...gapsThat(true)];
  const verdicts = [workload, ...properties].map(({ verdict }) => verdict);
  const hasPassed = problems.length === 0 && verdicts.every((verdict) => verdict === 'held');
  const verdict = verdicts.includes('violated') ? 'violated' : hasPassed ? 'held' : 'not tested';
  // A shard does not know which obligations the others have met.
  const open =
    plan.isUnderFaults && plan.isPart !== true
      ? [...openObligations(properties), ...unexposedAssertions(outcomes)]
      : [];
  const notes = [
    ...gapsThat(false),
    ...open,
    ...ownCaveats(properties, outcomes),
    ...outcomes.filter(({ isStale }) => isStale).map(staleGap),
    ...waitGap(outcomes),
  ];
  return { verdict, outcomes, failed, faults, properties, workload, problems, notes };
}

/** A run that was made twice counts once. If its outcomes differ, a failure counts. */
function outcomesOfPlan<O extends RunOutcome>({ runs }: SweepPlan, given: readonly O[]): readonly O[] {
  const byRun = new Map<string, O>();
  for (const outcome of given) {
    const known = byRun.get(outcome.run);
    if (!outcome.lackedFiles && (known === undefined || !hasFailed(known))) byRun.set(outcome.run, outcome);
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

/** The caveats of the properties that held and of the runs that passed, each once. */
export function ownCaveats(
  properties: readonly PropertyEvidence[],
  outcomes: readonly RunOutcome[],
): readonly Gap[] {
  const ofProperties = properties
    .filter(({ verdict }) => verdict === 'held')
    .flatMap(({ property, caveats = [] }) =>
      caveats.map((caveat) => ({ subject: property, ...caveat, affects: [property] })),
    );
  const ofWorkload = outcomes
    .flatMap((each) => (hasFailed(each) ? [] : (each.workloadCaveats ?? [])))
    .map((caveat) => ({ subject: 'the workload', ...caveat, affects: [] }));
  return groupsOf([...ofProperties, ...ofWorkload], ({ id, subject }) => [id, subject]).map((alike) => {
    const [{ id, subject, text, remedy }] = alike;
    const affected = alike.flatMap(({ affects }) => affects);
    return { id, subject, message: text, remedy, ...(affected.length > 0 && { properties: affected }) };
  });
}

/** The services of assertions that no run has exposed. */
export function unexposedAssertions(outcomes: readonly RunOutcome[]): readonly Gap[] {
  if (outcomes.some(hasFailed)) return [];
  const services = new Set(outcomes.flatMap(({ asserted = {} }) => Object.keys(asserted)));
  return [...services]
    .filter((service) => !outcomes.some(({ asserted }) => asserted?.[service] === true))
    .map((service) => ({
      id: 'not-exposed',
      subject: service,
      message: `no fault hit a machine of ${service} before an assertion about it`,
      remedy: 'let a fault hit one, or state a property',
    }));
}

function staleGap({ run }: RunOutcome): Gap {
  const { seed, faults } = readRunName(run);
  return {
    id: 'stale-counterexample',
    subject: run,
    message: `the saved counterexample "${faults}" (seed ${seed}) is stale, because it no longer touches its property: remove it from the file`,
  };
}

function waitGap(outcomes: readonly RunOutcome[]): readonly Gap[] {
  const waits = outcomes.flatMap(({ run, workload, waitedForRepair }) =>
    waitedForRepair !== undefined && workload.verdict === 'held' ? { run, ...waitedForRepair } : [],
  );
  return waits.slice(0, 1).map(({ run, took, usual }) => ({
    id: 'waits-for-repair',
    subject: 'the workload',
    message: `the workload may wait for ever for a lost machine: in run ${run} it ended only after the repair, and took ${rounded(took)} instead of ${rounded(usual)} (\`swarmlab tolerance\` repairs nothing)`,
  }));
}

function hadNoFault({ faults }: RunOutcome): boolean {
  return faults?.total === 0;
}

const noFaultGap: Gap = {
  subject: 'fault injection',
  message:
    'not tested: no fault was injected. Check that the workload forms a swarm and that all its commands end, or try more runs or other kinds of fault',
};

function tallyOf(verdicts: readonly RunVerdict[], isComplete: boolean): Tally {
  const countOf = (wanted: RunVerdict['verdict']): number =>
    verdicts.filter(({ verdict }) => verdict === wanted).length;
  const [held, violated, notJudged] = [countOf('held'), countOf('violated'), countOf('not judged')];
  const hasHeld = isComplete && held > 0 && held === verdicts.length;
  const verdict = violated > 0 ? 'violated' : hasHeld ? 'held' : 'not tested';
  return { verdict, held, failed: violated + countOf('not tested'), notJudged };
}

/** What a run says about a property, which it may not have stated. */
export function verdictIn({ properties }: RunOutcome, text: string): RunVerdict {
  const found = properties.find(({ property }) => property === text);
  return found ?? { verdict: 'not judged', cause: 'the workload ended before it stated the property' };
}

interface JudgedProperty {
  readonly evidence: PropertyEvidence;
  readonly gap: (Gap & { readonly isProblem: boolean }) | undefined;
}

function judgeProperty(
  text: string,
  plan: SweepPlan,
  outcomes: readonly RunOutcome[],
  isComplete: boolean,
): JudgedProperty {
  const seen = outcomes.flatMap(({ run, properties }) =>
    properties.filter(({ property }) => property === text).map((each) => ({ ...each, run })),
  );
  // A script may state a property in some runs only.
  const concerned = outcomes.filter(
    (each) =>
      plan.properties !== undefined ||
      hasFailed(each) ||
      each.properties.some(({ property }) => property === text),
  );
  const tally = tallyOf(
    concerned.map((each) => verdictIn(each, text)),
    isComplete,
  );
  const evidence = evidenceOf(text, seen);
  const lack =
    tally.failed + tally.notJudged > 0
      ? undefined
      : (lackOfEvidence(seen, plan) ??
        lackOfLoss(evidence, plan, outcomes) ??
        lackOfStatement(text, outcomes));
  const isProblem = lack?.isExcused === false && plan.isPart !== true;
  const prefix = isProblem ? 'not tested: ' : lack?.isExcused ? '' : 'not tested by these runs alone: ';
  return {
    evidence: { ...evidence, ...tally, ...(isProblem && { verdict: 'not tested' }) },
    gap: lack && {
      ...(lack.id && { id: lack.id }),
      subject: text,
      message: `${text}: ${prefix}${lack.reason}`,
      isProblem,
    },
  };
}

/** Why the runs in which a property held do not show that it holds. */
interface Lack extends Pick<Gap, 'id'> {
  readonly reason: string;
  /** It does not keep the sweep from passing. */
  readonly isExcused: boolean;
}

/** Default faults have to take away at least one machine that it depends on. */
function lackOfLoss(
  { obligations = [] }: Pick<PropertyEvidence, 'obligations'>,
  { isUnderFaults }: SweepPlan,
  outcomes: readonly RunOutcome[],
): Lack | undefined {
  const losses = obligations.filter(isMachineLoss);
  if (losses.length === 0 || losses.some(({ isMet }) => isMet)) return undefined;
  if (!isUnderFaults || !outcomes.some(({ hasDefaultFaults }) => hasDefaultFaults)) return undefined;
  const reason = `no fault outlasted its limit by taking away ${obligationText(losses)}: try more runs, or name such a machine as a target`;
  return { reason, isExcused: false };
}

/** A workload that leaves early when something goes wrong skips the property that would have noticed. */
function lackOfStatement(text: string, outcomes: readonly RunOutcome[]): Lack | undefined {
  const skipping = outcomes.filter(({ properties }) => properties.every(({ property }) => property !== text));
  if (skipping[0] === undefined) return undefined;
  const reason = `not judged in ${count(skipping.length, 'run')}, such as ${skipping[0].run}, in which the workload never stated it`;
  return { id: 'not-stated', reason, isExcused: true };
}

function lackOfEvidence(seen: readonly PropertyOutcome[], { isUnderFaults }: SweepPlan): Lack | undefined {
  if (seen.length === 0) return undefined;
  if (seen.some(({ operator }) => operator === 'sometimes')) {
    if (seen.some(({ wasTrue }) => wasTrue)) return undefined;
    return { reason: 'no run reached this state: try more runs, or other faults', isExcused: false };
  }
  const faulted = seen.filter(({ sawFault }) => sawFault);
  if (!isUnderFaults || faulted.some(({ exposure = 'exposed' }) => exposure === 'exposed')) return undefined;
  if (faulted.length === 0) {
    const reason =
      'no fault came while it applied. Faults begin when the workload ends: put `lab faults begin` before it ends the property or removes its service';
    return { reason, isExcused: false };
  }
  if (faulted.every(({ exposure }) => exposure === 'out of reach'))
    return { reason: 'it depends on none of the chosen targets, so no fault exposed it', isExcused: true };
  return {
    reason: 'no fault hit a machine that it depends on: try more runs, or name those machines as targets',
    isExcused: false,
  };
}

function evidenceOf(
  property: string,
  seen: readonly (PropertyOutcome & { readonly run: string })[],
): Omit<PropertyEvidence, keyof Tally> {
  const { operator = 'always', within = 0, errorBudget, condition } = seen[0] ?? {};
  // The outage that violates a property has not ended, so the others of that run would pass for its longest.
  const outages = seen
    .filter(({ verdict }) => verdict !== 'violated')
    .flatMap(({ run, outages }) => outages.map((time) => ({ run, time })))
    .sort((one, other) => one.time - other.time);
  const percentile = (share: number): number => outages[Math.ceil(share * outages.length) - 1]?.time ?? 0;
  const last = outages.at(-1);
  const assumes = seen.find((each) => each.assumes !== undefined)?.assumes;
  const obligations = mergedObligations(seen.flatMap((each) => each.obligations ?? []));
  const caveats = groupsOf(
    seen.flatMap((each) => each.caveats ?? []),
    ({ text }) => text,
  ).map(([first]) => first);
  const isRecorded = seen.every(({ sawFault, exposure }) => !sawFault || exposure !== undefined);
  return {
    property,
    operator,
    ...(condition && { condition }),
    within,
    ...(errorBudget !== undefined && { errorBudget }),
    wasTrue: seen.some(({ wasTrue }) => wasTrue),
    sawFault: seen.some(({ sawFault }) => sawFault),
    ...(isRecorded && { exposed: seen.filter(({ exposure }) => exposure === 'exposed').length }),
    ...(obligations.length > 0 && { obligations }),
    outages: outages.length,
    ...(last && {
      recovery: { median: percentile(0.5), p90: percentile(0.9), longest: last.time, seed: last.run },
    }),
    ...(assumes !== undefined && { assumes }),
    ...(restsOnBootTime(seen, obligations) && { assumesBoot: true }),
    ...(caveats.length > 0 && { caveats }),
  };
}

/** A reboot that only some runs have is a random fault. However long it takes, it is no worse than a long loss. */
function restsOnBootTime(seen: readonly PropertyOutcome[], obligations: readonly Obligation[]): boolean {
  const { length } = seen.filter(({ assumesBoot }) => assumesBoot);
  if (length === 0) return false;
  const losses = obligations.filter((each) => isMachineLoss(each) && !each.costsQuorum);
  return length === seen.length || losses.length === 0 || leftOpen({ obligations: losses }).length > 0;
}
