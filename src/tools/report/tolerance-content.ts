// What the report of a tolerance search says: the causes, smallest sets first, and then the answers.

import { groupsOf } from '../../lab/base/groups.ts';
import { count, listOf } from '../../lab/base/wording.ts';
import { timeText } from '../../lab/session/faults/schedule.ts';
import { millisecond, second } from '../../simulation/model/duration.ts';
import { causeKinds } from '../run/cause.ts';
import { exportHint, playHint } from '../run/command-line.ts';
import { printable } from '../stack-check/report/format.ts';
import { caveatCount } from '../sweep/caveat-text.ts';
import { type Breakage, type CauseGroup, causeGroups } from '../tolerance/cause-groups.ts';
import type {
  Answer,
  Counterexample,
  FileTolerance,
  PropertyTolerance,
  SearchScope,
  ToleranceReport,
} from '../tolerance/result.ts';
import { certaintyText, scopeText, toleratesText, unitOf } from '../tolerance/text.ts';
import { toleranceAddresses } from './address-content.ts';
import { caveatSections } from './caveat-content.ts';
import { listed, type RunEntry, type Section } from './content.ts';
import { namedTogether } from './property-names.ts';
import { sectionLines } from './text.ts';

/** All that a search has found, as text. */
export function toleranceDetails({ files }: ToleranceReport): string {
  const parts = files.flatMap((file) => {
    const { facts, sections } = fileContent(file);
    const details = file.properties.map(
      (each): Section => ({ heading: each.property, kind: 'runs', items: detailsOf(each, file.search) }),
    );
    return [
      [...(files.length > 1 ? [`== ${file.file} ==`] : []), ...facts].map(printable),
      ...[...sections, ...details].map(sectionLines),
    ];
  });
  if (files.length > 1) parts.push(sectionLines(comparison(files)));
  return parts.flatMap((lines) => lines.join('\n') || []).join('\n\n');
}

export function toleranceHints({ files }: ToleranceReport): readonly string[] {
  const properties = files.flatMap((each) => (each.needsTypeScript ? [] : each.properties));
  const withRuns = properties.filter((each) => each.counterexamples.length > 0 || each.slowestRecovery);
  const isBroken = properties.some(({ counterexamples }) => counterexamples.length > 0);
  return [isBroken ? playHint : [], exportHint(...withRuns.map(({ file }) => file)) ?? []].flat();
}

export interface CauseEntry extends RunEntry {
  /** The one that its command repeats. */
  readonly shown: Breakage;
}

export interface FileContent {
  readonly facts: readonly string[];
  readonly sections: readonly Section[];
  /** Those of the sections. */
  readonly causes: readonly CauseEntry[];
}

/** Every single point of failure is shown, and this many causes that need more. */
const maxLargerCauses = 6;

export function fileContent(file: FileTolerance): FileContent {
  const { search, properties } = file;
  const all = causeGroups(properties, search).map((group) => causeEntry(group, search));
  const ofSize = (size: number) => all.filter(({ shown }) => Math.min(2, shown.example.set.length) === size);
  const [faultless, single, larger] = [ofSize(0), ofSize(1), ofSize(2).slice(0, maxLargerCauses)];
  const causes = [...faultless, ...single, ...larger];
  const omitted =
    all.length > causes.length
      ? ` (and ${count(all.length - causes.length, 'more cause')} in the details)`
      : '';
  const caveats = caveatCount(file.caveats);
  return {
    facts: [
      scopeText(search),
      ...(caveats === undefined ? [] : [`The answers have ${caveats}.`]),
      certaintyText(search),
      ...(search.hasDefaultProperties
        ? ['No property was given, so these are the default ones. Set others with --property.']
        : []),
    ],
    causes,
    sections: [
      toleranceAddresses(file),
      { heading: 'Without any fault', kind: 'runs', items: faultless },
      { heading: 'Single points of failure', kind: 'runs', items: single },
      { heading: `Failures of several ${unitOf(search)}s${omitted}`, kind: 'runs', items: larger },
      answers(file),
      { heading: 'The slowest run that was survived', kind: 'runs', items: slowestRun(properties) },
      listed('Notes', [...notesOf(file), ...remarks(file)]),
      ...caveatSections(file.caveats),
    ],
  };
}

/** The released key `notes` also has the caveats that are gaps. */
export function notesOf({ notes, caveats }: FileTolerance): readonly string[] {
  return notes.filter((note) => !caveats?.some(({ text }) => note === `${text}.`));
}

/** All that is known about one property. */
export function detailsOf(property: PropertyTolerance, search: SearchScope): readonly RunEntry[] {
  const { runs, exposed } = property;
  const exposure =
    exposed === undefined || runs === 0 ? '' : `; exposed in ${exposed} of ${count(runs, 'run')}`;
  return [
    { title: toleratesText(property, search) + exposure, lines: [], command: undefined },
    ...causeGroups([property], search).map((group) => causeEntry(group, search, Number.POSITIVE_INFINITY)),
    ...slowestRun([property]),
  ];
}

