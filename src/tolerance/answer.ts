// Derives the answer of a search from its plan and the outcomes of its runs, whatever their order, and however
// many are missing.

import { count } from '../base/wording.ts';
import { isProperSubset } from '../campaign/failure-sets.ts';
import { runCommandLine } from '../run/command-line.ts';
import {
  compareSets,
  countAllSets,
  countMoments,
  type PlannedRun,
  type PropertyPlan,
  type RunIdentity,
  runsOf,
  type SearchPlan,
  setsIn,
} from './plan.ts';
import type {
  Answer,
  Counterexample,
  FailingMoment,
  FailureSet,
  FileTolerance,
  PropertyTolerance,
  SetResult,
  ToleranceReport,
} from './result.ts';
import type { RunOutcome } from './runs.ts';
import type { Failure, Verdict } from './verdicts.ts';

export function reportOf(files: readonly FileTolerance[]): ToleranceReport {
  return { ...worstOf(files), properties: files.flatMap(({ properties }) => properties), files };
}

interface SetRuns {
  readonly set: FailureSet;
  readonly runs: readonly (PlannedRun & { readonly outcome: RunOutcome | undefined })[];
}

/** @param problems why runs are missing, as sentences */
export function answerOf(
  plan: SearchPlan,
  outcomes: readonly RunOutcome[],
  problems: readonly string[] = [],
): FileTolerance {
  const { name, fault, by, candidates, upTo, seeds, hasDefaultProperties } = plan;
  const byName = new Map(outcomes.map((outcome) => [outcome.run, outcome]));
  const all = Array.from(setsIn(plan), (set) => ({
    set,
    runs: runsOf(plan, set).map((run) => ({ ...run, outcome: byName.get(run.name) })),
  }));
  const properties = plan.properties.map((property, i) => propertyAnswer(plan, property, i, all));
  const needed = all.filter(({ set }) => properties.some((each) => !isSkipped(set, each.minimalFailures)));
  const runs = needed.flatMap((each) => each.runs).filter(({ outcome }) => outcome !== undefined);
  const momentSeeds = seeds.flatMap(({ seed, moments }) => (moments === undefined ? [] : seed));
  return {
    file: name,
    ...worstOf(properties),
    search: {
      fault,
      ...(by !== undefined && { by }),
      candidates,
      upTo,
      seeds: seeds.map(({ seed }) => seed),
      sets: {
        total: countAllSets(plan),
        tried: needed.filter((each) => each.runs.every(({ outcome }) => outcome !== undefined)).length,
        skipped: all.length - needed.length,
      },
      ...(momentSeeds.length > 0 && { moments: { count: countMoments(plan), seeds: momentSeeds } }),
      runs: runs.length,
      hasDefaultProperties,
    },
    properties,
    notes: [...plan.notes, ...workloadNotes(runs), ...untestedNotes(plan, properties, needed), ...problems],
  };
}

function isSkipped(set: FailureSet, failing: readonly FailureSet[]): boolean {
  return failing.some((other) => isProperSubset(other, set));
}

function worstOf(answers: readonly Answer[]): Answer {
  const failing = answers.flatMap(({ minimalFailures }) => minimalFailures);
  const distinct = [...new Map(failing.map((set) => [JSON.stringify(set), set])).values()];
  return {
    tolerates: Math.min(...answers.map(({ tolerates }) => tolerates)),
    minimalFailures: distinct.filter((set) => !isSkipped(set, distinct)).sort(compareSets),
    complete: answers.every(({ complete }) => complete),
  };
}

