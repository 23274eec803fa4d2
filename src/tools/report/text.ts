// Renders a report as text: wraps its prose and tables, colours it, and fits the short level on one screen.
//
//   FAILED  shop: 1 error                  the verdict and the headline, which the table of addresses may follow
//
//   error 1  db starts without its data    an entry, with a tag and a title
//     when  worker1 is lost                a row of that entry, with a label and a text

import { type Colour, noColour, type Paint } from '../../lab/base/screen.ts';
import { padded, widthOf, wrapped } from '../../lab/base/wrap.ts';
import { masked } from '../io/hiding/masks.ts';
import { linkLine } from './playground-link.ts';
import { printable } from './printable.ts';
import {
  atMost,
  type Entry,
  entriesAt,
  type Level,
  listRows,
  type Report,
  type Row,
  type Section,
  type Table,
  type Tag,
} from './report.ts';

export interface TextOptions {
  /** Default: `short`. */
  readonly level?: Level;
  /** Default: no colours. */
  readonly paint?: Paint;
  /**
   * The width at which prose wraps. Default: 100 at the short level. The full level does not wrap, to suit
   * grep.
   */
  readonly columns?: number | undefined;
  /** For a report that begins with `firstEntryText`, which is printed before the verdict is known. */
  readonly isVerdictLast?: boolean;
}

interface Layout {
  readonly paint: Paint;
  readonly columns: number;
  /** The least width of the labels of rows. Default: 0. */
  readonly labelWidth?: number;
}

const plainLayout: Layout = { paint: noColour, columns: 100 };
const unwrapped: Layout = { paint: noColour, columns: Number.POSITIVE_INFINITY };

/** A short report is shortened further if it has more lines than this in the plain layout. */
const maxLines = 40;
const maxProperties = 20;
const gap = '  ';
/** The width of the longest label of a failure. Rows that are printed later must line up with the earlier rows. */
const failureLabelWidth = 'property'.length;
/** In characters. No text is wrapped more narrowly. */
const minCellWidth = 10;
const colours: Readonly<Record<Tag['tone'], Colour>> = { good: 'green', bad: 'red', partial: 'yellow' };

export function reportText(report: Report, options: TextOptions = {}): string {
  const { level = 'short', isVerdictLast = false } = options;
  const layout = layoutOf(options);
  const shown = { ...report, entries: entriesAt(level, report.entries) };
  if (level === 'full') return fullLines(shown, layout, isVerdictLast).join('\n');
  return (isVerdictLast ? verdictLastLines : shortLines)(shortened(shown), layout).join('\n');
}

/** The beginning of a report with `isVerdictLast`. The entry may still lack its last rows. */
export function firstEntryText(entry: Entry, options: TextOptions): string {
  const layout = layoutOf({ ...options, isVerdictLast: true });
  return entriesAt(options.level ?? 'short', [entry])
    .flatMap((each) => entryLines(each, undefined, layout))
    .join('\n');
}

function layoutOf({ level = 'short', paint, columns, isVerdictLast }: TextOptions): Layout {
  const defaults = level === 'short' ? plainLayout : unwrapped;
  return {
    paint: paint ?? defaults.paint,
    columns: columns ?? defaults.columns,
    labelWidth: isVerdictLast ? failureLabelWidth : 0,
  };
}

/**
 * Returns a paragraph for each link to the playground. Links are long, so they follow the report at every
 * level.
 */
export function linkParagraphs({ entries }: Report): readonly string[] {
  return entries.flatMap(({ link }) =>
    link === undefined
      ? []
      : [
          `\n${printable(`${link.name} in the playground: ${linkLine(link)}`)}`,
          ...('url' in link && link.warning ? [printable(link.warning)] : []),
        ],
  );
}

/**
 * Shortens the entries from the last to the second, until the report fits on a screen. The first entry is the
 * worst cause and keeps its rows. If it is only a question, it is shortened too, after all others.
 */
function shortened(report: Report): Report {
  const shorter = withShorterForms(report, [...report.entries.keys()].slice(1).reverse());
  return report.entries[0]?.isQuestion ? withShorterForms(shorter, [0]) : shorter;
}

/**
 * Gives the entries at `indexes` their first shorter form, then their second, and so on, until the report
 * fits.
 */
function withShorterForms(report: Report, indexes: readonly number[]): Report {
  const entries = [...report.entries];
  const result = { ...report, entries };
  const formCount = Math.max(0, ...entries.map(({ shorter = [] }) => shorter.length));
  for (let form = 0; form < formCount; form++) {
    for (const i of indexes) {
      if (shortLines(result, plainLayout).length <= maxLines) return result;
      const entry = entries[i];
      const rows = entry?.shorter?.[form]?.filter(({ only }) => only !== 'full');
      if (entry !== undefined && rows !== undefined) entries[i] = { ...entry, rows };
    }
  }
  return result;
}