function causeEntry({ sets, breakages }: CauseGroup, search: SearchScope, maxSets = 6): CauseEntry {
  const [shown] = breakages;
  const { set, verdict, cause, causeKind, replay } = shown.example;
  const which = sets.slice(0, maxSets).join('; or ') + (sets.length > maxSets ? '; or others' : '');
  const names = namedTogether(breakages.map(({ answer }) => answer)).map(({ name }) => name);
  const kind = causeKind === undefined ? '' : `: ${causeKinds[causeKind]}`;
  return {
    title:
      set.length === 0
        ? `${verdict} even without a fault`
        : `breaks with ${set.length}: ${which}${conditionText(shown.example)}${kind}`,
    lines: [
      ...names,
      breakages.length > 1 ? `for example, ${cause}` : cause,
      ...breakages
        .filter(({ answer }) => answer === shown.answer)
        .flatMap((each) => momentLines(each, search)),
    ],
    command: replay,
    shown,
  };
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

function momentLines({ answer, example: { set } }: Breakage, search: SearchScope): readonly string[] {
  const own = answer.moments?.filter((moment) => moment.set.join() === set.join()) ?? [];
  const [first, ...later] = own.map(
    ({ start, after }) => `${timeText(start - (start % millisecond))} (${after})`,
  );
  if (first === undefined) return [];
  const when = later.length === 0 ? first : `from ${first} to ${later.at(-1)}`;
  return [
    `${set.join()} breaks it at ${own.length} of ${count(search.moments?.count ?? 0, 'moment')}: ${when}`,
  ];
}

/** Worst first, with a row for the properties that have the same answer. */
function answers({ properties, search }: FileTolerance): Section {
  const answerOf = (each: PropertyTolerance) =>
    toleratesText(each, search) + (each.complete ? '' : ' (incomplete)');
  const sorted = properties.toSorted((one, other) => one.tolerates - other.tolerates);
  const items = groupsOf(sorted, answerOf).flatMap((alike) =>
    namedTogether(alike).map(({ name, members }) => [name, answerOf(alike[0]), recoveryText(members)]),
  );
  return { heading: 'Answers', kind: 'table', columns: ['Property', 'Answer', 'Slowest recovery'], items };
}

export function recoveryText(properties: readonly PropertyTolerance[]): string {
  const slowest = slowestOf(properties)?.slowestRecovery;
  const isBroken = properties.some(({ minimalFailures }) => minimalFailures.length > 0);
  if (slowest !== undefined) return `${secondsText(slowest.time)}${isBroken ? ' where it holds' : ''}`;
  if (isBroken) return '-';
  return properties.every(({ complete }) => complete) ? 'no outage' : 'not measured';
}

/** Tenths of a second, rounded up. */
function secondsText(time: number): string {
  return `${Math.ceil(time / (second / 10)) / 10} s`;
}

function slowestOf(properties: readonly PropertyTolerance[]): PropertyTolerance | undefined {
  const timeOf = ({ slowestRecovery }: PropertyTolerance): number => slowestRecovery?.time ?? 0;
  return properties.toSorted((one, other) => timeOf(other) - timeOf(one))[0];
}

function slowestRun(properties: readonly PropertyTolerance[]): readonly RunEntry[] {
  const { property, slowestRecovery } = slowestOf(properties) ?? {};
  if (slowestRecovery === undefined) return [];
  const { time, set, runs, replay } = slowestRecovery;
  const title = `${property}: slowest recovery ${secondsText(time)} (${set.join(', ')}) in its ${count(runs, 'run')}`;
  return [{ title, lines: [], command: replay }];
}

function remarks({ properties, search }: FileTolerance): readonly string[] {
  const all = properties.filter(({ moments, tolerates }) => moments && tolerates > 0);
  return namedTogether(all).map(({ name }) => `${name}: no moment at which one ${unitOf(search)} breaks it`);
}

/** One row for each property, and one column for each file. */
export function comparison(files: readonly FileTolerance[]): Section {
  const texts = [...new Set(files.flatMap(({ properties }) => properties.map(({ property }) => property)))];
  const cell = (answer: Answer | undefined): string => {
    if (answer === undefined) return '-';
    if (answer.tolerates < 0) return 'nothing';
    const isExact = answer.minimalFailures.some(({ length }) => length === answer.tolerates + 1);
    return `${isExact ? '' : 'at least '}${answer.tolerates}`;
  };
  const items = [
    ...texts.map((text) => [
      text,
      ...files.map(({ properties }) => cell(properties.find(({ property }) => property === text))),
    ]),
    ['all properties', ...files.map(cell)],
  ];
  return {
    heading: 'Failures tolerated',
    kind: 'table',
    columns: ['Property', ...files.map(({ file }) => file)],
    items,
  };
}
