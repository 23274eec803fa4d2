// Aligns the cells of a table in columns of text.

import { padded, widthOf } from '../../lab/base/wrap.ts';

export type Table = readonly (readonly string[])[];

const gap = 2;

/** The columns that do not fit into `width` continue below, where the first column is repeated. */
export function tableLines(rows: Table, width = Number.POSITIVE_INFINITY): readonly string[] {
  const [labels = [], ...columns] = (rows[0] ?? []).map((_, i) => {
    const cells = rows.map((row) => row[i] ?? '');
    const widest = Math.max(...cells.map(widthOf));
    return cells.map((cell) => padded(cell, widest + gap));
  });
  const bands: (readonly string[])[] = [];
  for (const column of columns) {
    const fits = widthOf(`${bands.at(-1)?.[0]}${column[0]}`) - gap <= width;
    bands.push(((fits && bands.pop()) || labels).map((line, i) => line + column[i]));
  }
  return bands.flatMap((band) =>
    band.map((line) => line.trimEnd()).filter((line, i) => line !== labels[i]?.trimEnd()),
  );
}
