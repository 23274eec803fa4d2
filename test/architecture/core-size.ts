// The tables in docs/dev/architecture.md that show the sizes of the parts and of the core. `npm run docs` writes their figures.

import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { layerOf } from './layers.ts';
import { readSources, type Source, staticImportsOf } from './source.ts';

export const architecturePage = 'docs/dev/architecture.md';

const rows = /(?<=^\| Part \| Files \| Lines \|\n.*\n)(?:\|.*\n)*/m;

const partRows = /(?<=^\| Part \| Folders \| Lines \|\n.*\n)(?:\|.*\n)*/m;

interface Size {
  readonly part: string;
  readonly files: number;
  readonly lines: number;
}

/** The files that importing `entry` loads, with itself. */
function loadedBy(entry: string, sources: readonly Source[]): Source[] {
  const byPath = new Map(sources.map((source) => [source.path, source]));
  const paths = new Set([entry]);
  for (const path of paths)
    for (const specifier of staticImportsOf(byPath.get(path)?.text ?? ''))
      paths.add(posix.join(posix.dirname(path), specifier));
  return sources.filter(({ path }) => paths.has(path));
}

export function currentSizes(sources: readonly Source[]): Size[] {
  const tour = readFileSync('docs/dev/core.md', 'utf8').match(/^\|.*/gm)?.join() ?? '';
  const parts = {
    '[The core](core.md)': sources.filter(({ path }) =>
      tour.includes(`\`${posix.relative('src/simulation', path)}\``),
    ),
    'The class `Swarm`, with all that it loads': loadedBy('src/simulation/cluster/swarm.ts', sources),
    'The main entry point, with all that it loads': loadedBy('src/index.ts', sources),
    'All TypeScript in `src/`': sources,
  };
  return Object.entries(parts).map(([part, files]) => ({ part, files: files.length, lines: linesIn(files) }));
}

export function linesIn(files: readonly Source[]): number {
  return files.reduce((sum, { text }) => sum + text.split('\n').length - 1, 0);
}

export function shownSizes(page: string): Size[] {
  const numberOf = (cell: string): number => Number(cell.replaceAll(',', ''));
  return [...(rows.exec(page)?.[0] ?? '').matchAll(/^\| (.*) \| (.*) \| (.*) \|$/gm)].map(
    ([, part = '', files = '', lines = '']) => ({ part, files: numberOf(files), lines: numberOf(lines) }),
  );
}

/** The layers that a row of the table of parts names, as folders or as entry points. */
function layersIn(row: string): string[] {
  return [...new Set(row.match(/(?<=`)(?!src\/)[a-z-]+(?=(?:\/|\.ts)`)/g))];
}

export function layersOfParts(page: string): string[] {
  return (partRows.exec(page)?.[0] ?? '').split('\n').flatMap(layersIn);
}

function withCurrentLines(row: string, sources: readonly Source[]): string {
  const layers = layersIn(row);
  const lines = linesIn(sources.filter(({ path }) => layers.includes(layerOf(path))));
  return row.replace(/[\d,]+ \|$/, `${(Math.round(lines / 1000) * 1000).toLocaleString('en-US')} |`);
}

/** Figures are rounded, so that few commits change the page. */
export function withCurrentSizes(page: string): string {
  const sources = readSources('src');
  const rounded = (value: number): string => value.toLocaleString('en-US', { maximumSignificantDigits: 2 });
  const table = currentSizes(sources).map(
    ({ part, files, lines }) => `| ${part} | ${rounded(files)} | ${rounded(lines)} |\n`,
  );
  return page
    .replace(partRows, (parts) => parts.replace(/.+/g, (row) => withCurrentLines(row, sources)))
    .replace(rows, table.join(''));
}
