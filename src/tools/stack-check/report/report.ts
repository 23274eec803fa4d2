// Builds the report of a stack check. A finding is an error or a warning. Many warnings rest on an assumption,
// so the short level lists them under the question that asks about it. The full level lists every finding.

import { type Group, groupsOf } from '../../../lab/base/groups.ts';
import { addressTable, maxAddresses } from '../../report/address-table.ts';
import {
  atMost,
  listRows,
  type Report,
  type Row,
  row,
  type Table,
  verdictTags,
} from '../../report/report.ts';
import { reportText } from '../../report/text.ts';
import { caveatTexts, notableCaveats } from '../../sweep/caveat-text.ts';
import { type Catalogue, english } from '../catalogue/english.ts';
import { servicesIn } from '../finding.ts';
import type { FindingWithFix } from '../remedies/fixed-result.ts';
import { type Fact, missingCells, verdictOf } from '../result.ts';
import { answersEntry } from './answers.ts';
import { headline, limitsOf, sections, unjudged, whyIncomplete } from './content.ts';
import {
  type Context,
  causeOf,
  errorEntry,
  findingEntry,
  maxListed,
  namesText,
  questionEntry,
  type ReportOptions,
} from './entries.ts';
import { acceptRows, type Result } from './finding-rows.ts';
import { resultGrid } from './grid.ts';
import { isSettledBy, type Question, questionsOf } from './questions.ts';

/** How much the short level shows. Of the `errors`, only the first `unfolded` have more than their title. */
interface Detail {
  readonly errors: number;
  readonly unfolded: number;
  readonly questions: number;
  readonly notes: number;
}

const mostDetail: Detail = { errors: 6, unfolded: 6, questions: 3, notes: Number.POSITIVE_INFINITY };
/** Applied one after the other, until the report fits. */
const reductions: readonly Partial<Detail>[] = [
  { unfolded: 1 },
  { notes: 3 },
  { questions: 2 },
  { questions: 1 },
  { unfolded: 0, notes: 2 },
  { errors: 3 },
  { questions: 0 },
];
export const maxReportLines = 60;
/** For the headline and the table. */
const maxHeadLines = 20;
/**
 * A longer cell takes several lines, so the next row says `as above` instead of repeating it. In characters.
 */
const longCell = 60;

/** For a language other than English, pass its catalogue and a result from `localizeResult`. */
export function stackReport(result: Result, options: ReportOptions, t: Catalogue = english): Report {
  return fittedReport({ ...options, result, t }).report;
}

/** The findings whose fixes the short level can show, grouped by cause. */
export function shownCauses(result: Result, options: ReportOptions): readonly Group<FindingWithFix>[] {
  return fittedReport({ ...options, result, t: english }).causes;
}

function fittedReport(context: Context): ReturnType<typeof reportWith> {
  let detail = mostDetail;
  for (const reduction of reductions) {
    const built = reportWith(detail, context);
    if (lineCount(reportText(built.report)) <= (context.maxLines ?? maxReportLines)) return built;
    detail = { ...detail, ...reduction };
  }
  return reportWith(detail, context);
}

export function lineCount(text: string): number {
  return text.split('\n').length;
}

/** The table of addresses. It drops the rows with the best results until the table is short enough. */
function tableOf({ result, t }: Context): Report['addresses'] {
  const more = (count: number): string => t.seeVerbose(t.andMore(count));
  const downServices = result.cells.filter((cell) => cell.waitsForMachine).map(({ service }) => service);
  for (let rows = maxAddresses; ; rows--) {
    const table = addressTable(
      { answers: result.addresses, downServices },
      t.oneMachineLost(),
      t,
      more,
      rows,
    );
    const addresses = table && { ...table, short: withoutRepeats(table.short, t) };
    const head = reportText({ verdict: verdictTags.held, headline: '', addresses, entries: [] });
    if (rows === 2 || lineCount(head) <= maxHeadLines) return addresses;
  }
}

function reportWith(
  detail: Detail,
  context: Context,
): { readonly report: Report; readonly causes: readonly Group<FindingWithFix>[] } {
  const { result, t } = context;
  const findings: readonly FindingWithFix[] = result.findings;
  const errors = groupsOf(
    findings.filter(({ severity }) => severity === 'error'),
    causeOf,
  );
  const questions = questionsOf(result, t);
  const asked = askedAmong(questions, detail.questions, result);
  const unasked = questions.filter((each) => !asked.includes(each));
  const aboutExitCodes = unasked
    .filter(({ topic }) => topic === 'exit code')
    .flatMap((each) => each.findings);
  const omitted = [...errors.slice(detail.errors), ...unasked.map((each) => each.findings)]
    .flat()
    .filter((each) => !aboutExitCodes.includes(each));
  const mayStayStopped = [...new Set(aboutExitCodes.flatMap(servicesIn))];
  const addresses = tableOf(context);
  const verdict = verdictOf(result);
  const [, whatWasTried] = headline(result, t);
  const headlines = {
    violated: t.errorsAndQuestions(
      errors.flat().length,
      findings.length - errors.flat().length,
      asked.length,
    ),
    held: t.commaSeparated([t.noErrors(), ...limitsOf(result, t)]),
    'not tested': whyIncomplete(result, t),
  };
  const report: Report = {
    verdict: { ...verdictTags[verdict], text: t.verdictWord(verdict) },
    headline: t.about(result.stack, headlines[verdict]),
    addresses,
    entries: [
      ...errors.slice(0, detail.errors).map((cause, i) => ({
        ...errorEntry(cause, context),
        ...(i >= detail.unfolded && { rows: [], shorter: [] }),
      })),
      ...findings.map((finding, i) => findingEntry(finding, i, context)),
      ...asked.map((question, i) => questionEntry(question, i, context)),
      ...answersEntry(asked, t),
    ],
    notes: [
      ...row(t.label('also'), namesText(omitted, context)),
      ...row(
        t.label('warning'),
        mayStayStopped.length > 0 && t.mayStayStopped(t.list(mayStayStopped, maxListed)),
      ),
      ...noteRows(asked, addresses?.notes ?? [], detail.notes, context),
    ],
    footer: footerOf(context),
    facts: [whatWasTried],
    sections: [
      { heading: t.section('results'), ...resultGrid(result, t) },
      ...sections(result, t).map(
        ({ title, lines }) => ({ heading: title, kind: 'bullets', items: lines }) as const,
      ),
    ],
    hints: acceptRows(result, t),
  };
  const warnings = asked.flatMap((question) => groupsOf(question.findings, causeOf).slice(0, 1));
  return { report, causes: [...errors.slice(0, detail.unfolded), ...warnings] };
}

