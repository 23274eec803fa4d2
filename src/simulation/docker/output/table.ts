// Column alignment like Go's tabwriter: a cell ends at a tab, the last cell of a line belongs to no column,
// and a column is as wide as its widest cell in a run of consecutive lines.

import { displayWidth } from '../../text/width.ts';

export interface TableStyle {
  /** The minimum column width. */
  readonly minWidth: number;
  /** Spaces after the widest cell. */
  readonly padding: number;
}

/** What `docker ... ls` uses. */
export const listStyle: TableStyle = { minWidth: 10, padding: 3 };

/** Replaces tabs with the spaces that align the columns. */
export function alignColumns(text: string, { minWidth, padding }: TableStyle): string {
  const lines = text.split('\n').map((line) => line.split('\t'));
  const widths = lines.map(() => [] as number[]);
  const columns = lines.reduce((most, cells) => Math.max(most, cells.length - 1), 0);
  for (let column = 0; column < columns; column++) {
    for (let first = 0; first < lines.length; first++) {
      let end = first;
      let width = minWidth;
      for (let cells = lines[end]; cells !== undefined && column < cells.length - 1; cells = lines[++end]) {
        width = Math.max(width, displayWidth(cells[column] ?? '') + padding);
      }
      for (let line = first; line < end; line++) widths[line]?.push(width);
      if (end > first) first = end - 1;
    }
  }
  return lines
    .map((cells, line) =>
      cells
        .map((cell, column) => {
          const width = widths[line]?.[column];
          return width === undefined ? cell : cell + ' '.repeat(width - displayWidth(cell));
        })
        .join(''),
    )
    .join('\n');
}
