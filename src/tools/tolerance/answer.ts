// Builds the answer of a tolerance search for a file: how many failures its weakest property tolerates, and
// what was tried. A "set" is a set of machines or zones that fail. A near miss is a run whose recovery came
// close to the time limit. The same faults are then run again with further seeds.

import { groupsOf } from '../../lab/base/groups.ts';
import { compareNames } from '../../lab/base/name-order.ts';
import { count } from '../../lab/base/wording.ts';
import { notSimulatedIn } from '../run/not-simulated.ts';
import { countAllSets, countMoments, type PlannedRun, runsOf, setsIn } from '../search/cases/named-sets.ts';
import { caveatsMember, caveatsOf } from '../sweep/caveats.ts';
import type { Verdict } from '../sweep/evidence.ts';
import { nearLimitGaps, ownCaveats, unexposedAssertions } from '../sweep/gaps.ts';
import { openObligations } from '../sweep/obligations.ts';
import { isFailure, type RunOutcome } from '../sweep/outcome.ts';
import { readRunName } from '../sweep/run-name.ts';
import { compareSets, type PropertyPlan, type SearchPlan, workloadProperty } from './plan.ts';
import { propertyAnswer, replayLine, sentence } from './property-answer.ts';
import { withRaceRepeats } from './race-repeats.ts';
import type { Answer, FailureSet, FileTolerance, ToleranceReport } from './result.ts';
import { isSkipped, judgeRuns } from './set-judgement.ts';
import { bailNote } from './text.ts';

/** Whether a report shows that `required` failures are tolerated. */
export function verdictOf(
  { tolerates, complete, properties, files }: ToleranceReport,
  required = 0,
): Verdict {
  const hasBailed = files.some(({ search }) => search.hasBailed);
  const examples = properties.flatMap(({ counterexamples }) => counterexamples);
  if (examples.some(({ set, verdict }) => verdict === 'violated' && (hasBailed || set.length <= required)))
    return 'violated';
  return complete && tolerates >= required ? 'held' : 'not tested';
}

export function reportOf(files: readonly FileTolerance[]): ToleranceReport {
  return { ...worstOf(files), properties: files.flatMap(({ properties }) => properties), files };
}

/** @param problems why runs are missing, apart from `--bail` */
export function answerOf(
  plan: SearchPlan,
  outcomes: readonly RunOutcome[],
  problems: readonly string[] = [],
  hasBailed = false,
): FileTolerance {
  const isCutShort = hasBailed || problems.length > 0;
  const { name, fault, inTurn, by, candidates, upTo, seeds, hasDefaultProperties } = plan;
  const byName = new Map(outcomes.map((outcome) => [outcome.run, outcome]));
  const withOutcome = (run: PlannedRun) => ({ ...run, outcome: byName.get(run.name) });
  // Recognize the runs for near misses by their seeds, because which of them were made depends on the outcomes.
  const nearMissSeeds = new Set(plan.closerSeeds);
  const nearMissRuns = [...byName.values()]
    .map((outcome) => ({ ...readRunName(outcome.run), outcome }))
    .filter(({ seed }) => nearMissSeeds.has(seed));
  const nearMissesByFaults = new Map(
    groupsOf(nearMissRuns, ({ faults }) => faults).map((alike) => [alike[0].faults, alike]),
  );
  const allSets = Array.from(setsIn(plan), (set) => {
    const runs = withRaceRepeats(runsOf(plan, set), byName).map(withOutcome);
    const nearMisses = groupsOf(runs, ({ faults }) => faults)
      .flatMap(([run]) =>
        (nearMissesByFaults.get(run.faults) ?? []).map((each) => ({
          ...run,
          ...each,
          name: each.outcome.run,
        })),
      )
      .filter(({ name }) => runs.every((run) => run.name !== name));
    return { set, runs, nearMisses };
  });
  const answers = propertiesOf(plan, outcomes).map((property) =>
    propertyAnswer(plan, property, allSets, isCutShort),
  );
  const uncapped = answers.map(({ answer }) => ({
    ...answer,
    complete: answer.complete && !isCutShort,
  }));
  // A property tolerates at most 0 if it was never exposed: no fault hit a machine that it depends on.
  // Default properties are excused if the user's options put them out of reach, and another one was exposed.
  const isExcused =
    hasDefaultProperties && !plan.hasUnlabelled && uncapped.some(({ exposed = 0 }) => exposed > 0);
  const properties = uncapped.map((each) =>
    each.exposed === 0 && !isExcused ? { ...each, tolerates: Math.min(each.tolerates, 0) } : each,
  );
  const neededSets = allSets.filter(({ set }) =>
    properties.some((each) => !isSkipped(set, each.minimalFailures)),
  );
  // One run settles a set that fails, even if `--bail` has cancelled its other runs.
  const hasFailed = (set: FailureSet): boolean =>
    properties.some(({ minimalFailures }) => minimalFailures.some((each) => each.join() === set.join()));
  const untried = neededSets.flatMap(({ set, runs }) =>
    runs.every(({ outcome }) => outcome) || hasFailed(set) ? [] : [set],
  );
  const nearMissSets = answers.flatMap((each) => each.nearMisses);
  const runs = [
    ...neededSets.flatMap((each) => each.runs),
    ...nearMissSets.flatMap((each) => each.nearMisses),
  ];
  const made = judgeRuns(runs, [], true).outcomes;
  const evidence = answers.flatMap((each) => each.evidence);
  const gaps = [
    ...answers.flatMap((each) => each.gaps),
    ...openObligations(evidence),
    ...unexposedAssertions(made),
    ...ownCaveats(evidence, made),
    ...properties.flatMap((each) => nearLimitGaps(each.property, each.within, each.slowestRecovery?.time)),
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
        tried: neededSets.length - untried.length,
        skipped: allSets.length - neededSets.length,
      },
      ...(hasBailed && { hasBailed }),
      ...(momentSeeds.length > 0 && { moments: { count: countMoments(plan), seeds: momentSeeds } }),
      runs: made.length,
      ...(placementSeeds.length > 0 && { placementSeeds }),
      ...(nearMissSets.length > 0 && {
        closerLook: {
          sets: new Set(nearMissSets.map(({ set }) => set)).size,
          seeds: nearMissSets.reduce((most, each) => Math.max(most, each.nearMisses.length), 0),
        },
      }),
      hasDefaultProperties,
      ...(plan.guesses && { guesses: plan.guesses }),
      ...(plan.addresses && { addresses: plan.addresses }),
    },
    properties,
    notes: [
      ...(hasBailed ? [bailNote(plan, untried)] : []),
      ...plan.notes,
      ...[...answers.flatMap(({ notes }) => notes), ...problems].map(sentence),
      ...failedCommandNotes(plan, made),
    ],
    ...notSimulatedIn(made),
    ...caveatsMember(caveatsOf({ outcomes: made, properties: tolerated, notes: gaps }, plan.guesses)),
  };
}

/** A stored shard may record failures of the workload, although its plan does not list the workload. */
function propertiesOf({ properties }: SearchPlan, outcomes: readonly RunOutcome[]): readonly PropertyPlan[] {
  const [first] = properties;
  const isPlanned = properties.some(({ text }) => text === workloadProperty);
  if (first === undefined || isPlanned || !outcomes.some(({ workload }) => isFailure(workload)))
    return properties;
  return [...properties, { text: workloadProperty, within: 0, flags: first.flags }];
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