/** @param index the place of the property among the verdicts of an outcome */
function propertyAnswer(
  plan: SearchPlan,
  property: PropertyPlan,
  index: number,
  all: readonly SetRuns[],
): PropertyTolerance {
  const { text, within, baseline, flags } = property;
  const replayOf = ({ seed, faults }: RunIdentity): string =>
    runCommandLine(plan.file, { ...flags, seed, faults });
  const exampleOf = (set: FailureSet, run: Failure & RunIdentity) => {
    const { verdict, cause, seed, faults, at } = run;
    return { set, verdict, cause, seed, faults, at, replay: replayOf(run) };
  };
  const counterexamples: Counterexample[] = [];
  if (baseline !== undefined)
    counterexamples.push({ ...exampleOf([], baseline), dependsOnPlacement: false, dependsOnMoment: false });
  const minimalFailures = counterexamples.map(({ set }) => set);
  const sets: SetResult[] = [];
  const moments: FailingMoment[] = [];
  let tolerates = baseline === undefined ? plan.upTo : -1;
  let complete = baseline?.verdict !== 'not tested';
  for (const { set, runs } of all) {
    if (isSkipped(set, minimalFailures)) continue;
    const judged = runs.flatMap(({ outcome, ...run }) => {
      const verdict: Verdict | undefined = outcome?.verdicts[index];
      return verdict === undefined ? [] : { ...run, ...verdict };
    });
    const held = judged.flatMap((run) => (run.verdict === 'held' ? run : []));
    const violated = judged.flatMap((run) => (run.verdict === 'violated' ? run : []));
    const [first] = violated;
    const failingSeeds = [...new Set(violated.map(({ seed }) => seed))];
    const verdict = first?.verdict ?? (held.length === runs.length ? 'held' : 'not tested');
    if (verdict !== 'held') tolerates = Math.min(tolerates, set.length - 1);
    if (judged.length < runs.length || verdict === 'not tested') complete = false;
    if (judged.length > 0)
      sets.push({ set, verdict, recoveries: held.map(({ recovery }) => recovery), failingSeeds });
    if (first === undefined) continue;
    const dependsOnMoment = first.moment !== undefined;
    const comparable = held.filter(({ moment }) => (moment !== undefined) === dependsOnMoment);
    const dependsOnPlacement = comparable.some(({ seed }) => !failingSeeds.includes(seed));
    minimalFailures.push(set);
    counterexamples.push({ ...exampleOf(set, first), dependsOnPlacement, dependsOnMoment });
    for (const run of violated)
      if (run.moment !== undefined)
        moments.push({ set, seed: run.seed, ...run.moment, cause: run.cause, replay: replayOf(run) });
  }
  const slowestRecovery = slowestOf(sets);
  return {
    file: plan.name,
    property: text,
    within,
    tolerates,
    minimalFailures,
    complete,
    counterexamples,
    ...(slowestRecovery && { slowestRecovery }),
    sets,
    ...(plan.seeds.some((seed) => seed.moments) && {
      moments: moments.sort((one, other) => one.start - other.start),
    }),
  };
}

function slowestOf(sets: readonly SetResult[]): PropertyTolerance['slowestRecovery'] {
  let slowest: PropertyTolerance['slowestRecovery'];
  for (const { set, recoveries } of sets.filter(({ verdict }) => verdict === 'held'))
    for (const time of recoveries) if (time > (slowest?.time ?? 0)) slowest = { set, time };
  return slowest;
}

function workloadNotes(runs: SetRuns['runs']): readonly string[] {
  const failed = runs.filter(({ outcome }) => outcome?.workloadFailure !== undefined);
  const [first] = failed;
  if (first === undefined) return [];
  return [
    `The workload itself failed in ${count(failed.length, 'run')}, so its later lines were not tested there. With "${first.faults}" and seed ${first.seed}: ${sentence(first.outcome?.workloadFailure ?? '')}`,
  ];
}

function untestedNotes(
  plan: SearchPlan,
  properties: readonly PropertyTolerance[],
  needed: readonly SetRuns[],
): readonly string[] {
  return plan.properties.flatMap(({ text }, i) => {
    const open = new Set(
      properties[i]?.sets.filter(({ verdict }) => verdict === 'not tested').map(({ set }) => set),
    );
    const notes = needed
      .flatMap(({ set, runs }) => (open.has(set) ? runs : []))
      .flatMap(({ outcome, faults, seed }) => {
        const verdict = outcome?.verdicts[i];
        if (verdict?.verdict !== 'not tested') return [];
        return `${JSON.stringify(text)} was not tested with "${faults}" and seed ${seed}: ${sentence(verdict.cause)}`;
      });
    return notes
      .slice(0, 1)
      .map((note) => (notes.length === 1 ? note : `${note} Nor in ${count(notes.length - 1, 'other run')}.`));
  });
}

function sentence(text: string): string {
  return /[.?!]$/.test(text) ? text : `${text}.`;
}
