// Builds the report of a tolerance search for one file.

import type { Group } from '../../../lab/base/groups.ts';
import { count } from '../../../lab/base/wording.ts';
import { parseSchedule } from '../../../lab/session/faults/schedule.ts';
import { second } from '../../../simulation/model/duration.ts';
import { causeOfFailure, type RunFailure } from '../../diagnosis/diagnose.ts';
import { oneMachineLost } from '../../project/routes/answers.ts';
import { type PropertyOutages, sweepAddresses } from '../../report/address-answers.ts';
import { caveatRows, footerOf, guessRows } from '../../report/caveats.ts';
import type { ComparisonRow } from '../../report/comparison.ts';
import { comparisonText } from '../../report/comparison-text.ts';
import { failureEntry, faultRows, openingEntry, titleCause } from '../../report/failure-entry.ts';
import { namedTogether } from '../../report/property-names.ts';
import { repeatRow, shortReplay } from '../../report/repeat.ts';
import {
  type AddressTable,
  atMost,
  codeRow,
  type Entry,
  listRows,
  numbered,
  onlyAt,
  type Report,
  type Row,
  row,
  type Tag,
  verdictTags,
} from '../../report/report.ts';
import { underSchedule, withWatchableRun } from '../../report/rerun.ts';
import { linkParagraphs, reportText, type TextOptions } from '../../report/text.ts';
import { causeKinds } from '../../run/cause.ts';
import type { TestDefinition } from '../../run/check-test.ts';
import { exportHint } from '../../run/command-line.ts';
import { caveatCount } from '../../sweep/caveat-text.ts';
import { verdictOf } from '../answer.ts';
import { type CauseGroup, causesOf } from '../cause-groups.ts';
import { workloadProperty } from '../plan.ts';
import type { Counterexample, FileTolerance, ToleranceReport } from '../result.ts';
import { certaintyText, memberNames, scopeText, toleratesText, unitOf } from '../text.ts';
import type { DiagnosedRun } from './diagnosis.ts';
import { conditionText, recoveryText, toleranceSections } from './sections.ts';

/** What the command knows besides the result of the search. */
export interface SearchContext {
  /** The value of `--require`. */
  readonly required?: number | undefined;
  /** Reasons why the search cannot pass, whatever it tolerates. */
  readonly problems?: readonly string[];
  /** The counterexamples that `diagnosed` has run again. */
  readonly failures?: Pick<ReadonlyMap<Counterexample, DiagnosedRun>, 'get'>;
  /** The workload of each file, with which timelines and links are made. A merge has none. */
  readonly subjects?: readonly TestDefinition[];
  /** Says how to see the full report, for a caller that has no `--verbose` flag. */
  readonly more?: string;
}

const maxListed = 3;

/** Renders the report of each file. Several files are followed by a table that compares them. */
export function searchText(
  result: ToleranceReport,
  context: SearchContext,
  options: TextOptions,
  reports = fileReports(result, context),
): string {
  const parts = reports.map((report) => [reportText(report, options), ...linkParagraphs(report)].join('\n'));
  if (result.files.length > 1)
    parts.push(
      comparisonText(
        result.files.map((file) => toleranceRow(file, context)),
        options,
      ),
    );
  return parts.join('\n\n');
}

/** The beginning of `searchText`, up to the outage. Undefined unless the text begins with this counterexample. */
export function openingText(
  { files: [file] }: ToleranceReport,
  context: SearchContext,
  [example, found]: readonly [Counterexample, RunFailure],
  options: TextOptions,
): string | undefined {
  const [group, ...others] = (file && causesOf(file)[0]) ?? [];
  if (file === undefined || group?.breakages[0].example !== example) return undefined;
  const { verdict, headline, addresses, entries } = fileReport(file, context, undefined);
  const entry = { ...entries[0], ...openingEntry(found, observedRows(group, others, found)) };
  return reportText({ verdict, headline, addresses, entries: [entry] }, options);
}

export function fileReports({ files }: ToleranceReport, context: SearchContext): readonly Report[] {
  return files.map((file, i) => fileReport(file, context, context.subjects?.[i]));
}

