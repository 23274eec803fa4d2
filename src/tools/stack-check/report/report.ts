// Builds the report of a stack check. A finding is an error or a warning. Many warnings rest on an assumption,
// so the short level lists them under the question that asks about it. The full level lists every finding.

import { groupsOf } from '../../../lab/base/groups.ts';
import { addressTable } from '../../report/address-table.ts';
import {
  atMost,
  listRows,
  type Report,
  type Row,
  row,
  type Table,
  verdictTags,
} from '../../report/report.ts';
import { caveatTexts } from '../../sweep/caveat-text.ts';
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

const maxErrors = 6;
const maxQuestions = 3;
/**
 * A longer cell takes several lines, so the next row says `as above` instead of repeating it. In characters.
 */
const longCell = 60;

/** For a language other than English, pass its catalogue and a result from `localizeResult`. */
export function stackReport(result: Result, options: ReportOptions, t: Catalogue = english): Report {
  const context = { ...options, result, t };
  const findings: readonly FindingWithFix[] = result.findings;
  const errors = groupsOf(
    findings.filter(({ severity }) => severity === 'error'),
    causeOf,
  );
  const questions = questionsOf(result, t);
  const asked = askedAmong(questions);
  const unasked = questions.filter((each) => !asked.includes(each));
  const aboutExitCodes = unasked
    .filter(({ topic }) => topic === 'exit code')
    .flatMap((each) => each.findings);
  const omitted = [...errors.slice(maxErrors), ...unasked.map((each) => each.findings)]
    .flat()
    .filter((each) => !aboutExitCodes.includes(each));
  const mayStayStopped = [...new Set(aboutExitCodes.flatMap(servicesIn))];
  const more = (count: number): string => t.seeVerbose(t.andMore(count));
  const downServices = result.cells.filter((cell) => cell.waitsForMachine).map(({ service }) => service);
  const addresses = addressTable({ answers: result.addresses, downServices }, t.oneMachineLost(), t, more);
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
  return {
    verdict: { ...verdictTags[verdict], text: t.verdictWord(verdict) },
    headline: t.about(result.stack, headlines[verdict]),
    addresses: addresses && { ...addresses, short: withoutRepeats(addresses.short, t) },
    entries: [
      ...errors.slice(0, maxErrors).map((cause) => errorEntry(cause, context)),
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
      ...noteRows(asked, addresses?.notes ?? [], context),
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
}

/**
 * Chooses the questions to ask, and prefers questions on which a warning rests. It skips questions about exit
 * codes, because users rarely know the exit code of their server.
 */
function askedAmong<Q extends Question>(questions: readonly Q[]): readonly Q[] {
  const answerable = questions.filter(({ topic }) => topic !== 'exit code');
  const hasWarnings = ({ findings }: Question): number => Number(findings.length > 0);
  const chosen = answerable.toSorted((a, b) => hasWarnings(b) - hasWarnings(a)).slice(0, maxQuestions);
  return answerable.filter((each) => chosen.includes(each));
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
  'one-machine',
  'one-machine-swarm',
  'one-manager',
];

function noteRows(
  asked: readonly Question[],
  tableNotes: readonly string[],
  { result, t }: Context,
): readonly Row[] {
  const { facts, findings } = result;
  const caveats = result.caveats.filter((caveat) => !asked.some((question) => isSettledBy(question, caveat)));
  const truncated = (label: string, texts: readonly string[]): readonly Row[] =>
    listRows(label, atMost(maxListed, texts, t.andMore));
  const untested = unjudged(missingCells(result), t).map(({ what, why }) => t.about(what, why));
  const limits = [
    // Unless the check has failed, list every condition on which its verdict depends.
    ...(verdictOf(result) === 'violated' ? truncated : listRows)(
      t.label('only if'),
      caveatTexts(caveats, 'condition'),
    ),
    ...truncated(t.label('not tested'), untested),
    ...listRows(t.label('note'), tableNotes),
  ];
  if (findings.length > 0) return limits;
  const outages = facts.filter(({ name }) => lastingOutages.includes(name)).map(({ text }) => text);
  return [...limits, ...truncated(t.label('note'), outages)];
}

function footerOf({ result, t, lackingFlags = [] }: Context): readonly string[] {
  const { tried, managers, workers, caveats } = result;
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
