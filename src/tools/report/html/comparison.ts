// The tables of a comparison, with a bar beside each figure.

import {
  type Column,
  type ComparisonRow,
  columnGroups,
  type Figure,
  legendOf,
  verdictWord,
} from '../comparison.ts';
import { verdictTags } from '../report.ts';
import { type Content, type Html, html, percent } from './html.ts';
import { note, plate, scrolling, section, table } from './page.ts';

export function comparisonHtml(rows: readonly ComparisonRow[]): Html {
  const names = (rows[0]?.values ?? []).map(([name]) => name);
  const tables = columnGroups(rows).map((columns) => {
    const cells = columns.map(cellsOf);
    const body = rows.map((row, i) => [
      ...row.values.map(([name, value]) => html`<code data-name="${name}">${value}</code>`),
      html`<span class="badge ${verdictTags[row.verdict].tone}">${verdictWord(row)}</span>`,
      ...cells.map((column) => column[i]),
    ]);
    const title = columns[0]?.group;
    const headings = [...names, 'verdict', ...columns.map(({ heading }) => heading)];
    return plate(title && html`<h3>${title}</h3>`, scrolling(title ?? 'Verdicts', table(headings, body)));
  });
  const hasSpread = rows.some(({ figures }) => figures.some(({ spread }) => spread));
  const legend = [
    ...legendOf(rows),
    ...(hasSpread ? ['A line on a bar shows the range over the seeds.'] : []),
  ];
  return section('Comparison', html`<div class="comparison">${tables}</div>`, legend.map(note));
}

/** The bars of a column share one scale, which includes 0. */
function cellsOf({ figures }: Column): readonly Content[] {
  const ends = figures.flatMap((each) => [each?.spread?.min ?? 0, each?.spread?.max ?? each?.value ?? 0]);
  const [least, most] = [Math.min(0, ...ends), Math.max(0, ...ends)];
  const place = (from: number, to: number): string =>
    `left:${percent((Math.min(from, to) - least) / (most - least || 1))};width:${percent(Math.abs(to - from) / (most - least || 1))}`;
  const cell = ({ text, value, isEndless, spread }: Figure): Content => {
    if (value === undefined && !isEndless) return text;
    const bar =
      value === undefined ? html`<i class="endless"></i>` : html`<i style="${place(0, value)}"></i>`;
    const range = spread && html`<b style="${place(spread.min, spread.max)}"></b>`;
    const rangeText = spread?.text && html` <small>(${spread.text})</small>`;
    return html`<span class="figure">${text}${rangeText}<span>${bar}${range}</span></span>`;
  };
  return figures.map((each) => (each === undefined ? '-' : cell(each)));
}
