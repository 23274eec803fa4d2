// Picks the part of a command's output that the narrow lesson panel shows without a click.

import { matchesOutput, type SourceLine } from '../../../../tools/lessons/lesson.ts';
import { momentsIn } from '../../../../tools/lessons/moments.ts';
import {
  alignedRows,
  columnsOf,
  fittedTable,
  isIdColumn,
  shortenIds,
  tableHeader,
} from '../../../../tools/lessons/table.ts';

interface Line {
  readonly text: string;
  readonly isExpected: boolean;
}

export interface Excerpt {
  /** Lines to wrap. `isExpected` marks those that the lesson names. */
  readonly lines: readonly Line[];
  /** Tables to show with aligned columns, if the lesson names no line. */
  readonly tables?: string;
  /** The output, unless all of it is shown. */
  readonly full?: string;
}

/** The escape sequences with which docker redraws its progress. */
const escapeSequence = /\p{Cc}\[[\d;]*[A-Za-z]/gu;
/** Text up to this many characters and lines is shown in full. */
const [maxLength, maxLines] = [400, 6];
/** The characters that fit into a row of the panel. */
const panelColumns = 40;

export function excerptOf(output: string, expected: readonly SourceLine[]): Excerpt {
  const full = output.replace(escapeSequence, '').trimEnd();
  const all = full
    .split('\n')
    .filter((text) => text !== '')
    .map((text) => ({ text, isExpected: expected.some((each) => matchesOutput(each.text, text)) }));
  if (full.length <= maxLength && all.length <= maxLines && !/\S {3}/.test(full)) return { lines: all };
  const lines = expectedLines(all);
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

/** A row of a table comes with its header. */
function expectedLines(all: readonly Line[]): Line[] {
  const aboveTables = rowsBelow(all, -1).filter(({ isExpected }) => isExpected);
  const inTables = all.flatMap((header, i) => {
    if (!tableHeader.test(header.text)) return [];
    const rows = rowsBelow(all, i).filter(({ isExpected }) => isExpected);
    if (rows.length === 0 && !header.isExpected) return [];
    const texts = [header, ...rows].map(({ text }) => text);
    return fittedTable(texts, panelColumns).map((text, j) => ({
      text,
      isExpected: j > 0 || header.isExpected,
    }));
  });
  return [...aboveTables.map((line) => ({ ...line, text: squeezed(line.text) })), ...inTables];
}

/** The lines between a table's header and the next one. */
function rowsBelow(lines: readonly Line[], header: number): Line[] {
  const next = lines.findIndex(({ text }, i) => i > header && tableHeader.test(text));
  return lines.slice(header + 1, next < 0 ? undefined : next);
}

/** Leaves out the column of IDs. */
function compactTable(header: string, rows: readonly string[]): string[] {
  return alignedRows(columnsOf(header, rows).filter(({ name }) => rows.length === 0 || !isIdColumn(name)));
}

function squeezed(line: string): string {
  return shortenIds(line)
    .trimEnd()
    .replace(/(\S)\s{2,}/g, '$1  ');
}
