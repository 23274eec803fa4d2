// Picks the part of a command's output that the narrow lesson panel shows without a click.

import { matchesOutput, type SourceLine } from '../../../../tools/lessons/lesson.ts';
import { momentsIn } from '../../../../tools/lessons/moments.ts';

export interface Excerpt {
  /** Lines to wrap. `isExpected` marks those that the lesson names. */
  readonly lines: readonly { readonly text: string; readonly isExpected: boolean }[];
  /** Tables to show with aligned columns, if the lesson names no line. */
  readonly tables?: string;
  /** The output, unless all of it is shown. */
  readonly full?: string;
}

/** The escape sequences with which docker redraws its progress. */
const escapeSequence = /\p{Cc}\[[\d;]*[A-Za-z]/gu;
const tableHeader = /^[A-Z][A-Z ]* {2}[A-Z][A-Z ]*$/;
/** Text up to this many characters and lines is shown in full. */
const [maxLength, maxLines] = [400, 6];

export function excerptOf(output: string, expected: readonly SourceLine[]): Excerpt {
  const full = output.replace(escapeSequence, '').trimEnd();
  const all = full
    .split('\n')
    .filter((text) => text !== '')
    .map((text) => ({ text, isExpected: expected.some((each) => matchesOutput(each.text, text)) }));
  if (full.length <= maxLength && all.length <= maxLines && !/\S {3}/.test(full)) return { lines: all };
  const lines = all.flatMap(({ text, isExpected }, i) => {
    const isShown = isExpected || (tableHeader.test(text) && rowsBelow(all, i).some((row) => row.isExpected));
    return isShown
      ? [
          {
            text: squeezed(text),
            isExpected,
          },
        ]
      : [];
  });
  if (lines.length > 0) return { lines, full };
  const tables = all.flatMap(({ text }, i) =>
    tableHeader.test(text)
      ? compactTable(
          text,
          rowsBelow(all, i).map((row) => row.text),
        )
      : [],
  );
  if (tableHeader.test(all[0]?.text ?? '')) return { lines: [], tables: tables.join('\n') };
  // An explanation starts with its summary.
  const start = all.slice(0, momentsIn(full).length > 0 ? 1 : maxLines);
  return { lines: start.map((line) => ({ ...line, text: squeezed(line.text) })), full };
}

/** The lines between a table's header and the next one. */
function rowsBelow<Line extends { readonly text: string }>(lines: readonly Line[], header: number): Line[] {
  const next = lines.findIndex(({ text }, i) => i > header && tableHeader.test(text));
  return lines.slice(header + 1, next < 0 ? undefined : next);
}

/** Leaves out the column of IDs and the empty columns, and narrows the others. */
function compactTable(header: string, rows: readonly string[]): string[] {
  const starts = [...header.matchAll(/\S+(?: \S+)*/g)].map(({ index }) => index);
  const columns = starts
    .map((start, i) => [header, ...rows].map((row) => shortenIds(row.slice(start, starts[i + 1]).trimEnd())))
    .filter(([name = '', ...cells]) => rows.length === 0 || (!/\bID$/.test(name) && cells.some(Boolean)));
  const padded = columns.map((cells) => {
    const width = Math.max(...cells.map(({ length }) => length));
    return cells.map((cell) => cell.padEnd(width));
  });
  return [header, ...rows].map((_, i) =>
    padded
      .map((cells) => cells[i])
      .join('  ')
      .trimEnd(),
  );
}

function squeezed(line: string): string {
  return shortenIds(line)
    .trim()
    .replace(/\s{2,}/g, '  ');
}

/** The IDs of nodes, services and containers have 12, 25 or 64 characters. */
function shortenIds(text: string): string {
  return text.replace(
    /\b(?=[a-z]*\d)(?:[a-z\d]{12}|[a-z\d]{25}|[a-f\d]{64})\b/g,
    (id) => `${id.slice(0, 5)}…`,
  );
}
