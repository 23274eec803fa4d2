// The report of a tolerance search, for people.

import { countSequences, countSets } from '../../lab/base/subsets.ts';
import { aligned, count, listOf } from '../../lab/base/wording.ts';
import { timeText } from '../../lab/session/faults/schedule.ts';
import { lasts } from '../../simulation/faults/inject.ts';
import { kindOf } from '../../simulation/faults/kinds.ts';
import { millisecond, second } from '../../simulation/model/duration.ts';
import { notSimulatedLines } from '../run/not-simulated.ts';
import { printable } from '../stack-check/report/format.ts';
import { countAllSets, countMoments, countRuns, type SearchPlan } from './plan.ts';
import type {
  Answer,
  Counterexample,
  FailureSet,
  FileTolerance,
  PropertyTolerance,
  SearchScope,
  ToleranceFault,
  ToleranceReport,
} from './result.ts';

export function reportText({ files }: ToleranceReport): string {
  const parts = files.map((each): readonly string[] => [
    ...(files.length > 1 ? [`== ${each.file} ==`] : []),
    ...fileLines(each),
  ]);
  if (files.length > 1) parts.push(aligned(comparisonRows(files)));
  return parts.map((lines) => lines.map(printable).join('\n')).join('\n\n');
}

/** The files that have a counterexample. */
export function brokenFiles({ files }: ToleranceReport): readonly string[] {
  return files.flatMap(({ file, minimalFailures }) => (minimalFailures.length > 0 ? file : []));
}

/** What is printed before a search starts. */
export function announcement(plan: SearchPlan): string {
  const moments = countMoments(plan);
  const more = moments === 0 ? '' : `, and each ${unitOf(plan)} at ${count(moments, 'moment')}`;
  return `${plan.name}: up to ${count(countRuns(plan), 'run')} (${count(countAllSets(plan), nounOf(plan))} with ${count(plan.seeds.length, 'seed')}${more}), and more near a limit`;
}

function fileLines(file: FileTolerance): readonly string[] {
  const { search, properties, notes } = file;
  const heads = aligned(
    properties.map((each) => [each.property, toleratesText(each, search), recoveryText(each)]),
  );
  return [
    scopeText(search),
    ...(search.hasDefaultProperties
      ? ['No property was given, so these are the default ones. Set others with --property.']
      : []),
    '',
    ...properties.flatMap((each, i) => [
      heads[i] ?? '',
      ...failureLines(each, search),
      ...momentLines(each, search),
      ...[evidenceText(each)].filter((text) => text !== '').map((text) => `  ${text}`),
    ]),
    '',
    certaintyText(search),
    ...notes,
    ...notSimulatedLines(file),
  ];
}

const faultTexts: Record<ToleranceFault, string> = {
  crash: 'a crash',
  isolate: 'an isolation',
  drain: 'a drain',
  reboot: 'a reboot',
  'daemon-restart': 'a restart of the engine',
  restart: 'a crash and immediate restart',
  pause: 'a freeze',
  partition: 'a partition',
  'one-way': 'a one-way partition',
  clock: 'a wrong clock',
  'slow-link': 'a slow link',
  'lossy-link': 'a lossy link',
  'closed-port': 'a closed overlay port',
  'slow-disk': 'a slow disk',
};

function nounOf({ inTurn }: Pick<SearchScope, 'inTurn'>): string {
  return inTurn ? 'sequence' : 'set';
}

export function unitOf({ by }: Pick<SearchScope, 'by'>): string {
  return by ?? 'machine';
}

