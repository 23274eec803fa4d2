// Generates the tables of `docs/mutants.md`: one per catalogue, one row per mutant. Each run fills one column.

import type { CheckResult } from './checked.ts';
import type { Mutant } from './mutant.ts';
import type { Result } from './suite.ts';

/** The columns that are measured. */
export const columns = ['caught by', '`swarmlab check`'] as const;

export type Column = (typeof columns)[number];

/** Cell texts by mutant ID. */
export type Cells = ReadonlyMap<string, string>;

export function caughtCells(results: readonly Result[]): Cells {
  return new Map(
    results.map(({ mutant: { id }, finding }) => [
      id,
      finding === undefined ? '**survived**' : `\`${finding.file}\`: ${cell(finding.test)}`,
    ]),
  );
}

export function checkedCells(results: readonly CheckResult[]): Cells {
  return new Map(
    results.map(({ mutant: { id }, broken, lines }) => [
      id,
      broken === undefined
        ? 'no'
        : `seed ${broken.seed}, ${lines} ${lines === 1 ? 'line' : 'lines'}: ${cell(broken.promise)}`,
    ]),
  );
}

/** For each mutant ID, the seed with which `swarmlab check` finds it, according to the page. */
export function seedsIn(page: string): ReadonlyMap<string, string> {
  return new Map(
    [...page.matchAll(/^\| (\S+) \|.* \| seed (\d+), /gm)].map(([, id = '', seed = '']) => [id, seed]),
  );
}

/**
 * Regenerates the first table below a heading. `cells` updates one column, and all other cells are kept.
 * @throws Error unless the heading occurs exactly once and a table follows it
 */
export function withCells(
  page: string,
  heading: string,
  catalogue: readonly Mutant[],
  column: Column,
  cells: Cells,
): string {
  const parts = page.split(`${heading}\n`);
  const [before = '', section = ''] = parts;
  const found = /(?:^\|.*\n)+/m.exec(section);
  if (parts.length !== 2 || found === null) throw new Error(`the page has no table below "${heading}"`);
  const old = new Map(found[0].split('\n').map((row) => [row.split(' | ')[0], cellsOf(row)]));
  const rows = catalogue.map(({ id, title }) => {
    const measured = columns.map(
      (each, i) => (each === column ? cells.get(id) : undefined) ?? old.get(`| ${id}`)?.[i + 2] ?? '',
    );
    return rowOf([id, title, ...measured]);
  });
  const head = ['mutant', 'injected bug', ...columns];
  const table = [rowOf(head), rowOf(head.map(() => '---')), ...rows].join('\n');
  const after = section.slice(found.index + found[0].length);
  return `${before}${heading}\n${section.slice(0, found.index)}${table}\n${after}`;
}

function rowOf(cells: readonly string[]): string {
  return `| ${cells.join(' | ')} |`;
}

function cellsOf(row: string): readonly string[] {
  return row
    .replace(/^\| | \|$/g, '')
    .split(/(?<!\\) ?\| /)
    .map((text) => text.trim());
}

function cell(text: string): string {
  return text.replaceAll('|', '\\|');
}
