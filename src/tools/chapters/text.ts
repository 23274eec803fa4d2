// Formats chapters for a terminal.

import type { Colour, Paint } from '../../lab/base/screen.ts';
import { widthOf, wrapped } from '../../lab/base/wrap.ts';
import { masked } from '../io/hiding/masks.ts';
import { printable } from '../report/printable.ts';
import type { ChapterTexts } from './catalogue/en/chapters.ts';
import { figuresOf } from './figures.ts';
import { isHeld, type Line, linesOf } from './lines.ts';
import type { Picture } from './picture.ts';
import type { RecordedChapter } from './record.ts';
import { tableLines } from './table.ts';
import { type Cell, cellsPerTick, type ShownUpdate, updateChart } from './update-chart.ts';

export interface ChapterLayout {
  readonly columns: number;
  readonly paint: Paint;
  readonly t: ChapterTexts;
  /** Whether to list the checks that held. A failed check is always listed. */
  readonly listsChecks: boolean;
}

const indent = '   ';
const bar = '| ';
const minCells = 20;
/** The signs of a chart are ASCII, whose width is the same in a Chinese terminal. */
const signs = { earlier: ' ', waiting: '~', both: '+', none: '.', failed: 'x' } as const;
const versionSigns = '-#=o*%@ABCDEFGHIJKLMNPQRSTUVWYZ';
const colours: Partial<Record<Line['kind'], Colour>> = {
  command: 'cyan',
  error: 'yellow',
  held: 'green',
  failed: 'red',
};

const safe = (text: string): string => masked(text).split('\n').map(printable).join('\n');
const signOf = (cell: Cell): string =>
  typeof cell === 'number' ? versionSigns.charAt(cell % versionSigns.length) : signs[cell];
const rowsOf = (text: string, width: number): readonly string[] => wrapped(safe(text), width).split('\n');

/** One text for each chapter. */
export function terminalChapters(
  chapters: readonly RecordedChapter[],
  { columns, paint, t, listsChecks }: ChapterLayout,
): readonly string[] {
  const width = columns - indent.length;
  const shortened = imageShortener(chapters);
  return chapters.map((chapter, i) => {
    const { text, from, entries, updates, subjects } = chapter;
    const lines = linesOf(
      chapter,
      entries.filter((entry) => listsChecks || !isHeld(entry)),
      t,
    );
    const isOnlyUpdate = updates.length > 0 && subjects?.every(({ kind }) => kind === 'update');
    const drawings = [
      ...updates.map((update) => chartRows(update, from, width - bar.length, t)),
      ...(isOnlyUpdate
        ? []
        : [figureRows(chapter, chapters[i - 1]?.picture, shortened, width - bar.length, t)]),
    ];
    const rows = [
      ...rowsOf(t.translated(chapter) ?? text, width).map((row) => paint('bold', row)),
      ...entryRows(lines, width, paint),
      ...drawings
        .flatMap((drawing) => ['', ...drawing])
        .slice(1)
        .map((row) => (bar + row).trimEnd()),
    ];
    return paint('bold', `${i + 1} `.padEnd(indent.length)) + rows.join(`\n${indent}`);
  });
}

function entryRows(lines: readonly Line[], width: number, paint: Paint): readonly string[] {
  const margin = Math.max(...lines.map(({ time }) => (time === '' ? 0 : time.length + 1)));
  return lines.flatMap(({ time, kind, text }) =>
    rowsOf(text, width - margin).map(
      (row, i) =>
        paint('dim', (i === 0 && time !== '' ? `${time} ` : '').padStart(margin)) + paint(colours[kind], row),
    ),
  );
}

function chartRows(update: ShownUpdate, origin: number, width: number, t: ChapterTexts): readonly string[] {
  const margin = Math.max(...update.lanes.map(({ name }) => widthOf(name))) + 2;
  // The label of the last tick may reach beyond the cells.
  const maxCells = Math.max(minCells, Math.floor((width - margin) / cellsPerTick) * cellsPerTick);
  const { heading, ticks, slots, marks, legend } = updateChart(update, origin, maxCells, t);
  const keys: string[] = [];
  for (const key of legend.map(([cell, meaning]) => `${signOf(cell)} ${meaning}`)) {
    const fits = keys.length > 0 && widthOf(`${keys.at(-1)}   ${key}`) <= width;
    keys.push(fits ? `${keys.pop()}   ${key}` : key);
  }
  return [
    ...rowsOf(heading, width),
    ...tableLines([
      ['', ticks.map((tick) => tick.padEnd(cellsPerTick)).join('')],
      ...slots.map(({ name, cells }) => [safe(name), cells.map(signOf).join('')]),
      ...marks.map(({ cell, text }) => [
        '',
        cell > widthOf(text)
          ? `${' '.repeat(cell - widthOf(text) - 1)}${text} ^`
          : `${' '.repeat(cell)}^ ${text}`,
      ]),
    ]),
    ...keys.flatMap((row) => rowsOf(row, width)),
  ];
}

/** Removes the registry, the namespace and `:latest` from an image, unless another image of the run would then read the same. */
function imageShortener(chapters: readonly RecordedChapter[]): (image: string) => string {
  const tasks = chapters.flatMap(({ picture }) => picture.machines.flatMap(({ tasks }) => tasks));
  const images = [...new Set(tasks.map(({ image }) => image))];
  const nameOf = (image: string): string => image.replace(/^.*\/|:latest$/g, '');
  return (image) =>
    images.some((other) => other !== image && nameOf(other) === nameOf(image)) ? image : nameOf(image);
}

/** Images are shortened if the table then needs fewer rows. */
function figureRows(
  chapter: RecordedChapter,
  before: Picture | undefined,
  shortened: (image: string) => string,
  width: number,
  t: ChapterTexts,
): readonly string[] {
  const rowsWith = (imageText?: (image: string) => string): readonly string[] =>
    figuresOf(chapter, before, t, imageText).flatMap(({ table, notes }) => [
      ...tableLines(
        table.map((row) => row.map((cell) => printable(masked(cell)))),
        width,
      ),
      ...notes.flatMap((note) => rowsOf(note, width)),
    ]);
  const [whole, short] = [rowsWith(), rowsWith(shortened)];
  return short.length < whole.length ? short : whole;
}
