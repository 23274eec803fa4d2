// Groups the counterexamples of a search by their cause, across properties, and names their sets briefly.

import { type Group, groupsOf } from '../../lab/base/groups.ts';
import { countSequences, countSets, isProperSubsequence } from '../../lab/base/subsets.ts';
import { compareSets } from './plan.ts';
import type { Counterexample, FailureSet, PropertyTolerance, SearchScope } from './result.ts';

/** A minimal set of one property. */
export interface Breakage {
  readonly answer: PropertyTolerance;
  readonly example: Counterexample;
}

/** Sets of one size that break the same properties for one reason. If it depends on placement, each breaks some of them. */
export interface CauseGroup {
  /** Such as `any 2 of manager1, manager2, manager3`. */
  readonly sets: readonly string[];
  readonly breakages: Group<Breakage>;
}

/** Smallest sets first, and among those the loss of data. */
export function causeGroups(
  properties: readonly PropertyTolerance[],
  { candidates, inTurn }: SearchScope,
): readonly CauseGroup[] {
  const all = properties.flatMap((answer) => answer.counterexamples.map((example) => ({ answer, example })));
  const rank = ([{ example }]: Group<Breakage>) =>
    2 * example.set.length - Number(example.causeKind === 'data lost');
  return groupsOf(all, causeKey)
    .flatMap((alike) =>
      groupsOf(
        alike.filter((each) => !isImplied(each, alike)),
        conditionKey,
      ),
    )
    .flatMap((alike) => (alike[0].example.dependsOnPlacement ? [alike] : byBrokenProperties(alike)))
    .sort((one, other) => rank(one) - rank(other))
    .map((breakages) => {
      const sets = groupsOf(breakages, ({ example }) => example.set).map(([{ example }]) => example.set);
      const groups =
        sets[0]?.length === 0
          ? []
          : (inTurn ? groupSequences : groupSets)(sets.sort(compareSets), candidates);
      return { sets: groups.map(({ text }) => text), breakages };
    });
}

/** A failure without a fault, or of no known kind, is like another only if it reads the same. */
function causeKey({ example: { set, verdict, cause, causeKind, ownMachine } }: Breakage): unknown {
  return [verdict, ownMachine ?? (set.length === 0 ? cause : (causeKind ?? cause))];
}

function conditionKey({ example }: Breakage): unknown {
  return [example.set.length, example.dependsOnPlacement, example.dependsOnLeader, example.dependsOnMoment];
}

/** Whether the smaller sets of its cause already name its property, and a part of its set. */
function isImplied(
  { answer, example: { set, dependsOnPlacement } }: Breakage,
  alike: readonly Breakage[],
): boolean {
  const smaller = alike.filter(({ example }) => example.set.length < set.length);
  return (
    dependsOnPlacement &&
    smaller.some((other) => other.answer === answer) &&
    smaller.some(({ example }) => isProperSubsequence(example.set, set))
  );
}

function byBrokenProperties(alike: readonly Breakage[]): readonly Group<Breakage>[] {
  const bySet = groupsOf(alike, ({ example }) => example.set);
  return groupsOf(bySet, (own) => own.map(({ answer }) => answer.property)).map(([first, ...rest]) => [
    ...first,
    ...rest.flat(),
  ]);
}

/** Minimal sets that read as one. */
export interface SetGroup {
  /** Such as `any 2 of manager1, manager2, manager3`. */
  readonly text: string;
  readonly sets: readonly FailureSet[];
}

/** @param sets of one size */
export function groupSets(sets: readonly FailureSet[], candidates: readonly string[]): readonly SetGroup[] {
  const groups: SetGroup[] = [];
  for (let left = sets; left[0] !== undefined; ) {
    const [first] = left;
    // Either all members vary, or all but one, or only one.
    const fixed = [
      [],
      ...first.map((name) => [name]),
      ...first.map((name) => first.filter((other) => other !== name)),
    ];
    const group = fixed
      .filter(({ length }) => length < first.length)
      .map((names) => widen(first, names, left, candidates))
      .reduce((best, each) => (each.sets.length > best.sets.length ? each : best));
    groups.push(group);
    left = left.filter((set) => !group.sets.includes(set));
  }
  return groups;
}

/** Sequences that fail in every order are grouped as sets. The others stand alone. */
function groupSequences(
  sequences: readonly FailureSet[],
  candidates: readonly string[],
): readonly SetGroup[] {
  const ordersOf = (set: FailureSet) =>
    sequences.filter((other) => other.every((name) => set.includes(name)));
  const isAnyOrder = (set: FailureSet) => ordersOf(set).length === countSequences(set.length, set.length);
  const unordered = sequences.filter((set) => isAnyOrder(set) && ordersOf(set)[0] === set);
  return [
    ...groupSets(unordered, candidates).map(({ text, sets }) => ({
      text: sets[0]?.length === 1 ? text : `${text}, in any order`,
      sets: sets.flatMap(ordersOf),
    })),
    ...sequences.filter((set) => !isAnyOrder(set)).map((set) => ({ text: set.join(', then '), sets: [set] })),
  ];
}

/** The group around `first` in which the members other than `fixed` come from a pool that is as large as possible. */
function widen(
  first: FailureSet,
  fixed: readonly string[],
  sets: readonly FailureSet[],
  candidates: readonly string[],
): SetGroup {
  const size = first.length - fixed.length;
  const from = (pool: readonly string[]): readonly FailureSet[] =>
    sets.filter(
      (set) =>
        fixed.every((name) => set.includes(name)) &&
        set.every((name) => fixed.includes(name) || pool.includes(name)),
    );
  let pool = first.filter((name) => !fixed.includes(name));
  for (const name of candidates.filter((each) => !first.includes(each)))
    if (from([...pool, name]).length === countSets(pool.length + 1, size)) pool = [...pool, name];
  if (pool.length === size) return { text: first.join(', '), sets: [first] };
  const any = `any ${size} of ${candidates.filter((name) => pool.includes(name)).join(', ')}`;
  return { text: fixed.length === 0 ? any : `${fixed.join(', ')} and ${any}`, sets: from(pool) };
}
