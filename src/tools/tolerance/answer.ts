// The answer of a search. The judge gives the verdict of each set, and the evidence of all sets together. This
// finds the minimal sets among those verdicts.

import { literalOf } from '../../lab/base/literal.ts';
import { compareNames } from '../../lab/base/name-order.ts';
import { isProperSubsequence } from '../../lab/base/subsets.ts';
import { count } from '../../lab/base/wording.ts';
import type { ReplayFlags } from '../run/command-line.ts';
import { runCommandLine } from '../run/command-line.ts';
import { notSimulatedIn } from '../run/not-simulated.ts';
import { caveatsMember, caveatsOf } from '../sweep/caveats.ts';
import {
  type Gap,
  type Judgement,
  judge,
  ownCaveats,
  type PropertyEvidence,
  type Tally,
  type Verdict,
} from '../sweep/judge.ts';
import { openObligations } from '../sweep/obligations.ts';
import { type Failure, isFailure, type RunOutcome } from '../sweep/outcome.ts';
import { type RunIdentity, readRunName } from '../sweep/run-name.ts';
import { closerRuns } from './closer-look.ts';
import {
  compareSets,
  countAllSets,
  countMoments,
  failureIn,
  type PlannedRun,
  type PropertyPlan,
  runsOf,
  type SearchPlan,
  setsIn,
  verdictFor,
  workloadProperty,
} from './plan.ts';
import type {
  Answer,
  Counterexample,
  FailingMoment,
  FailureSet,
  FileTolerance,
  PropertyTolerance,
  SetResult,
  SlowestRecovery,
  ToleranceReport,
} from './result.ts';
import { slowSideNotes, withSlowSide } from './slow-side.ts';

/** Whether a report shows that so many failures are tolerated. */
export function verdictOf({ tolerates, complete, properties }: ToleranceReport, required = 0): Verdict {
  const examples = properties.flatMap(({ counterexamples }) => counterexamples);
  if (examples.some(({ set, verdict }) => verdict === 'violated' && set.length <= required))
    return 'violated';
  return complete && tolerates >= required ? 'held' : 'not tested';
}

export function reportOf(files: readonly FileTolerance[]): ToleranceReport {
  return { ...worstOf(files), properties: files.flatMap(({ properties }) => properties), files };
}

interface SetRuns {
  readonly set: FailureSet;
  readonly runs: readonly (PlannedRun & { readonly outcome: RunOutcome | undefined })[];
  /** Those of a closer look at one property. */
  readonly closer: SetRuns['runs'];
}

/** @param problems why runs are missing */
export function answerOf(
  plan: SearchPlan,
  outcomes: readonly RunOutcome[],
  problems: readonly string[] = [],
): FileTolerance {
  const { name, fault, inTurn, by, candidates, upTo, seeds, hasDefaultProperties } = plan;
  const byName = new Map(outcomes.map((outcome) => [outcome.run, outcome]));
  const withOutcome = (run: PlannedRun) => ({ ...run, outcome: byName.get(run.name) });
  const all = Array.from(setsIn(plan), (set) => ({
    set,
    runs: withSlowSide(runsOf(plan, set), byName).map(withOutcome),
  }));
  const answers = propertiesOf(plan, outcomes).map((property) =>
    propertyAnswer(
      plan,
      property,
      all.map(({ set, runs }) => ({
        set,
        runs,
        closer: closerRuns(plan, property, runs, byName).map(withOutcome),
      })),
    ),
  );
  const given = answers.map(({ answer }) => answer);
  // A default property that the user has put out of reach does not hold back those that were exposed.
  const isExcused =
    hasDefaultProperties && !plan.hasUnlabelled && given.some(({ exposed = 0 }) => exposed > 0);
  const properties = given.map((each) =>
    each.exposed === 0 && !isExcused ? { ...each, tolerates: Math.min(each.tolerates, 0) } : each,
  );
  const needed = all.filter(({ set }) => properties.some((each) => !isSkipped(set, each.minimalFailures)));
  const closer = answers.flatMap((each) => each.closer);
  const runs = [...needed.flatMap((each) => each.runs), ...closer.flatMap((each) => each.closer)];
  const made = judgeRuns(runs, [], true).outcomes;
  const evidence = answers.flatMap((each) => each.evidence);
  const gaps = [
    ...answers.flatMap((each) => each.gaps),
    ...openObligations(evidence),
    ...ownCaveats(evidence, made),
  ];
  // A property that fails for some sets holds for others, so what it assumes still counts.
  const tolerated = evidence.map((each) => ({ ...each, failed: 0 }));
  const leaders = seeds[0]?.settled?.leaders ?? [];
  const placementSeeds = plan.furtherPlacements?.map(({ seed }) => seed) ?? [];
  const momentSeeds = seeds.flatMap(({ seed, moments }) => (moments === undefined ? [] : seed));
  return {
    file: name,
    ...worstOf(properties),
    search: {
      fault,
      ...(inTurn && { inTurn }),
      ...(leaders.length > 1 && { leaders: leaders.toSorted(compareNames) }),
      ...(by !== undefined && { by }),
      ...(plan.staysUp && { staysUp: plan.staysUp }),
      candidates,
      upTo,
      seeds: seeds.map(({ seed }) => seed),
      sets: {
        total: countAllSets(plan),
        tried: needed.filter((each) => each.runs.every(({ outcome }) => outcome !== undefined)).length,
        skipped: all.length - needed.length,
      },
      ...(momentSeeds.length > 0 && { moments: { count: countMoments(plan), seeds: momentSeeds } }),
      runs: made.length,
      ...(placementSeeds.length > 0 && { placementSeeds }),
      ...(closer.length > 0 && {
        closerLook: {
          sets: new Set(closer.map(({ set }) => set)).size,
          seeds: closer.reduce((most, each) => Math.max(most, each.closer.length), 0),
        },
      }),
      hasDefaultProperties,
      ...(plan.guesses && { guesses: plan.guesses }),
      ...(plan.addresses && { addresses: plan.addresses }),
    },
    properties,
    notes: [
      ...plan.notes,
      ...[...answers.flatMap(({ notes }) => notes), ...problems].map(sentence),
      ...failedCommandNotes(plan, made),
    ],
    ...notSimulatedIn(made),
    ...caveatsMember(caveatsOf({ outcomes: made, properties: tolerated, notes: gaps }, plan.guesses)),
  };
}

