// The sections of a tolerance search's report: the answer for each property, with every set of failures that
// breaks it.

import { groupsOf } from '../../../lab/base/groups.ts';
import { timeText } from '../../../lab/base/time.ts';
import { count, listOf } from '../../../lab/base/wording.ts';
import { millisecond, second } from '../../../simulation/model/duration.ts';
import { caveatSections } from '../../report/caveats.ts';
import { namedTogether } from '../../report/property-names.ts';
import { codeRow, type Entry, listed, listRows, type Section } from '../../report/report.ts';
import { causeKinds } from '../../run/cause.ts';
import { type Breakage, type CauseGroup, causeGroups } from '../cause-groups.ts';
import type { Counterexample, FileTolerance, PropertyTolerance, SearchScope } from '../result.ts';
import { memberNames, toleratesText, unitOf } from '../text.ts';

export function toleranceSections(file: FileTolerance): readonly Section[] {
  const { search, properties, caveats } = file;
  return [
    answers(file),
    listed('Notes', [...file.notes, ...remarks(file)]),
    ...caveatSections(caveats),
    listed('Outside this search', limitsOf(search)),
    ...properties.map((property) => propertySection(property, search)),
  ];
}

function propertySection(property: PropertyTolerance, search: SearchScope): Section {
  const { runs, exposed } = property;
  const exposure =
    exposed === undefined || runs === 0 ? '' : `; exposed in ${exposed} of ${count(runs, 'run')}`;
  const items = [
    { title: toleratesText(property, search) + exposure, rows: [] },
    ...causeGroups([property], search).map((group) => setsEntry(group, search)),
    ...slowestRun(property, search),
  ];
  return { heading: property.property, kind: 'entries', items };
}

/** Lists the sets of one size that break one property for the same reason. */
function setsEntry({ sets, breakages }: CauseGroup, search: SearchScope): Entry {
  const [{ example }] = breakages;
  const { set, verdict, cause, causeKind, replay } = example;
  const kind = causeKind === undefined ? '' : `: ${causeKinds[causeKind]}`;
  const lines = [
    breakages.length > 1 ? `for example, ${cause}` : cause,
    ...breakages.flatMap((each) => momentLines(each, search)),
  ];
  return {
    title:
      set.length === 0
        ? `${verdict} even without a fault`
        : `breaks with ${set.length}: ${sets.join('; or ')}${conditionText(example)}${kind}`,
    rows: [...listRows('', lines), ...codeRow('', replay)],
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
    `${memberNames(set, search).join()} breaks it at ${own.length} of ${count(search.moments?.count ?? 0, 'moment')}: ${when}`,
  ];
}

/**
 * The answers, worst first. Properties that differ only in their service and have the same answer share a
 * row.
 */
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

function slowestRun({ slowestRecovery }: PropertyTolerance, search: SearchScope): readonly Entry[] {
  if (slowestRecovery === undefined) return [];
  const { time, set, runs, replay } = slowestRecovery;
  const title = `slowest recovery ${secondsText(time)} (${memberNames(set, search).join(', ')}) in its ${count(runs, 'run')}`;
  return [{ title, rows: codeRow('', replay) }];
}

function remarks({ properties, search }: FileTolerance): readonly string[] {
  const all = properties.filter(({ moments, tolerates }) => moments && tolerates > 0);
  return namedTogether(all).map(({ name }) => `${name}: no moment at which one ${unitOf(search)} breaks it`);
}

function limitsOf(search: SearchScope): readonly string[] {
  const { upTo, candidates, fault, inTurn, seeds, placementSeeds = [], moments } = search;
  return [
    ...(upTo < candidates.length
      ? [`more than ${count(upTo, unitOf(search))} ${inTurn ? 'in turn' : 'at once'} (--up-to)`]
      : []),
    `other faults than "${fault}" (--fault), and ${inTurn ? 'several at once (without --in-turn)' : 'one after the other (--in-turn)'}`,
    `other placements and message timings than those of ${count(seeds.length + placementSeeds.length, 'seed')} (--seeds)`,
    moments === undefined
      ? 'failures at other moments, such as during an update (`lab faults begin`)'
      : `more than one ${unitOf(search)} at a later moment than \`lab faults begin\``,
  ];
}
