// Narrows the tables that docker prints. Most need more than 80 columns.

import { alignedLines, widthOf } from '../../lab/base/wrap.ts';

export const tableHeader = /^[A-Z][A-Z ]* {2}[A-Z][A-Z ]*$/;

export interface Column {
  readonly name: string;
  readonly cells: readonly string[];
}

export function isIdColumn(name: string): boolean {
  return /\bID$/.test(name);
}

function shortId(id: string): string {
  return `${id.slice(0, 5)}…`;
}

/** Those that have a value, or all if there are no rows. */
export function columnsOf(header: string, rows: readonly string[]): Column[] {
  const names = [...header.matchAll(/\S+(?: \S+)*/g)];
  const columns = names.map(({ 0: name, index }, i) => ({
    name,
    cells: rows
      .map((row) => row.slice(index, names[i + 1]?.index).trimEnd())
      // An ID without a digit can be told from a word only by its column.
      .map((cell) => (isIdColumn(name) ? cell.replace(/^\w{12,}/, shortId) : shortenIds(cell))),
  }));
  return columns.filter(({ cells }) => rows.length === 0 || cells.some(Boolean));
}

/** The header and the rows. */
export function alignedRows(columns: readonly Column[]): string[] {
  const texts = columns.map(({ name, cells }) => [name, ...cells]);
  const rows = (texts[0] ?? []).map((_, i) => texts.map((column) => column[i] ?? ''));
  return alignedLines(rows).map((line) => line.trimEnd());
}

/** The IDs of nodes, services and containers have 12, 25 or 64 characters. Docker also accepts their start. */
export function shortenIds(text: string): string {
  return text.replace(/\b(?=[a-z]*\d)(?:[a-z\d]{12}|[a-z\d]{25}|[a-f\d]{64})\b/g, shortId);
}

/**
 * Fits a table to a screen. The last columns move below their rows if they have to.
 * @returns the new text of each line; the lines themselves if they fit, or are no table
 */
export function fittedTable(lines: readonly string[], width: number): readonly string[] {
  const [header = '', ...rows] = lines;
  const fits = (some: readonly string[]): boolean => some.every((line) => widthOf(line) <= width);
  if (fits(lines) || !tableHeader.test(header)) return lines;
  // Other output may follow the table.
  const end = rows.findIndex((row) => !isRowOf(header, row));
  // A table that wraps its own rows has been fitted already.
  if (rows[end]?.startsWith(' ')) return lines;
  if (end >= 0) return [...fittedTable(lines.slice(0, end + 1), width), ...rows.slice(end)];
  const all = columnsOf(header, rows);
  if (fits(alignedRows(all))) return alignedRows(all);
  const columns = all.map(withShortName);
  let count = columns.length;
  while (count > 1 && !fits(alignedRows(columns.slice(0, count)))) count--;
  const below = (row: number): string[] =>
    all.slice(count).flatMap(({ name, cells }) => (cells[row] ? `    ${name}: ${cells[row]}` : []));
  return alignedRows(columns.slice(0, count)).map((line, i) => [line, ...below(i - 1)].join('\n'));
}

function isRowOf(header: string, line: string): boolean {
  const gaps = [...header.matchAll(/ {2}(?=\S)/g)].map(({ index }) => line.slice(index, index + 2));
  return gaps[0] === '  ' && gaps.every((gap) => gap.trim() === '');
}

/** `DESIRED` for `DESIRED STATE`, if the name is what makes the column wide. */
function withShortName({ name, cells }: Column): Column {
  const isWidest = cells.every(({ length }) => length < name.length);
  return { name: isWidest ? name.replace(/ .*/, '') : name, cells };
}