/** Release 0.4.0 did not plan to judge a workload without assertions, but recorded its failures. */
function propertiesOf({ properties }: SearchPlan, outcomes: readonly RunOutcome[]): readonly PropertyPlan[] {
  const [first] = properties;
  const isPlanned = properties.some(({ text }) => text === workloadProperty);
  if (first === undefined || isPlanned || !outcomes.some(({ workload }) => isFailure(workload)))
    return properties;
  return [...properties, { text: workloadProperty, within: 0, flags: first.flags }];
}

/** @param isPart the runs are those of one set, which need not expose a property */
function judgeRuns(runs: SetRuns['runs'], texts: readonly string[], isPart: boolean): Judgement {
  const properties = texts.filter((text) => text !== workloadProperty);
  return judge(
    { runs: runs.map(({ name }) => name), properties, isUnderFaults: true, isPart },
    runs.flatMap(({ outcome }) => outcome ?? []),
  );
}

function tallyFor({ properties, workload }: Judgement, text: string): Tally {
  return properties.find(({ property }) => property === text) ?? workload;
}

function isSkipped(set: FailureSet, failing: readonly FailureSet[]): boolean {
  return failing.some((other) => isProperSubsequence(other, set));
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

function propertyAnswer(
  plan: SearchPlan,
  property: PropertyPlan,
  all: readonly SetRuns[],
): {
  readonly answer: PropertyTolerance;
  /** A property that tolerates some failures counts as held, so that it keeps its caveats. */
  readonly evidence: readonly PropertyEvidence[];
  /** Without the open obligations, which several properties may share. */
  readonly gaps: readonly Gap[];
  readonly notes: readonly string[];
  /** The sets that got a closer look. */
  readonly closer: readonly SetRuns[];
} {
  const { text, within, baseline, flags } = property;
  const replayOf = ({ seed, faults }: RunIdentity): string => replayLine(plan, { ...flags, seed, faults });
  const exampleOf = (set: FailureSet, run: Failure & RunIdentity) => {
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
      at,
      replay: replayOf(run),
      ...(ownMachine && { ownMachine }),
    };
  };
  const counterexamples: Counterexample[] = [];
  if (baseline !== undefined)
    counterexamples.push({
      ...exampleOf([], baseline),
      dependsOnPlacement: false,
      dependsOnLeader: false,
      dependsOnMoment: false,
    });
  const minimalFailures = counterexamples.map(({ set }) => set);
  const sets: SetResult[] = [];
  const moments: FailingMoment[] = [];
  let slowestRecovery: SlowestRecovery | undefined;
  let tolerates = baseline === undefined ? plan.upTo : -1;
  let complete = baseline?.verdict !== 'not tested';
  const counted: SetRuns['runs'][number][] = [];
  const closer: SetRuns[] = [];
  for (const each of all) {
    const { set } = each;
    if (isSkipped(set, minimalFailures)) continue;
    if (each.closer.length > 0) closer.push(each);
    // A closer look may have the seed of a further placement.
    const runs = [...new Map([...each.runs, ...each.closer].map((run) => [run.name, run])).values()];
    counted.push(...runs);
    const judged = runs.flatMap(({ outcome, ...run }) =>
      outcome ? { ...run, faults: outcome.schedule ?? run.faults, ...verdictFor(outcome, text) } : [],
    );
    const held = judged.flatMap((run) => (run.verdict === 'held' ? run : []));
    const violated = judged.flatMap((run) => (run.verdict === 'violated' ? run : []));
    // A failure that the script's own machine explains must not hide another.
    const first = violated.find(({ ownMachine }) => ownMachine === undefined) ?? violated[0];
    const failingSeeds = [...new Set(violated.map(({ seed }) => seed))];
    const { verdict } = tallyFor(judgeRuns(runs, [text], true), text);
    if (verdict !== 'held') tolerates = Math.min(tolerates, set.length - 1);
    if (judged.length < runs.length || verdict === 'not tested') complete = false;
    if (judged.length > 0)
      sets.push({ set, verdict, recoveries: held.map(({ recovery }) => recovery), failingSeeds });
    for (const { recovery: time, seed, faults } of verdict === 'held' ? held : [])
      if (time > (slowestRecovery?.time ?? 0))
        slowestRecovery = { set, time, runs: held.length, seed, faults, replay: replayOf({ seed, faults }) };
    if (first === undefined) continue;
    const dependsOnMoment = first.moment !== undefined;
    const dependsOnLeader =
      first.hitsLeader !== undefined && violated.every(({ hitsLeader }) => hitsLeader === first.hitsLeader);
    const comparable = held.filter(
      ({ moment, hitsLeader }) =>
        (moment !== undefined) === dependsOnMoment && hitsLeader === first.hitsLeader,
    );
    const dependsOnPlacement = comparable.some(({ seed }) => !failingSeeds.includes(seed));
    minimalFailures.push(set);
    counterexamples.push({ ...exampleOf(set, first), dependsOnPlacement, dependsOnLeader, dependsOnMoment });
    for (const run of violated)
      if (run.moment !== undefined) {
        const { start, after } = run.moment;
        moments.push({ set, seed: run.seed, start, after, cause: run.cause, replay: replayOf(run) });
      }
  }
  const whole = judgeRuns(counted, [text], false);
  const { exposed, assumes, assumesBoot } = whole.properties[0] ?? {};
  const lacks = whole.problems.filter(({ subject }) => subject === text);
  if (lacks.length > 0) [tolerates, complete] = [Math.min(tolerates, 0), false];
  const answer = {
    file: plan.name,
    property: text,
    within,
    tolerates,
    minimalFailures,
    complete,
    counterexamples,
    ...(slowestRecovery && { slowestRecovery }),
    runs: whole.outcomes.length,
    ...(exposed !== undefined && { exposed }),
    ...(assumes !== undefined && { assumes }),
    ...(assumesBoot && { assumesBoot }),
    sets,
    ...(plan.seeds.some((seed) => seed.moments) && {
      moments: moments.sort((one, other) => one.start - other.start),
    }),
  };
  const open = new Set(sets.filter(({ verdict }) => verdict === 'not tested').map(({ set }) => set));
  const untested = untestedNotes(
    text,
    all.flatMap((each) => (open.has(each.set) ? [...each.runs, ...each.closer] : [])),
  );
  const failing = all.flatMap(({ set, runs, closer }) =>
    minimalFailures.includes(set) ? { set, runs: [...runs, ...closer] } : [],
  );
  const gaps = whole.notes.filter(({ subject, properties }) => subject === text && properties === undefined);
  return {
    answer,
    closer,
    evidence: whole.properties.map((each) => (tolerates > 0 ? { ...each, verdict: 'held' } : each)),
    gaps,
    notes: [
      ...[...lacks, ...gaps].map(({ message }) => message),
      ...untested,
      ...slowSideNotes(text, failing),
    ],
  };
}