function shortLines(report: Report, layout: Layout): readonly string[] {
  const { verdict, headline, addresses, entries, notes = [], footer = [] } = report;
  return separated([
    titleLines({ tag: verdict, title: headline }, layout),
    tableLines(addresses?.short ?? [], layout),
    entries.flatMap((entry, i) => entryLines(entry, entries[i - 1], layout)),
    rowLines(notes, layout),
    footerLines(footer, layout),
  ]);
}

function verdictLastLines(report: Report, layout: Layout): readonly string[] {
  const { verdict, headline, addresses, entries, notes = [], footer = [] } = report;
  const whole = `${headline}. ${footer.join(' ')}`;
  const fits = widthOf(verdict.text + gap + whole) <= layout.columns;
  return separated([
    withoutFirstTag(entries).flatMap((entry, i) => entryLines(entry, entries[i - 1], layout)),
    tableLines(addresses?.short ?? [], layout),
    rowLines(notes, layout),
    [
      ...titleLines({ tag: verdict, title: fits ? whole : headline }, layout),
      ...footerLines(fits ? [] : footer, layout),
    ],
  ]);
}

/** The first cause is printed before it is known whether others follow, so it has no number. */
function withoutFirstTag(entries: readonly Entry[]): readonly Entry[] {
  return entries.map(({ tag, ...entry }, i) => (i > 0 && tag ? { ...entry, tag } : entry));
}

function fullLines(report: Report, layout: Layout, isVerdictLast: boolean): readonly string[] {
  const { verdict, headline, addresses, entries, facts = [], sections = [], hints = [] } = report;
  const prose = (text: string): readonly string[] => proseLines(text, layout.columns);
  const result = [
    titleLines({ tag: verdict, title: headline }, layout),
    [
      ...tableLines(addresses?.full ?? [], layout),
      ...rowLines(listRows('', addresses?.notes ?? []), { ...layout, labelWidth: 0 }),
    ],
  ];
  const causes = (isVerdictLast ? withoutFirstTag(entries) : entries).flatMap((entry) => [
    entryLines(entry, undefined, layout),
    entry.log?.()?.split('\n') ?? [],
  ]);
  return separated([
    ...(isVerdictLast ? [...causes, ...result] : [...result, ...causes]),
    facts.flatMap(prose),
    ...sections.map((section) => sectionLines(section, { ...layout, labelWidth: 0 })),
    hints.flatMap((hint) => [...prose(hint.text), ...codeLines(hint, layout).map((line) => gap + line)]),
  ]);
}

/** Puts an empty line between paragraphs. */
function separated(paragraphs: readonly (readonly string[])[]): readonly string[] {
  return paragraphs.flatMap((lines) => (lines.length === 0 ? [] : ['', ...lines])).slice(1);
}

export function sectionLines(section: Section, layout: Layout = unwrapped): readonly string[] {
  const { heading, items } = section;
  if (items.length === 0) return [];
  // A Chinese heading takes a full-width colon.
  const colon = widthOf(heading.slice(-1)) > 1 ? '：' : ':';
  return [...proseLines(heading + colon, layout.columns), ...sectionBody(section, layout)];
}

function sectionBody(section: Section, layout: Layout): readonly string[] {
  const list = (texts: readonly string[], start = gap): readonly string[] =>
    texts.flatMap((text) => hanging(start, proseLines(text, layout.columns - start.length)));
  switch (section.kind) {
    case 'list':
      return list(section.items);
    case 'bullets':
      return list(section.items, `${gap}- `);
    case 'entries':
      return section.items.flatMap((entry) => entryLines(entry, undefined, layout));
    case 'verdicts': {
      const lines = section.items.map(({ property, observed }) => `${property}: ${observed}`);
      return list(atMost(maxProperties + 1, lines));
    }
    case 'table':
      return tableLines([section.columns, ...section.items], layout);
    case 'grid': {
      const { columns, items, legend } = section;
      const headings = (columns[0] ?? []).map((_, i) => ['', ...columns.map((lines) => lines[i] ?? '')]);
      const rows = items.map(({ name, cells }) => [name, ...cells.map(({ text }) => text)]);
      return [...tableLines([...headings, ...rows], unwrapped), ...list(legend ? [legend] : [])];
    }
  }
}

function footerLines(parts: readonly string[], { columns }: Layout): readonly string[] {
  const line = parts.join(' ');
  const texts = parts.length > 1 && widthOf(line) <= columns ? [line] : parts;
  return texts.flatMap((text) => proseLines(text, columns));
}