/**
 * Chooses the questions to ask, and prefers questions on which a warning rests. It skips questions about exit
 * codes, because users rarely know the exit code of their server.
 */
function askedAmong<Q extends Question>(
  questions: readonly Q[],
  max: number,
  { alsoOnOneMachine }: Result,
): readonly Q[] {
  const answerable = questions.filter(({ topic }) => topic !== 'exit code');
  const hasWarnings = ({ findings }: Question): number => Number(findings.length > 0);
  const chosen = answerable.toSorted((a, b) => hasWarnings(b) - hasWarnings(a)).slice(0, max);
  // Warnings that hold on any number of machines come first.
  const leads = (each: Question): number =>
    alsoOnOneMachine && each.topic !== 'machines' ? hasWarnings(each) : 0;
  return answerable.filter((each) => chosen.includes(each)).sort((a, b) => leads(b) - leads(a));
}

function withoutRepeats(table: Table, t: Catalogue): Table {
  return table.map((cells, i) =>
    cells.map((text, column) =>
      text.length > longCell && text === table[i - 1]?.[column] ? t.asAbove() : text,
    ),
  );
}

/**
 * The notes about outages that last as long as a machine is down. A check can pass despite such an outage.
 */
const lastingOutages: readonly Fact['name'][] = [
  'pinned',
  'waits-for-room',
  'silent-manager',
  'one-machine',
  'one-machine-swarm',
  'one-manager',
];

function noteRows(
  asked: readonly Question[],
  tableNotes: readonly string[],
  maxNotes: number,
  { result, t }: Context,
): readonly Row[] {
  const { facts, findings } = result;
  const caveats = result.caveats
    .filter((caveat) => !asked.some((question) => isSettledBy(question, caveat)))
    .sort((a, b) => Number(a.id === 'stack-left-out') - Number(b.id === 'stack-left-out'));
  const assumedProxy = caveats.find(({ id, subject }) => id === 'proxy-stand-in' && subject !== undefined);
  const truncated = (label: string, texts: readonly string[], max = maxListed): readonly Row[] =>
    listRows(label, atMost(Math.min(max, maxNotes), texts, t.andMore));
  const untested = unjudged(missingCells(result), t).map(({ what, why }) => t.about(what, why));
  const limits = [
    // Unless the check has failed, list every condition on which its verdict depends.
    ...truncated(
      t.label('only if'),
      caveatTexts(caveats, 'condition'),
      verdictOf(result) === 'violated' ? maxListed : maxNotes,
    ),
    ...truncated(t.label('not tested'), untested),
    ...listRows(t.label('note'), [
      ...facts.flatMap(({ name, text }) => (name === 'unset-variables' ? t.about(text, t.giveValues()) : [])),
      ...(assumedProxy ? [assumedProxy.text] : []),
      ...(result.alsoOnOneMachine ? [t.downOnOneMachine()] : []),
      ...atMost(maxNotes, tableNotes, t.andMore),
    ]),
  ];
  if (findings.length > 0) return limits;
  const outages = facts.filter(({ name }) => lastingOutages.includes(name)).map(({ text }) => text);
  return [
    ...limits,
    ...truncated(limits.some(({ label }) => label === t.label('note')) ? '' : t.label('note'), outages),
  ];
}

function footerOf({ result, t, lackingFlags = [] }: Context): readonly string[] {
  const { tried, managers, workers } = result;
  const caveats = notableCaveats(result.caveats);
  const findings: readonly FindingWithFix[] = result.findings;
  const flags = ['--verbose', '--html FILE'];
  if (findings.length > 0) flags.unshift('--show 1');
  if (findings.some(({ fix }) => fix !== undefined)) flags.unshift('--diff');
  return [
    t.sentences([
      t.simulated(tried, managers, workers),
      ...(caveats.length === 0 ? [] : [t.caveatTotal(caveats)]),
    ]),
    t.more(flags.filter((flag) => !lackingFlags.includes(flag)).join(', ')),
  ];
}