function replayLine({ file, needsTypeScript }: SearchPlan, flags: ReplayFlags): string {
  if (!needsTypeScript) return runCommandLine(file, flags);
  return `replay: ${literalOf({ seed: flags.seed, faults: flags.faults })}, // an option of tolerance()`;
}

function failedCommandNotes(plan: SearchPlan, outcomes: readonly RunOutcome[]): readonly string[] {
  const commands = new Set(outcomes.flatMap(({ failedCommands = [] }) => failedCommands));
  return Array.from(commands, (command) => {
    const runs = outcomes.filter(({ failedCommands }) => failedCommands?.includes(command));
    const replay = replayLine(plan, {
      ...plan.properties.at(-1)?.flags,
      ...readRunName(runs[0]?.run ?? ''),
      ...(runs[0]?.schedule !== undefined && { faults: runs[0].schedule }),
    });
    return `${command} failed without stopping the workload in ${count(runs.length, 'run')}, such as: ${replay}`;
  });
}

function untestedNotes(text: string, runs: SetRuns['runs']): readonly string[] {
  const notes = runs.flatMap(({ outcome, faults, seed }) => {
    const failure = outcome && failureIn(outcome, text);
    if (failure === undefined) return [];
    return `${JSON.stringify(text)} was not tested with "${outcome?.schedule ?? faults}" and seed ${seed}: ${sentence(failure.cause)}`;
  });
  return notes
    .slice(0, 1)
    .map((note) => (notes.length === 1 ? note : `${note} Nor in ${count(notes.length - 1, 'other run')}.`));
}

function sentence(text: string): string {
  return /[.?!]$/.test(text) ? text : `${text}.`;
}
