// The table of a comparison, with a bar beside each figure.

import { type ComparisonRow, comparisonHeadings, figureHeadings, verdictWord } from '../comparison.ts';
import { verdictTags } from '../report.ts';
import { type Content, type Html, html, percent } from './html.ts';
import { plate, section, table } from './page.ts';

export function comparisonHtml(rows: readonly ComparisonRow[]): Html {
  const all = rows.flatMap(({ figures }) => figures);
  const bar = ({ figures }: ComparisonRow, heading: string): Content => {
    const { text, value } = figures.find((each) => each.heading === heading) ?? {};
    if (text === undefined) return '-';
    const most = Math.max(...all.map((each) => (each.heading === heading && each.value) || 0));
    const width = percent(value === undefined ? 1 : value / (most || 1));
    return html`<span class="figure">${text}<i class="${value === undefined && 'endless'}" style="width:${width}"></i></span>`;
  };
  const body = rows.map((row) => [
    ...row.values.map(([name, value]) => html`<code data-name="${name}">${value}</code>`),
    html`<span class="badge ${verdictTags[row.verdict].tone}">${verdictWord(row)}</span>`,
    ...figureHeadings(rows).map((heading) => bar(row, heading)),
  ]);
  return section('Comparison', plate(table(comparisonHeadings(rows), body)));
}
