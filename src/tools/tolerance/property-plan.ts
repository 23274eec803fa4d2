// Plans `swarmlab tolerance` for one property: finds out whether the property holds without faults, and chooses the
// `swarmlab run` flags that replay its runs. A baseline is the run of one seed without faults.

import { parseProperty } from '../../lab/properties/conditions/parse.ts';
import type { PropertyResult } from '../../lab/properties/result.ts';
import { scheduleText } from '../../lab/session/faults/schedule.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { quorumProperty } from '../project/properties.ts';
import { optionsOf, type SourceSpec } from '../project/source.ts';
import type { Failure } from '../sweep/outcome.ts';
import type { RunIdentity } from '../sweep/run-name.ts';
import type { Baseline } from './baseline.ts';
import { failureIn, type PropertyPlan, type SearchPlan, workloadProperty } from './plan.ts';

export type SeedBaseline = Baseline & { readonly seed: string };

/** What the plans of all properties of a search share. */
export interface PropertyContext extends Pick<SearchPlan, 'inTurn' | 'fault'> {
  readonly spec: Partial<SourceSpec>;
  readonly baselines: readonly SeedBaseline[];
  /** The properties that the search states besides the file's own. */
  readonly added: readonly string[];
  /** The properties that `swarmlab run` states by itself if it is given none. */
  readonly implied: readonly string[];
}

export function propertyPlan(text: string, context: PropertyContext): PropertyPlan {
  const results = context.baselines.flatMap(({ checked }) => checked.run.session.properties.results);
  const [baseline] = context.baselines.flatMap((each) => failureWithoutFaults(text, each) ?? []);
  return {
    text,
    within: results.find((each) => each.text === text)?.within ?? 0,
    flags: replayFlags(text, results, context),
    ...(baseline && { baseline }),
  };
}

/** The fewest flags with which `swarmlab run` repeats a run of the search, as far as this property goes. */
function replayFlags(
  text: string,
  results: readonly PropertyResult[],
  { spec, baselines, added, implied, inTurn, fault }: PropertyContext,
): PropertyPlan['flags'] {
  // A property can change a run, by sending requests or by making it longer. If no property does, the replay needs to
  // state only this property.
  const isEventual = results.some(({ operator }) => operator === 'eventually');
  const intrudingKinds = ['responds', 'success', ...(spec.project ? [] : ['keeps its data'])];
  const intrudes = (each: string): boolean => intrudingKinds.includes(parseProperty(each).condition.kind);
  const standsAlone = !isEventual && added.includes(text) && !added.some(intrudes);
  const stated = standsAlone ? [text] : added;

  // The default quorum property of `swarmlab run` has a longer limit. That matters only if managers can return.
  const isQuorum = text === quorumProperty(baselines[0]?.checked.run.session.swarm.machines);
  const needsOwnLimit = isQuorum && (fault !== 'crash' || inTurn !== undefined);
  const isImplied = equalData(stated, implied) && !needsOwnLimit;

  // Another property, or the workload itself, could fail first and end the replay.
  const hasOthers =
    stated.length > 1 || results.some((each) => each.text !== text && !added.includes(each.text));
  const hasMoments = !inTurn && baselines.some(({ moments }) => moments !== undefined);
  return {
    ...optionsOf(spec),
    property: isImplied ? [] : stated,
    keepGoing: hasOthers || hasMoments,
    repair: !isEventual,
  };
}

/** How the property fails without faults. Undefined if it holds, and is still monitored when faults begin. */
function failureWithoutFaults(
  text: string,
  { seed, first: { start, ended }, checked, outcome, repeats }: SeedBaseline,
): (Failure & RunIdentity) | undefined {
  const run = { seed, faults: scheduleText({ faults: [], ...(start > 0 && { until: start }) }) };
  const failure = failureIn(outcome, text);
  if (failure !== undefined) return { ...failure, ...run };

  for (const repeat of repeats) {
    const onHarmfulSide = failureIn(repeat, text);
    if (onHarmfulSide !== undefined) return { ...onHarmfulSide, seed, faults: repeat.run };
  }
  const { properties, swarm } = checked.run.session;
  const stillApplies = properties.results.some((each) => each.text === text && !ended.includes(each));
  if (stillApplies || text === workloadProperty) return undefined;
  return { verdict: 'not tested', at: swarm.world.now, cause: 'it ends before faults begin', ...run };
}
