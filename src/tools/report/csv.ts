// The text of `--csv`. Import it on demand, because it loads papaparse.

import papa from 'papaparse';
import { masked } from '../io/hiding/masks.ts';
import type { CsvRow } from './figures.ts';

/** Text that a spreadsheet would evaluate. It gets a leading apostrophe, unless it is a negative number. */
const formula = /^(?!-\d+(?:\.\d+)?$)[-+=@\t\r]/;

/** The file has each column that any row has, and a row that lacks one has an empty cell there. */
export function csvText(rows: readonly CsvRow[]): string {
  const keyed = rows.map((cells) =>
    // A record may have the heading of another column, such as `seed`.
    cells.map(([heading, value], i) => {
      const earlier = cells.slice(0, i).filter(([other]) => other === heading).length;
      return [earlier === 0 ? heading : `${heading} (${earlier + 1})`, value] as const;
    }),
  );
  const headings = [...new Set(keyed.flat().map(([heading]) => heading))];
  const body = keyed
    .map((cells) => new Map(cells))
    .map((row) => headings.map((heading) => row.get(heading) ?? ''));
  // Passwords are masked before they are quoted, because quoting may change them.
  const table = [headings, ...body].map((row) =>
    row.map((cell) => (typeof cell === 'string' ? masked(cell) : cell)),
  );
  return `${papa.unparse(table, { newline: '\n', escapeFormulae: formula })}\n`;
}