export function scopeText(search: SearchScope): string {
  const { sets, upTo, candidates, fault, inTurn, seeds } = search;
  const noun = nounOf(search);
  const length = inTurn?.duration === undefined ? ' that lasts' : ` of ${timeText(inTurn.duration)}`;
  const how = `${inTurn ? ', one at a time,' : ''} as ${faultTexts[fault]}${lasts(kindOf(fault)) ? length : ''}`;
  const which = `up to ${upTo} of ${count(candidates.length, unitOf(search))}${how}`;
  const each = `${seeds.length === 1 ? '' : 'each '}with ${count(seeds.length, 'seed')}`;
  const supersets = inTurn
    ? `${count(sets.skipped, noun)} with a failing one in it`
    : `${count(sets.skipped, 'superset')} of failing sets`;
  const skipped = sets.skipped === 0 ? '' : ` Skipped ${supersets}.`;
  if (sets.tried + sets.skipped === sets.total)
    return `Tried every ${noun} of ${which}: ${count(sets.tried, noun)}, ${each}.${skipped}`;
  return `Incomplete: tried ${sets.tried} of ${count(sets.total, noun)} of ${which}, ${each}.${skipped}`;
}

export function certaintyText(search: SearchScope): string {
  const { moments, inTurn, leaders, closerLook } = search;
  const enumerated = [
    `which ${unitOf(search)}s fail`,
    ...(inTurn ? ['in which order'] : []),
    ...(leaders ? ['whether the leader is among them'] : []),
    ...(moments
      ? [
          `when a single one does (${count(moments.count, 'moment')}, with ${count(moments.seeds.length, 'seed')})`,
        ]
      : []),
  ];
  const closer =
    closerLook &&
    ` ${count(closerLook.sets, nounOf(search))} came near a limit, and got up to ${closerLook.seeds} more seeds.`;
  const last = enumerated.length > 1 ? `, and ${enumerated.pop()}` : '';
  return `Enumerated: ${enumerated.join(', ')}${last}. Sampled: placement and message timing.${closer ?? ''}`;
}

/** Such as `tolerates any 2 machines`. */
export function toleratesText({ tolerates, minimalFailures }: Answer, search: SearchScope): string {
  if (tolerates < 0) return 'tolerates nothing';
  const unit = unitOf(search);
  const isExact = minimalFailures.some(({ length }) => length === tolerates + 1);
  if (tolerates === 0) return isExact ? `does not tolerate every single ${unit}` : 'no tolerance was shown';
  const beyond = tolerates < search.upTo ? ' (more is not shown)' : ' (no more were tried)';
  return `tolerates any ${count(tolerates, unit)}${search.inTurn && tolerates > 1 ? ' in turn' : ''}${isExact || tolerates === search.candidates.length ? '' : beyond}`;
}

/** Tenths of a second, rounded up. */
export function secondsText(time: number): string {
  return `${Math.ceil(time / (second / 10)) / 10} s`;
}

function recoveryText({ slowestRecovery: slowest }: PropertyTolerance): string {
  return slowest === undefined ? '' : `slowest recovery ${slowestText(slowest)}`;
}

/** Such as `16.3 s (manager1) in its 10 runs`. */
export function slowestText({ time, set, runs }: NonNullable<PropertyTolerance['slowestRecovery']>): string {
  return `${secondsText(time)} (${set.join(', ')}) in its ${count(runs, 'run')}`;
}

