// The report of a stack check as plain text.

import { noColour, type Paint } from '../../../lab/base/screen.ts';
import { widthOf, wrapped } from '../../../lab/base/wrap.ts';
import { alignColumns } from '../../../simulation/docker/output/table.ts';
import { type AddressAnswer, addressRows } from '../../project/routes/answers.ts';
import { type Catalogue, english } from '../catalogue/english.ts';
import type { Finding } from '../finding.ts';
import type { ResultWithFixes } from '../fixes/fixed-result.ts';
import { localizeResult } from '../localize.ts';
import { type StackResult, verdictOf } from '../result.ts';
import { headline, resultTable, type Section, sections } from './content.ts';
import { acceptRow, briefRows, findingRows, type Row } from './finding-rows.ts';
import { printable } from './format.ts';

export interface TextOptions {
  /** The path of the stack file. */
  readonly file: string;
  /** The arguments of `swarmlab check` that give the same findings, quoted for a shell. */
  readonly args: string;
  readonly paint: Paint;
  /** The width at which prose is wrapped. Default: no wrapping. */
  readonly columns?: number;
  /** Whether the report may be longer than two screens. */
  readonly isVerbose?: boolean;
  /** The language. Default: English. */
  readonly catalogue?: Catalogue;
}

/** Two screens. */
const maxLines = 100;
/** The lines of each section in a shortened report. */
const maxSectionLines = 4;
const maxAddresses = 10;

/** How much of each finding a report shows, worst first. Findings beyond these two numbers get only their title. */
interface Detail {
  readonly full: number;
  readonly brief: number;
}

/** A report that is too long shortens its sections, and then its findings from the last one. */
export function reportText(checked: ResultWithFixes, options: TextOptions): string {
  const result = options.catalogue ? localizeResult(checked, options.catalogue) : checked;
  const whole = layout(result, options);
  const fits = (text: string): boolean => text.split('\n').length <= maxLines;
  if (options.isVerbose || fits(whole)) return whole;
  const { length } = result.weaknesses;
  for (let step = 0; step < 2 * length; step++) {
    const text = layout(result, options, { full: length - step, brief: 2 * length - step });
    if (fits(text)) return text;
  }
  return layout(result, options, { full: 0, brief: 0 });
}

/** @param detail absent for the whole report */
function layout(result: ResultWithFixes, options: TextOptions, detail?: Detail): string {
  const { paint, columns = Number.POSITIVE_INFINITY, catalogue: t = english } = options;
  const [verdict, summary] = headline(result, t);
  const { headings, rows, legend } = resultTable(result, t);
  const headingRows = [0, 1].map((line) => ['', ...headings.map((heading) => heading[line])]);
  const table = [...headingRows, ...rows].map((row) => row.map((cell = '') => printable(cell)).join('\t'));
  const prose = (lines: readonly string[]): string => wrapped(lines.join('\n'), columns);
  const findings = result.weaknesses.map((finding, i) => {
    const { full = i + 1, brief = 0 } = detail ?? {};
    const heading = prose([title(finding, i + 1, paint, t)]);
    if (i >= full && i >= brief) return `${heading}\n`;
    const own = (i < full ? findingRows : briefRows)(finding, result, options.file, t);
    return `${[heading, ...own.flatMap((row) => rowLines(row, options))].join('\n')}\n\n`;
  });
  return [
    prose([paint(verdictOf(result) === 'held' ? 'green' : 'red', printable(verdict)), summary]),
    addressTable(result, detail !== undefined, t),
    findings.join('').trim(),
    detail === undefined ? nextSteps(result, options) : prose(shortenedSteps(result, options)),
    alignColumns(table.join('\n'), { minWidth: 0, padding: 2 }).replace(/^ *\n| +$/gm, ''),
    prose([paint('dim', legend)]),
    ...(detail === undefined ? sections(result, t) : shortened(sections(result, t), t)).map(
      ({ title, lines }) =>
        [
          t.heading(title),
          ...lines.map((line) => `  - ${wrapped(printable(line), columns - 4).replace(/\n */g, '\n    ')}`),
        ].join('\n'),
    ),
  ]
    .filter((part) => part !== '' && part !== paint('dim', ''))
    .join('\n\n');
}

/** A shortened report keeps the addresses that go down. */
function addressTable({ addresses }: StackResult, isShortened: boolean, t: Catalogue): string {
  const isDown = ({ faults }: AddressAnswer): number => Number('at' in faults);
  const isCut = isShortened && addresses.length > maxAddresses;
  const shown = isCut
    ? addresses.toSorted((a, b) => isDown(b) - isDown(a)).slice(0, maxAddresses - 1)
    : addresses;
  if (shown.length === 0) return '';
  const rows = addressRows(shown, t.oneMachineLost(), t).map((row) => row.map(printable).join('\t'));
  const table = alignColumns(rows.join('\n'), { minWidth: 0, padding: 3 }).trimEnd();
  return isCut ? `${table}\n${t.andMore(addresses.length - shown.length)}` : table;
}

function shortened(all: readonly Section[], t: Catalogue): readonly Section[] {
  return all
    .filter(({ isBackground }) => !isBackground)
    .map(({ title, lines }) => {
      const shown = lines.slice(0, maxSectionLines - 1);
      return {
        title,
        lines: lines.length > maxSectionLines ? [...shown, t.andMore(lines.length - shown.length)] : lines,
      };
    });
}

function shortenedSteps(
  { weaknesses }: StackResult,
  { args, catalogue: t = english }: TextOptions,
): readonly string[] {
  return [
    t.shortened(`swarmlab check ${printable(args)} --verbose`),
    ...(weaknesses.length > 0 ? [t.moreFlags()] : []),
  ];
}

/** The verdict, and one line for each finding. */
export function findingsSummary(result: StackResult): string {
  const findings = result.weaknesses.map((finding, i) => title(finding, i + 1, noColour, english));
  return [printable(headline(result)[0]), ...findings].join('\n');
}

function title({ severity, breaks, name }: Finding, number: number, paint: Paint, t: Catalogue): string {
  const label = paint(severity === 'error' ? 'red' : 'yellow', t.severity(severity));
  return `${number}  ${label} ${paint('bold', printable(breaks))} ${paint('dim', `(${name})`)}`;
}

/** Code is never wrapped, so that it can be pasted. */
function rowLines(
  { label, text, code }: Row,
  { paint, columns = Number.POSITIVE_INFINITY }: TextOptions,
): readonly string[] {
  const start = `   ${label}${' '.repeat(Math.max(0, 9 - widthOf(label)))}`;
  return [
    wrapped(start + printable(text), columns),
    ...(code?.lines ?? []).map(
      (line) => `${' '.repeat(widthOf(start) + 2)}${paint('cyan', printable(line))}`,
    ),
  ];
}

/** What else the user can do about the findings. Empty without any. */
function nextSteps(
  result: StackResult,
  { args, paint, columns = Number.POSITIVE_INFINITY, catalogue: t = english }: TextOptions,
): string {
  const accept = acceptRow(result, t);
  if (accept === undefined) return '';
  return [
    t.toReplay(`swarmlab check ${printable(args)} --show 1`),
    t.toWatch(`swarmlab check ${printable(args)} --play 1`),
    wrapped(accept.text, columns),
    ...(accept.code?.lines ?? []).map((line) => `  ${paint('cyan', printable(line))}`),
  ].join('\n');
}
