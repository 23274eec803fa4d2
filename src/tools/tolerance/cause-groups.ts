// Groups the counterexamples of a tolerance search by their cause, across properties, so that a report states
// each cause once. A counterexample is a minimal set of machines or zones whose failure breaks a property.

import { type Group, groupsOf } from '../../lab/base/groups.ts';
import { isProperSubsequence } from '../../lab/base/subsets.ts';
import { compareSets } from './plan.ts';
import type { Counterexample, FileTolerance, PropertyTolerance, SearchScope } from './result.ts';
import { groupSequences, groupSets } from './set-groups.ts';
import { memberNames } from './text.ts';

/** A property, and one of the minimal sets that break it. */
export interface Breakage {
  /** The property, with the search's results for it. */
  readonly answer: PropertyTolerance;
  readonly example: Counterexample;
}

/**
 * Sets of one size that break the same properties for one reason. The exception is a group that fails only
 * with some placements of the tasks: each of its sets breaks at least one of the properties.
 */
export interface CauseGroup {
  /** Such as `any 2 of manager1, manager2, manager3`. Empty for a failure without any fault. */
  readonly sets: readonly string[];
  readonly breakages: Group<Breakage>;
}

export function causeGroups(
  properties: readonly PropertyTolerance[],
  scope: SearchScope,
): readonly CauseGroup[] {
  const all = properties.flatMap((answer) => answer.counterexamples.map((example) => ({ answer, example })));
  return groupsOf(all, causeKey)
    .flatMap((ofOneCause) => groupsOf(withoutImplied(ofOneCause), conditionKey))
    .flatMap(splitByBrokenProperties)
    .sort(compareGroups)
    .map((breakages) => ({ sets: describeSets(breakages, scope), breakages }));
}

/** Joins the groups whose sets, of any size, fail in the same way. A report counts each result as one cause. */
export function causesOf({ properties, search }: FileTolerance): readonly Group<CauseGroup>[] {
  return groupsOf(causeGroups(properties, search), ({ breakages: [{ example }] }) => [
    example.set.length === 0,
    example.causeKind ?? example.cause,
  ]);
}

/** Equal for breakages with the same cause. */
function causeKey({ example }: Breakage): unknown {
  const { set, verdict, cause, causeKind, ownMachine } = example;
  // All commands that failed because the script's own machine was lost have one cause.
  if (ownMachine !== undefined) return [verdict, ownMachine];
  // Compare by the text of the cause if no fault was injected, or the kind of cause is unknown.
  if (set.length === 0 || causeKind === undefined) return [verdict, cause];
  return [verdict, causeKind];
}

/** Equal for breakages that need as many failures, under the same conditions. */
function conditionKey({ example }: Breakage): unknown {
  return [example.set.length, example.dependsOnPlacement, example.dependsOnLeader, example.dependsOnMoment];
}

/**
 * Leaves out a set that fails only with some placements if it adds nothing: smaller sets of the same cause
 * already name its property, and some of its machines. If losing worker1 can break web, then losing worker1
 * and worker2 is not listed for db, provided that some other single machine can break db.
 */
function withoutImplied(ofOneCause: readonly Breakage[]): readonly Breakage[] {
  return ofOneCause.filter(({ answer, example: { set, dependsOnPlacement } }) => {
    if (!dependsOnPlacement) return true;
    const smaller = ofOneCause.filter(({ example }) => example.set.length < set.length);
    const namesProperty = smaller.some((other) => other.answer === answer);
    const namesMachines = smaller.some(({ example }) => isProperSubsequence(example.set, set));
    return !(namesProperty && namesMachines);
  });
}

/** Keeps sets together only if they break the same properties, unless chance decides which they break. */
function splitByBrokenProperties(alike: Group<Breakage>): readonly Group<Breakage>[] {
  if (alike[0].example.dependsOnPlacement) return [alike];
  const bySet = groupsOf(alike, ({ example }) => example.set);
  const byProperties = groupsOf(bySet, (ofOneSet) => ofOneSet.map(({ answer }) => answer.property));
  return byProperties.map(([first, ...rest]) => [...first, ...rest.flat()]);
}

/** Smallest sets first, and among those the loss of data. */
function compareGroups([{ example: one }]: Group<Breakage>, [{ example: other }]: Group<Breakage>): number {
  if (one.set.length !== other.set.length) return one.set.length - other.set.length;
  return Number(other.causeKind === 'data lost') - Number(one.causeKind === 'data lost');
}

function describeSets(breakages: Group<Breakage>, scope: SearchScope): readonly string[] {
  if (breakages[0].example.set.length === 0) return [];
  const sets = groupsOf(breakages, ({ example }) => example.set)
    .map(([{ example }]) => example.set)
    .sort(compareSets)
    .map((set) => memberNames(set, scope));
  const candidates = memberNames(scope.candidates, scope);
  const groups = scope.inTurn ? groupSequences(sets, candidates) : groupSets(sets, candidates);
  return groups.map(({ text }) => text);
}
