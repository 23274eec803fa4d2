// Names many sets of machines in few words, such as `any 2 of manager1, manager2, manager3`.

import { countSequences, countSets } from '../../lab/base/subsets.ts';
import { assert } from '../../simulation/sim/assert.ts';
import type { FailureSet } from './result.ts';

/** Sets that one phrase describes exactly. */
export interface SetGroup {
  readonly text: string;
  readonly sets: readonly FailureSet[];
}

/**
 * Covers the sets greedily: each group is the largest that contains the first set not yet covered.
 * @param sets of one size, and not empty
 * @param candidates all names that a set can have, in the order in which texts list them
 */
export function groupSets(sets: readonly FailureSet[], candidates: readonly string[]): readonly SetGroup[] {
  const [first] = sets;
  if (first === undefined) return [];
  assert(first.length > 0, 'a set to group has a member');
  const group = fixedMemberChoices(first)
    .map((fixed) => groupAround(first, fixed, sets, candidates))
    .reduce((largest, each) => (each.sets.length > largest.sets.length ? each : largest));
  const uncovered = sets.filter((set) => !group.sets.includes(set));
  return [group, ...groupSets(uncovered, candidates)];
}

/** As `groupSets`, for machines that fail in turn. Only sequences that fail in every order are grouped. */
export function groupSequences(
  sequences: readonly FailureSet[],
  candidates: readonly string[],
): readonly SetGroup[] {
  const ordersOf = (set: FailureSet): readonly FailureSet[] =>
    sequences.filter((other) => other.every((name) => set.includes(name)));
  const failsInAnyOrder = (set: FailureSet): boolean =>
    ordersOf(set).length === countSequences(set.length, set.length);

  // The first order stands for all of them.
  const unordered = sequences.filter((set) => failsInAnyOrder(set) && ordersOf(set)[0] === set);
  const inAnyOrder = groupSets(unordered, candidates).map(({ text, sets }) => ({
    text: sets[0]?.length === 1 ? text : `${text}, in any order`,
    sets: sets.flatMap(ordersOf),
  }));
  const inOneOrder = sequences
    .filter((set) => !failsInAnyOrder(set))
    .map((set) => ({ text: set.join(', then '), sets: [set] }));
  return [...inAnyOrder, ...inOneOrder];
}

/** The members that all sets of a group may have in common: none, one, or all but one. At least one varies. */
function fixedMemberChoices(set: FailureSet): readonly (readonly string[])[] {
  const one = set.map((name) => [name]);
  const allButOne = set.map((name) => set.filter((other) => other !== name));
  return [[], ...one, ...allButOne].filter((fixed) => fixed.length < set.length);
}

/** The group "`fixed` and any N of a pool" that contains `first`, with as large a pool as `sets` allow. */
function groupAround(
  first: FailureSet,
  fixed: readonly string[],
  sets: readonly FailureSet[],
  candidates: readonly string[],
): SetGroup {
  const varying = first.length - fixed.length;
  const setsFrom = (pool: readonly string[]): readonly FailureSet[] =>
    sets.filter(
      (set) =>
        fixed.every((name) => set.includes(name)) &&
        set.every((name) => fixed.includes(name) || pool.includes(name)),
    );

  const pool = first.filter((name) => !fixed.includes(name));
  for (const name of candidates) {
    if (first.includes(name)) continue;
    const hasEveryChoice = setsFrom([...pool, name]).length === countSets(pool.length + 1, varying);
    if (hasEveryChoice) pool.push(name);
  }
  if (pool.length === varying) return { text: first.join(', '), sets: [first] };

  const choice = `any ${varying} of ${candidates.filter((name) => pool.includes(name)).join(', ')}`;
  return { text: fixed.length === 0 ? choice : `${fixed.join(', ')} and ${choice}`, sets: setsFrom(pool) };
}