function fileReport(
  file: FileTolerance,
  context: SearchContext,
  subject: TestDefinition | undefined,
): Report {
  const { search, caveats = [], complete, tolerates, properties, needsTypeScript } = file;
  const addresses = toleranceAddresses(file);
  const causes = causesOf(file);
  const { notes } = file;
  const more = notes.length > 0 && complete ? `--verbose (${count(notes.length, 'note')})` : '--verbose';
  const failures = properties
    .flatMap((each) => each.counterexamples)
    .flatMap((each) => context.failures?.get(each) ?? []);
  const withRuns = properties.filter((each) => each.counterexamples.length > 0 || each.slowestRecovery);
  return {
    verdict: tagOf({ ...file, files: [file] }, context),
    headline: `${file.file}: ${answerText(file)}${complete || causes.length === 0 ? '' : ', and the search is incomplete'}`,
    addresses,
    entries: numbered(causes.map((cause) => causeEntries(cause, { ...context, file, subject }))),
    notes: [
      ...heldRows(file),
      // A note may end with a command, so it is not wrapped.
      ...(complete ? [] : codeRow('incomplete', atMost(maxListed, notes).join('\n'))),
      ...listRows('note', addresses?.notes ?? []),
      ...caveatRows(caveats, tolerates < 1 && causes.length > 0),
      ...guessRows(caveats, failures),
    ],
    footer: footerOf(scopeText(search).slice(0, -1), caveats, context.more ?? `${more}, --html FILE`),
    facts: [
      ...(context.required === undefined ? [] : [`Required: a tolerance of ${context.required}.`]),
      scopeText(search),
      ...(caveats.length === 0 ? [] : [`The answers have ${caveatCount(caveats)}.`]),
      ...(search.hasBailed ? [] : [certaintyText(search)]),
      ...(search.hasDefaultProperties
        ? ['No property was given, so these are the default ones. Set others with --property.']
        : []),
    ],
    sections: toleranceSections(file),
    hints: row('', !needsTypeScript && exportHint(...withRuns.map((each) => each.file))),
  };
}

/** Without `--require`, a complete search neither passes nor fails, so its tag is `RESULT`. */
export function tagOf(result: ToleranceReport, { required, problems = [] }: SearchContext): Tag {
  const verdict = verdictOf(result, required);
  if (verdict === 'held' && problems.length > 0) return verdictTags['not tested'];
  if (verdict !== 'held' || required !== undefined) return verdictTags[verdict];
  return { text: 'RESULT', tone: result.tolerates > 0 ? 'good' : 'partial' };
}

/** The answer for a file, as a row of a comparison. */
export function toleranceRow(file: FileTolerance, context: SearchContext): ComparisonRow {
  const { tolerates, minimalFailures, search } = file;
  const verdict = verdictOf({ ...file, files: [file] }, context.required);
  const isExact = minimalFailures.some(({ length }) => length === tolerates + 1);
  // Without `--require`, the row names the properties that keep it from tolerating one more failure.
  const { required = tolerates + 1 } = context;
  const failed = file.properties.filter(({ counterexamples }) =>
    counterexamples.some(({ set, verdict }) => verdict === 'violated' && set.length <= required),
  );
  const text = tolerates < 0 ? 'nothing' : `${isExact ? '' : 'at least '}${tolerates}`;
  return {
    values: [['file', file.file]],
    verdict: verdict === 'held' && context.problems?.length ? 'not tested' : verdict,
    isUnjudged: context.required === undefined,
    failedProperties: failed.map(({ property }) => property),
    figures: [{ heading: `${unitOf(search)} failures tolerated`, text, value: Math.max(0, tolerates) }],
  };
}

function answerText(file: FileTolerance): string {
  const smallest = Math.min(...file.minimalFailures.map(({ length }) => length));
  if (smallest === 0) return 'it does not pass even without a fault';
  if (smallest === 1) return `the failure of one ${unitOf(file.search)} can break it`;
  return toleratesText(file, file.search);
}

interface EntryContext extends SearchContext {
  readonly file: FileTolerance;
  readonly subject: TestDefinition | undefined;
}

/**
 * Returns an entry for each group of sets. The short level shows only the first, which then lists the other
 * groups.
 */
function causeEntries([first, ...others]: Group<CauseGroup>, context: EntryContext): readonly Entry[] {
  return [entryOf(first, others, context), ...others.map((group) => entryOf(group, [], context))];
}

