// Computes the result of `swarmlab tolerance` for one property: how many failures the property tolerates, and the
// minimal sets of failing machines that break it. A run "exposes" a property if a fault hits a machine that the
// property depends on. A near miss is a run whose recovery came close to the time limit.

import { literalOf } from '../../lab/base/literal.ts';
import { count } from '../../lab/base/wording.ts';
import { withZoneLabels, zonesMember } from '../../lab/session/faults/zones.ts';
import { readSeed } from '../../lab/session/seed-format.ts';
import type { ReplayFlags } from '../run/command-line.ts';
import { runCommandLine } from '../run/command-line.ts';
import { isNearMiss } from '../search/near-misses.ts';
import type { PropertyEvidence } from '../sweep/evidence.ts';
import type { Gap } from '../sweep/gaps.ts';
import type { Failure, RunOutcome } from '../sweep/outcome.ts';
import type { RunIdentity } from '../sweep/run-name.ts';
import { failureIn, type PropertyPlan, type SearchPlan } from './plan.ts';
import { raceNotes } from './race-repeats.ts';
import type {
  Counterexample,
  FailingMoment,
  FailureSet,
  PropertyTolerance,
  SetResult,
  SlowestRecovery,
} from './result.ts';
import {
  type Conditions,
  conditionsOf,
  failingSeedsOf,
  isSkipped,
  judgeRuns,
  judgeSet,
  type SetJudgement,
  type SetRuns,
} from './set-judgement.ts';

export interface PropertyAnswer {
  readonly answer: PropertyTolerance;
  /** A property that tolerates some failures counts as held, so that it keeps its caveats. */
  readonly evidence: readonly PropertyEvidence[];
  /** What the search has not shown. Omits the untried faults (sweep/obligations.ts), which properties may share. */
  readonly gaps: readonly Gap[];
  readonly notes: readonly string[];
  /** The sets that got further seeds after a near miss. */
  readonly nearMisses: readonly SetRuns[];
}

/** Gives the command that repeats a run. */
type Replay = (run: RunIdentity & Pick<RunOutcome, 'zones'>) => string;

const unconditional: Conditions = {
  dependsOnPlacement: false,
  dependsOnLeader: false,
  dependsOnMoment: false,
};

/**
 * @param all the runs of each set, smallest set first
 * @param isCutShort whether the search has ended early, so that it may not have repeated its near misses
 */
export function propertyAnswer(
  plan: SearchPlan,
  property: PropertyPlan,
  all: readonly SetRuns[],
  isCutShort: boolean,
): PropertyAnswer {
  const { text, within, baseline, flags } = property;
  // The option `replay` stays in the user's test while the swarm changes, so it names zones by their labels. A replay
  // command repeats one exact run, so it names machines.
  const followsLabels = plan.needsTypeScript && plan.by !== undefined;
  const replay: Replay = ({ seed, faults, zones = [] }) =>
    replayLine(plan, { ...flags, seed, faults: followsLabels ? withZoneLabels(faults, zones) : faults });
  const judgements = judgeSets(property, all).map((each): SetJudgement => {
    const isOpen =
      isCutShort && each.verdict === 'held' && each.held.some(({ recovery }) => isNearMiss(recovery, within));
    return isOpen ? { ...each, verdict: 'not tested' } : each;
  });
  const counterexamples = judgements.flatMap((each) => counterexampleOfSet(each, replay) ?? []);
  if (baseline !== undefined) counterexamples.unshift(counterexampleOf([], baseline, unconditional, replay));

  const whole = judgeRuns(
    judgements.flatMap(({ runs }) => runs),
    [text],
    false,
  );
  const problems = whole.problems.filter(({ subject }) => subject === text);
  // If the search ended early, do not report the property as never exposed: an untried set may expose it.
  const gaps = whole.notes.filter(
    ({ subject, properties }) =>
      subject === text && properties === undefined && !(isCutShort && whole.properties[0]?.exposed === 0),
  );
  let tolerates = baseline === undefined ? largestSurvivedSize(plan, judgements) : -1;
  // Sets that never exposed the property do not show that it tolerates anything.
  if (problems.length > 0) tolerates = Math.min(tolerates, 0);

  const { exposed, assumes, assumesBoot } = whole.properties[0] ?? {};
  const slowestRecovery = slowestRecoveryOf(judgements, replay);
  const answer: PropertyTolerance = {
    file: plan.name,
    property: text,
    within,
    tolerates,
    minimalFailures: counterexamples.map(({ set }) => set),
    complete: problems.length === 0 && baseline?.verdict !== 'not tested' && judgements.every(isComplete),
    counterexamples,
    ...(slowestRecovery && { slowestRecovery }),
    runs: whole.outcomes.length,
    ...(exposed !== undefined && { exposed }),
    ...(assumes !== undefined && { assumes }),
    ...(assumesBoot && { assumesBoot }),
    sets: judgements.filter(wasTried).map(setResultOf),
    ...(plan.seeds.some((seed) => seed.moments) && { moments: failingMoments(judgements, replay) }),
  };
  return {
    answer,
    nearMisses: judgements.map(({ setRuns }) => setRuns).filter(({ nearMisses }) => nearMisses.length > 0),
    evidence: whole.properties.map((each) => (tolerates > 0 ? { ...each, verdict: 'held' } : each)),
    gaps,
    notes: [...problems.map(({ message }) => message), ...notesOnSets(text, judgements)],
  };
}