/** Renders an entry that follows a report. */
export function entryText(
  entry: Entry,
  { paint = noColour, columns = plainLayout.columns }: TextOptions = {},
): string {
  return entryLines(entry, undefined, { paint, columns }).join('\n');
}

/** An empty line separates two entries, unless both have only a title. */
function entryLines(entry: Entry, previous: Entry | undefined, layout: Layout): readonly string[] {
  const lines = [...titleLines(entry, layout), ...rowLines(entry.rows, layout)];
  const isApart = previous !== undefined && (previous.rows.length > 0 || entry.rows.length > 0);
  return isApart ? ['', ...lines] : lines;
}

function titleLines(
  { tag, title }: Pick<Entry, 'tag' | 'title'>,
  { paint, columns }: Layout,
): readonly string[] {
  const start = tag === undefined ? gap : paint(colours[tag.tone], tag.text) + gap;
  const lines = proseLines(title, columns - widthOf(start)).map((line) => paint('bold', line));
  return hanging(start, lines);
}

function rowLines(rows: readonly Row[], layout: Layout): readonly string[] {
  const { paint, columns } = layout;
  const labelWidth = Math.max(layout.labelWidth ?? 0, ...rows.map(({ label }) => widthOf(label)));
  return rows.flatMap((row) => {
    const { label, text } = row;
    const start = gap + paint('dim', padded(label, labelWidth)) + gap;
    const pasted = codeLines(row, layout);
    if (text === '') return hanging(start, pasted);
    const prose = proseLines(text, columns - widthOf(start));
    return hanging(start, [...prose, ...pasted.map((line) => gap + line)]);
  });
}

function codeLines({ code }: Row, { paint }: Layout): readonly string[] {
  return (code?.lines ?? []).map((line) => paint('cyan', printable(line)));
}

function tableLines(table: Table, { paint, columns }: Layout): readonly string[] {
  const spans = (row: readonly string[]): boolean => row.length === 1 && table[0]?.length !== 1;
  const widths = columnWidths(
    table.filter((row) => !spans(row)),
    columns,
  );
  return table.flatMap((row, index) => {
    if (spans(row)) return hanging(gap, proseLines(row.join(), columns - gap.length));
    const cells = widths.map((width, i) => ({ width, lines: proseLines(row[i] ?? '', width) }));
    const [first, ...others] = cells;
    // A first cell that is too wide for its column gets a line of its own.
    if (first?.lines.some((line) => widthOf(line) > first.width))
      for (const cell of others) cell.lines = [...first.lines.map(() => ''), ...cell.lines];
    const height = Math.max(...cells.map(({ lines }) => lines.length));
    return Array.from({ length: height }, (_, i) => {
      const line = cells.map(({ width, lines }) => gap + padded(lines[i] ?? '', width)).join('');
      return paint(index === 0 ? 'dim' : undefined, line.trimEnd());
    });
  });
}

/**
 * Narrows the widest column, a character at a time, until the table fits or each is as narrow as its longest
 * word. If that is not enough, the first column gives up the rest: a cell that is too wide for it gets a line
 * of its own.
 */
function columnWidths(table: Table, terminalWidth: number): readonly number[] {
  const columns = (table[0] ?? []).map((_, i) => {
    const texts = table.map((row) => printable(row[i] ?? ''));
    const narrowed = texts.flatMap((text) => proseLines(text, minCellWidth));
    return { width: Math.max(...texts.map(widthOf)), minWidth: Math.max(...narrowed.map(widthOf)) };
  });
  let excess = columns.reduce((sum, { width }) => sum + gap.length + width, 0) - terminalWidth;
  while (excess > 0) {
    const [widest] = columns
      .filter(({ width, minWidth }) => width > minWidth)
      .sort((a, b) => b.width - a.width);
    if (widest === undefined) break;
    widest.width -= 1;
    excess -= 1;
  }
  const [first] = columns;
  if (first !== undefined && excess > 0 && first.width - excess >= minCellWidth) first.width -= excess;
  return columns.map(({ width }) => width);
}

/**
 * Wraps a text. Secret values are masked first, because wrapping would split them. Each line is escaped
 * again afterwards, because wrapping can move `::` to its start, which GitHub Actions would take as a
 * command.
 */
function proseLines(text: string, columns: number): readonly string[] {
  return wrapped(printable(masked(text)), Math.max(minCellWidth, columns))
    .split('\n')
    .map(printable);
}

/** The first line follows `start`, and the others are aligned with it. */
function hanging(start: string, lines: readonly string[]): readonly string[] {
  return lines.map((line, i) => (i === 0 ? start : ' '.repeat(widthOf(start))) + line);
}

export function tableText(table: Table, options: TextOptions): string {
  return tableLines(table, layoutOf(options)).join('\n');
}
