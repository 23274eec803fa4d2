// Renders the chapters (captioned sections) of a run for the page of `swarmlab run --html`.

import { formatTime } from '../../lab/base/time.ts';
import { type Content, type Html, html } from '../report/html/html.ts';
import { note, plate, preformatted, scrolling } from '../report/html/page.ts';
import type { ChapterTexts } from './catalogue/en/chapters.ts';
import { figuresOf } from './figures.ts';
import { linesOf } from './lines.ts';
import type { Figure } from './log-figure.ts';
import type { Picture } from './picture.ts';
import type { RecordedChapter } from './record.ts';
import { type Cell, cellsPerTick, type UpdateChart, updateChart } from './update-chart.ts';

export function chaptersHtml(chapters: readonly RecordedChapter[], t: ChapterTexts): Content {
  return [note(t.legend), chapters.map((chapter, i) => chapterHtml(chapter, i, chapters[i - 1]?.picture, t))];
}

const cellsPerSlot = 80;

function chapterHtml(
  chapter: RecordedChapter,
  index: number,
  before: Picture | undefined,
  t: ChapterTexts,
): Html {
  const { text, from, entries, updates } = chapter;
  const [heading = '', ...moreLines] = (t.translated(chapter) ?? text).split('\n');
  const lines = linesOf(chapter, entries, t).map(
    ({ time, kind, text }) => html`<small>${time}</small><div class="is-${kind}">${text}</div>`,
  );
  return plate(
    html`<h3>${index + 1}. ${heading} <small>${formatTime(from).slice(0, -4)}</small></h3>`,
    moreLines.length > 0 && preformatted(moreLines.join('\n')),
    html`<div class="entries">${lines}</div>`,
    updates.map((update) => chartHtml(updateChart(update, from, cellsPerSlot, t))),
    figuresOf(chapter, before, t).map((figure) => figureHtml(figure, heading)),
  );
}

/** The hues of versions lie between cyan and purple, away from the red of a failure. */
function cellHtml(cell: Cell): Html {
  return typeof cell === 'number'
    ? html`<i style="background: hsl(${170 + ((40 + 85 * cell) % 130)} 50% ${cell % 2 === 0 ? 70 : 42}%)"></i>`
    : html`<i class="runs-${cell}"></i>`;
}

function chartHtml({ heading, ticks, slots, marks, legend }: UpdateChart): Content {
  const axis = ticks.map((time) => html`<small style="grid-column: span ${cellsPerTick}">${time}</small>`);
  const row = (cells: Content): Html =>
    html`<div class="slot" style="grid-template-columns: repeat(${cellsPerSlot}, minmax(0, 1fr))">${cells}</div>`;
  const rows = [
    html`<i></i>${row(axis)}`,
    slots.map(({ name, cells }) => html`<b>${name}</b>${row(cells.map(cellHtml))}`),
    marks.map(({ cell, text }) =>
      cell < cellsPerSlot / 2
        ? html`<i></i><small style="margin-left: ${(100 * cell) / cellsPerSlot}%">▲ ${text}</small>`
        : html`<i></i><small style="text-align: right; width: ${(100 * (cell + 1)) / cellsPerSlot}%">${text} ▲</small>`,
    ),
  ];
  return [
    html`<p>${heading}</p><div class="entries" role="img" aria-label="${heading}">${rows}</div>`,
    note(legend.map(([cell, meaning]) => html`<span class="slot-key">${cellHtml(cell)} ${meaning}</span> `)),
  ];
}

function figureHtml({ table: [head = [], ...rows], notes }: Figure, label: string): Content {
  const body = rows.map(
    ([name, ...cells]) =>
      html`<tr><th scope="row">${name}</th>${cells.map((cell) => html`<td>${cell}</td>`)}</tr>`,
  );
  return [
    scrolling(
      label,
      html`<table class="figure"><tr>${head.map((cell) => (cell === '' ? html`<td></td>` : html`<th scope="col">${cell}</th>`))}</tr>${body}</table>`,
    ),
    notes.map(note),
  ];
}
