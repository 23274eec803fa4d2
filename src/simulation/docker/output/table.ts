// Column alignment like Go's tabwriter: a cell ends at a tab, the last cell of a line belongs to no column,
// and a column is as wide as its widest cell in a run of consecutive lines.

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

/** East Asian wide characters and emoji take two columns. */
const wide =
  /[\u1100-\u115f\u2e80-\u303e\u3041-\u33ff\u3400-\u4dbf\u4e00-\u9fff\ua000-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6\u{1f300}-\u{1f64f}\u{1f900}-\u{1f9ff}\u{20000}-\u{3fffd}]/u;

export function displayWidth(text: string): number {
  let width = 0;
  for (const rune of text) width += wide.test(rune) ? 2 : 1;
  return width;
}
