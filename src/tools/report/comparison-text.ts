// Lays out a comparison for a terminal: one table if it fits, and otherwise one for each group of columns.

import { noColour, type Paint } from '../../lab/base/screen.ts';
import { alignedLines, padded, widthOf, wrapped } from '../../lab/base/wrap.ts';
import { masked } from '../io/hiding/masks.ts';
import { type ComparisonRow, columnGroups, legendOf, verdictWord } from './comparison.ts';
import { printable } from './printable.ts';
import { type TextOptions, tableText } from './text.ts';

interface TextColumn {
  readonly group?: string | undefined;
  readonly heading: string;
  readonly cells: readonly string[];
}

const gap = '  ';

export function comparisonText(rows: readonly ComparisonRow[], given: TextOptions): string {
  const options = { columns: given.columns ?? 100, paint: given.paint ?? noColour };
  const values = (rows[0]?.values ?? []).map(([heading], i) => ({
    heading,
    cells: rows.map((row) => row.values[i]?.[1] ?? ''),
  }));
  const [untitled = [], ...titled] = columnGroups(rows).map((columns) =>
    columns.map(({ figures, ...column }) => ({ ...column, cells: figures.map((each) => each?.text ?? '-') })),
  );
  const verdicts = [{ heading: 'verdict', cells: rows.map(verdictWord) }, ...untitled];
  // With several settings, later tables get one joined column, so that there is room for their figures.
  const joined = rows.map((row) => row.values.map(([, value]) => value).join(', '));
  const labels = values.length > 1 ? [{ heading: 'variant', cells: joined }] : values;

  /** Halves the columns until they fit. A single column that is still too wide is wrapped. */
  const tablesOf = (first: readonly TextColumn[], columns: readonly TextColumn[]): readonly string[] => {
    const all = [...first, ...columns];
    const fitting = fittingTable(all, options, /* hasTitles */ false);
    if (fitting === undefined && columns.length > 1) {
      const half = Math.ceil(columns.length / 2);
      return [...tablesOf(first, columns.slice(0, half)), ...tablesOf(labels, columns.slice(half))];
    }
    const title = wrapped(cellText(columns[0]?.group ?? ''), options.columns);
    const table =
      fitting ?? tableText([all.map(({ heading }) => cellText(heading)), ...bodyOf(all)], options);
    return [title === '' ? table : `${title}\n${table}`];
  };
  const whole = fittingTable([...values, ...verdicts, ...titled.flat()], options, /* hasTitles */ true);
  const tables =
    whole === undefined
      ? [...tablesOf(values, verdicts), ...titled.flatMap((columns) => tablesOf(labels, columns))]
      : [whole];
  return [...tables, wrapped(legendOf(rows).join('\n'), options.columns)].filter(Boolean).join('\n\n');
}

/** Tries the headings on one line, and then on two. @returns undefined if neither fits */
function fittingTable(
  columns: readonly TextColumn[],
  { columns: width, paint }: { readonly columns: number; readonly paint: Paint },
  hasTitles: boolean,
): string | undefined {
  const onOneLine = [columns.map(({ heading }) => cellText(heading))];
  const words = columns.map(({ heading }) => cellText(heading).split(' '));
  const onTwoLines = [
    words.map((each) => each.slice(0, -1).join(' ')),
    words.map((each) => each.at(-1) ?? ''),
  ];
  const body = bodyOf(columns);
  for (const headings of [onOneLine, onTwoLines]) {
    const table = [...headings, ...body];
    const titles = hasTitles ? titleLines(columns, table) : [];
    const lines = [...titles, ...alignedLines(table)].map((line) => (gap + line).trimEnd());
    if (lines.every((line) => widthOf(line) <= width))
      return lines
        .map((line, i) => paint(i < lines.length - body.length ? 'dim' : undefined, line))
        .join('\n');
  }
  return undefined;
}

/** Each title begins above the first column of its group. It starts a new line if the previous title is in the way. */
function titleLines(
  columns: readonly TextColumn[],
  table: readonly (readonly string[])[],
): readonly string[] {
  const lines: string[] = [];
  let start = 0;
  for (const [i, { group }] of columns.entries()) {
    if (group !== undefined && group !== columns[i - 1]?.group) {
      const before = widthOf(lines.at(-1) ?? '') < start ? lines.pop() : undefined;
      lines.push(padded(before ?? '', start) + cellText(group));
    }
    start += Math.max(...table.map((row) => widthOf(row[i] ?? ''))) + gap.length;
  }
  return lines;
}

function bodyOf(columns: readonly TextColumn[]): readonly (readonly string[])[] {
  return (columns[0]?.cells ?? []).map((_, i) => columns.map(({ cells }) => cellText(cells[i] ?? '')));
}

/** Passwords are masked before the columns are measured, or the columns would not line up. */
function cellText(text: string): string {
  return printable(masked(text));
}