/** @param others the further groups of sets with the same cause */
function observedRows(
  group: CauseGroup,
  others: readonly CauseGroup[],
  found: RunFailure | undefined,
): readonly Row[] {
  const [{ example }] = group.breakages;
  const similar = others.map((each) => `${setsText(each)} violates: ${propertyNames(each)}`);
  const isUnexplained =
    found !== undefined &&
    (found.failure.location !== undefined || (causeOfFailure(found)?.kind ?? 'unknown') === 'unknown');
  return [
    ...row('property', propertyNames(group)),
    ...row('fails with', example.set.length > 0 && setsText(group)),
    ...onlyAt('short', listRows('likewise', atMost(maxListed, similar))),
    ...row('observed', isUnexplained && example.cause),
  ];
}

function entryOf(group: CauseGroup, others: readonly CauseGroup[], context: EntryContext): Entry {
  const { file, subject, failures } = context;
  const [{ answer, example }] = group.breakages;
  const { cause, causeKind, faults, replay, set, seed } = example;
  const found = failures?.get(example);
  const observed = observedRows(group, others, found);
  const entry: Entry = found
    ? failureEntry(found, found.failsAlone ? shortReplay(replay, found.failure.property) : replay, observed)
    : {
        title: causeKind === undefined ? cause : causeKinds[causeKind],
        rows: [
          ...observed,
          ...faultRows(parseSchedule('a counterexample', faults), example.zones),
          ...row('why', causeKind && cause),
          ...repeatRow(shortReplay(replay)),
        ],
        shorter: [observed],
      };
  return withWatchableRun(entry, {
    run: subject && underSchedule(subject, seed, faults),
    // Match a failure of the workload by its time alone, because its name is not `workloadProperty`.
    isExpected: ({ property, at }) =>
      [property, workloadProperty].includes(answer.property) && at === example.at,
    name:
      set.length === 0
        ? 'The run without a fault'
        : `The failure of ${memberNames(set, file.search).join(', ')}`,
    command: replay,
    cause: found && titleCause(found),
    skipsRepair: subject?.skipsRepair === true,
  });
}

function setsText({ sets, breakages: [{ example }] }: CauseGroup): string {
  return atMost(maxListed, sets, () => 'others').join('; or ') + conditionText(example);
}

function propertyNames({ breakages }: CauseGroup): string {
  const names = namedTogether(breakages.map(({ answer }) => answer)).map(({ name }) => name);
  return atMost(maxListed, names).join('; ');
}

/** Lists the properties that no set of failures has broken. */
function heldRows({ properties }: FileTolerance): readonly Row[] {
  const held = properties.filter(({ complete, counterexamples }) => complete && counterexamples.length === 0);
  const texts = namedTogether(held).map(({ name, members }) => {
    const hasOutage = members.some(({ slowestRecovery }) => slowestRecovery !== undefined);
    return hasOutage ? `${name} (slowest recovery ${recoveryText(members)})` : name;
  });
  return listRows('held', atMost(maxListed, texts));
}

/** The table of addresses, which shows what the failure of any one machine does. */
function toleranceAddresses({ search, properties }: FileTolerance): AddressTable | undefined {
  const outages = properties.map(({ property, counterexamples, sets, tolerates }): PropertyOutages => {
    const broken = counterexamples.filter(({ set, verdict }) => set.length <= 1 && verdict === 'violated');
    const survived = tolerates < 1 ? [] : sets.filter(({ set }) => set.length === 1);
    return {
      property,
      episodes: [
        ...broken.map(({ set: [machine], hop }) => ({
          isDown: true,
          seconds: 0,
          hop,
          machine,
          isFaultless: !machine,
        })),
        ...survived.map(({ recoveries }) => ({
          isDown: false,
          seconds: Math.max(0, ...recoveries) / second,
        })),
      ],
      losesData: counterexamples.some(({ causeKind }) => causeKind === 'data lost'),
    };
  });
  const isLoss = search.fault === 'crash' && search.by === undefined;
  return sweepAddresses(
    search.addresses,
    outages,
    isLoss ? oneMachineLost : `any 1 ${unitOf(search)}: ${search.fault}`,
  );
}