/**
 * Judges the sets in order, and skips the supersets of a failing set. So every failing set in the result is minimal.
 */
function judgeSets({ text, baseline }: PropertyPlan, all: readonly SetRuns[]): readonly SetJudgement[] {
  const failsWithoutFault = baseline !== undefined;
  if (failsWithoutFault) return [];
  const judgements: SetJudgement[] = [];
  const failing: FailureSet[] = [];
  for (const setRuns of all) {
    if (isSkipped(setRuns.set, failing)) continue;
    const judgement = judgeSet(setRuns, text);
    judgements.push(judgement);
    if (judgement.violated.length > 0) failing.push(setRuns.set);
  }
  return judgements;
}

/** The size up to which the property held for every set. */
function largestSurvivedSize({ upTo }: SearchPlan, judgements: readonly SetJudgement[]): number {
  const smallest = judgements.find(({ verdict }) => verdict !== 'held');
  return smallest === undefined ? upTo : smallest.setRuns.set.length - 1;
}

function wasTried({ runs }: SetJudgement): boolean {
  return runs.some(({ outcome }) => outcome !== undefined);
}

function isComplete({ runs, verdict }: SetJudgement): boolean {
  return verdict !== 'not tested' && runs.every(({ outcome }) => outcome !== undefined);
}

function setResultOf(judgement: SetJudgement): SetResult {
  return {
    set: judgement.setRuns.set,
    verdict: judgement.verdict,
    recoveries: judgement.held.map(({ recovery }) => recovery),
    failingSeeds: failingSeedsOf(judgement),
  };
}

function counterexampleOfSet(judgement: SetJudgement, replay: Replay): Counterexample | undefined {
  const { setRuns, violated } = judgement;
  // Prefer a run that did not fail merely because the script's own machine was lost, as that could hide a real failure.
  const run = violated.find(({ ownMachine }) => ownMachine === undefined) ?? violated[0];
  return run && counterexampleOf(setRuns.set, run, conditionsOf(judgement, run), replay);
}

function counterexampleOf(
  set: FailureSet,
  run: Failure & RunIdentity & Pick<RunOutcome, 'zones'>,
  conditions: Conditions,
  replay: Replay,
): Counterexample {
  const { verdict, cause, causeKind, harm, hop, seed, faults, at, ownMachine } = run;
  return {
    set,
    verdict,
    cause,
    ...(causeKind && { causeKind }),
    ...(hop && { hop }),
    ...(harm && { harm }),
    seed,
    faults,
    ...zonesMember(run.zones),
    at,
    replay: replay(run),
    ...(ownMachine && { ownMachine }),
    ...conditions,
  };
}

/** The longest outage among the sets that are survived. */
function slowestRecoveryOf(judgements: readonly SetJudgement[], replay: Replay): SlowestRecovery | undefined {
  let slowest: SlowestRecovery | undefined;
  for (const { setRuns, verdict, held } of judgements) {
    if (verdict !== 'held') continue;
    for (const run of held) {
      const { recovery: time, seed, faults } = run;
      if (time > (slowest?.time ?? 0))
        slowest = { set: setRuns.set, time, runs: held.length, seed, faults, replay: replay(run) };
    }
  }
  return slowest;
}

function failingMoments(judgements: readonly SetJudgement[], replay: Replay): readonly FailingMoment[] {
  const moments: FailingMoment[] = [];
  for (const { setRuns, violated } of judgements) {
    for (const run of violated) {
      if (run.moment === undefined) continue;
      const { start, after } = run.moment;
      moments.push({ set: setRuns.set, seed: run.seed, start, after, cause: run.cause, replay: replay(run) });
    }
  }
  return moments.sort((one, other) => one.start - other.start);
}

function notesOnSets(text: string, judgements: readonly SetJudgement[]): readonly string[] {
  const untested = judgements.filter(({ verdict }) => verdict === 'not tested').flatMap(({ runs }) => runs);
  const failing = judgements
    .filter(({ violated }) => violated.length > 0)
    .map(({ setRuns, runs }) => ({ set: setRuns.set, runs }));
  return [...untestedNotes(text, untested), ...raceNotes(text, failing)];
}

/** One note, about the first run that has not tested the property. */
function untestedNotes(text: string, runs: SetRuns['runs']): readonly string[] {
  const [first, ...others] = runs.flatMap(({ outcome, faults, seed }) => {
    const failure = outcome && failureIn(outcome, text);
    if (failure === undefined) return [];
    const run = `"${outcome?.schedule ?? faults}" and seed ${seed}`;
    return `${JSON.stringify(text)} was not tested with ${run}: ${sentence(failure.cause)}`;
  });
  if (first === undefined) return [];
  return [others.length === 0 ? first : `${first} Nor in ${count(others.length, 'other run')}.`];
}

export function replayLine({ file, needsTypeScript, seedFormat }: SearchPlan, given: ReplayFlags): string {
  const flags = { ...given, seed: readSeed(given.seed, seedFormat) };
  if (!needsTypeScript) return runCommandLine(file, flags);
  return `replay: ${literalOf({ seed: flags.seed, faults: flags.faults })}, // an option of tolerance()`;
}

export function sentence(text: string): string {
  return /[.?!]$/.test(text) ? text : `${text}.`;
}
