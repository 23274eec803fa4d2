// Formats chapters for a terminal.

import type { Colour, Paint } from '../../lab/base/screen.ts';
import { count } from '../../lab/base/wording.ts';
import { widthOf, wrapped } from '../../lab/base/wrap.ts';
import { formatDuration, second } from '../../simulation/model/duration.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { masked } from '../io/hiding/masks.ts';
import { printable } from '../report/printable.ts';
import { atMost } from '../report/report.ts';
import { containersText, type Picture } from './picture.ts';
import type { RecordedChapter } from './record.ts';

export interface ChapterLayout {
  readonly columns: number;
  readonly paint: Paint;
  /** Whether to list the checks that held. A failed check is always listed. */
  readonly listsChecks: boolean;
}

export const pictureLegend =
  'Each [image] is a running container. A table has only the services that have changed.';

const indent = '   ';
const gap = 2;
const maxActions = 8;

/** One text for each chapter. */
export function chapterTexts(
  chapters: readonly RecordedChapter[],
  { columns, paint, listsChecks }: ChapterLayout,
): readonly string[] {
  const width = columns - indent.length;
  const linesOf = (text: string, colour?: Colour): readonly string[] =>
    wrapped(masked(text).split('\n').map(printable).join('\n'), width)
      .split('\n')
      .map((line) => paint(colour, line));
  return chapters.map((chapter, i) => {
    const { text, actions, changes, checks, picture } = chapter;
    const lines = [
      ...linesOf(text, 'bold'),
      ...atMost(maxActions, actions).flatMap((action) => linesOf(action, 'cyan')),
      ...(changes.length === 0 ? [] : linesOf(changesText(chapter))),
      ...checks
        .filter(({ held }) => listsChecks || !held)
        .flatMap((check) => linesOf(`${check.held ? '✓' : '✕'} ${check.text}`, check.held ? 'green' : 'red')),
      ...pictureLines(picture, chapters[i - 1]?.picture, width).flatMap((line) => linesOf(line)),
    ];
    return paint('bold', `${i + 1} `.padEnd(indent.length)) + lines.join(`\n${indent}`);
  });
}

export function changesText({ from, to, changes }: RecordedChapter): string {
  return `In ${formatDuration(Math.max(1, Math.round((to - from) / second)) * second)}: ${changes.join('; ')}.`;
}

/** Empty if nothing has changed since `before`. */
function pictureLines(picture: Picture, before: Picture | undefined, width: number): readonly string[] {
  if (equalData(picture, before)) return [];
  const services = picture.services.filter((row) => !before?.services.some((old) => equalData(old, row)));
  const labels = ['', '', ...services.map(({ name }) => name)];
  const tableWith = (shorten: (image: string) => string): readonly string[] =>
    tableLines(
      labels,
      picture.machines.map(({ name, notes }, i) => [
        name,
        notes.join(' '),
        ...services.map(({ images }) => containersText(images[i]?.map(shorten) ?? []) || '-'),
      ]),
      width,
    );
  const [whole, onlyTags] = [tableWith((image) => image), tableWith((image) => image.replace(/^.*:/, ':'))];
  return [
    ...(onlyTags.length < whole.length ? onlyTags : whole),
    ...(picture.omitted > 0 ? [`and ${count(picture.omitted, 'further machine')}`] : []),
    ...services.flatMap(({ name, pending }) => (pending === '' ? [] : `${name}: ${pending}`)),
  ];
}

/** The columns that do not fit into `width` continue below. */
function tableLines(
  labels: readonly string[],
  columns: readonly (readonly string[])[],
  width: number,
): readonly string[] {
  const padded = (cells: readonly string[]): readonly string[] => {
    const widest = Math.max(...cells.map(widthOf));
    return cells.map((cell) => cell + ' '.repeat(widest - widthOf(cell) + gap));
  };
  const start = padded(labels).map((label) => `| ${label}`);
  const bands: (readonly string[])[] = [];
  for (const column of columns.map(padded)) {
    const fits = widthOf(`${bands.at(-1)?.[0]}${column[0]}`) - gap <= width;
    bands.push(((fits && bands.pop()) || start).map((line, i) => line + column[i]));
  }
  return bands
    .flat()
    .map((line) => line.trimEnd())
    .filter((line) => line !== '|');
}