/** Such as `exposed in 12 of 82 runs`. Empty if there is nothing to say. */
export function evidenceText({ runs, exposed, assumes }: PropertyTolerance): string {
  return [
    ...(exposed === undefined || runs === 0 ? [] : [`exposed in ${exposed} of ${count(runs, 'run')}`]),
    ...(assumes === undefined ? [] : [`assumes ${assumes}`]),
  ].join('; ');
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

/** Minimal sets with the same cause, and the counterexample of the first. */
export interface FailureGroup extends SetGroup {
  readonly example: Counterexample;
}

/** Only for a property that holds without faults. */
export function failureGroups(
  { counterexamples }: PropertyTolerance,
  { candidates, inTurn }: SearchScope,
): readonly FailureGroup[] {
  const kinds = new Map<string, Counterexample[]>();
  for (const each of counterexamples) {
    const key = `${each.set.length}${conditionText(each)} ${withoutNames(each.cause, candidates)}`;
    kinds.set(key, [...(kinds.get(key) ?? []), each]);
  }
  return [...kinds.values()].flatMap((examples) =>
    (inTurn ? groupSequences : groupSets)(
      examples.map(({ set }) => set),
      candidates,
    ).flatMap((group) =>
      examples.filter(({ set }) => set === group.sets[0]).map((example) => ({ ...group, example })),
    ),
  );
}

/** The most groups that are listed for a property. */
const maxGroups = 8;

function failureLines(property: PropertyTolerance, search: SearchScope): readonly string[] {
  const [first] = property.counterexamples;
  if (first?.set.length === 0)
    return [`  ${first.verdict} even without a fault: ${first.cause}`, `    ${first.replay}`];
  const groups = failureGroups(property, search);
  const more = groups.slice(maxGroups).flatMap(({ sets }) => sets).length;
  return [
    ...groups
      .slice(0, maxGroups)
      .flatMap(({ text, example }) => [
        `  breaks with ${example.set.length}: ${text}${conditionText(example)}`,
        `    ${example.cause}`,
        `    ${example.replay}`,
      ]),
    ...(more === 0 ? [] : [`  and ${count(more, `more ${nounOf(search)}`)}; --json lists them all`]),
  ];
}

/** Causes that differ only in machines and numbers are the same. */
function withoutNames(cause: string, candidates: readonly string[]): string {
  return cause
    .split(/[\s,:]+/)
    .filter((word) => !candidates.includes(word) && !/\d/.test(word))
    .join(' ');
}

export function conditionText(example: Counterexample): string {
  const { dependsOnPlacement, dependsOnLeader, dependsOnMoment, ownMachine } = example;
  if (ownMachine !== undefined) return ` (the script's own machine; --spare ${ownMachine} leaves it out)`;
  const conditions = [
    ...(dependsOnPlacement ? ['placement'] : []),
    ...(dependsOnLeader ? ['who leads'] : []),
    ...(dependsOnMoment ? ['the moment'] : []),
  ];
  return conditions.length === 0 ? '' : ` (depends on ${listOf(conditions)})`;
}

function momentLines(
  { moments, tolerates, minimalFailures }: PropertyTolerance,
  search: SearchScope,
): readonly string[] {
  if (moments === undefined || tolerates < 0) return [];
  if (tolerates > 0) return [`  no moment at which one ${unitOf(search)} breaks it`];
  const at = (start: number): string => timeText(start - (start % millisecond));
  return minimalFailures.flatMap((set) => {
    const own = moments.filter((moment) => moment.set === set);
    const [first, last] = [own[0], own.at(-1)];
    if (first === undefined || last === undefined) return [];
    const end = first === last ? '' : ` to ${at(last.start)} (${last.after})`;
    return `  ${set.join()} breaks it at ${own.length} of ${count(search.moments?.count ?? 0, 'moment')}: ${end && 'from '}${at(first.start)} (${first.after})${end}`;
  });
}

/** One row for each property, and one column for each file. */
export function comparisonRows(files: readonly FileTolerance[]): readonly (readonly string[])[] {
  const texts = [...new Set(files.flatMap(({ properties }) => properties.map(({ property }) => property)))];
  const cell = (answer: Answer | undefined): string => {
    if (answer === undefined) return '-';
    if (answer.tolerates < 0) return 'nothing';
    const isExact = answer.minimalFailures.some(({ length }) => length === answer.tolerates + 1);
    return `${isExact ? '' : 'at least '}${answer.tolerates}`;
  };
  return [
    ['Failures tolerated', ...files.map(({ file }) => file)],
    ...texts.map((text) => [
      text,
      ...files.map(({ properties }) => cell(properties.find(({ property }) => property === text))),
    ]),
    ['all properties', ...files.map(cell)],
  ];
}
