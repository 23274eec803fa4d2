// Renders the full level of a report as HTML. It adds what text cannot show: routes, timelines and coloured
// grids.

import { linkLine, type PlaygroundLink } from '../playground-link.ts';
import { type Entry, entriesAt, type Grid, type Report, type Row, type Section } from '../report.ts';
import { type Content, type Html, html } from './html.ts';
import {
  badge,
  command,
  folded,
  list,
  note,
  page,
  plate,
  preformatted,
  rows,
  scrolling,
  section,
  table,
} from './page.ts';
import { rerunChart } from './rerun-chart.ts';
import { addressesHtml } from './route-chart.ts';

/** Each timeline costs one more run. */
const maxTimelines = 24;

/**
 * @param title the command line, such as `swarmlab check shop.yml`
 * @param before content above the parts of the report
 * @param after content below them, such as charts that only this command has
 */
export async function reportHtml(
  title: string,
  report: Report,
  { before, after }: { readonly before?: Content; readonly after?: Content } = {},
): Promise<string> {
  return page({ ...report, title }, [before, await reportParts(report), after]);
}

/** Renders everything but the header. @param prefix starts each heading, on a page with several reports */
export async function reportParts(report: Report, prefix = ''): Promise<Content> {
  const { addresses, sections = [], hints = [] } = report;
  const entries = entriesAt('full', report.entries);
  const withTimeline = entries.filter(({ failedRun }) => failedRun !== undefined);
  const plates: Html[] = [];
  for (const entry of entries) {
    const index = withTimeline.indexOf(entry);
    const chart = entry.failedRun && index < maxTimelines && (await rerunChart(entry.failedRun));
    plates.push(plate(entryHtml(entry, index > 0 && chart ? folded('Timeline', chart) : chart)));
  }
  return [
    addresses && section(`${prefix}Addresses`, plate(addressesHtml(addresses))),
    plates.length > 0 && section(`${prefix}Findings`, plates),
    withTimeline.length > maxTimelines &&
      note(`Only the first ${maxTimelines} of ${withTimeline.length} timelines are drawn.`),
    hints.length > 0 && plate(hints.map(rowHtml)),
    sections.map((each) => sectionHtml({ ...each, heading: prefix + each.heading })),
  ];
}

function entryHtml({ tag, title, rows: entryRows, log, link }: Entry, chart?: Content): Content {
  const events = log?.();
  return [
    html`<h3>${tag && html`<span class="badge ${tag.tone}">${tag.text}</span> `}${title}</h3>`,
    rowsHtml(entryRows, link),
    chart,
    events !== undefined && folded('The last events, and why', preformatted(events)),
  ];
}

/** A row without a label continues the row before it. */
function rowsHtml(all: readonly Row[], link: PlaygroundLink | undefined): Content {
  if (link === undefined && all.every(({ label }) => label === '')) return all.map(rowHtml);
  const joined: [label: string, content: Content[]][] = [];
  for (const row of all) {
    if (row.label !== '' || joined.length === 0) joined.push([row.label, []]);
    joined.at(-1)?.[1].push(rowHtml(row));
  }
  if (link !== undefined) joined.push(['link', [linkHtml(link)]]);
  return rows(joined);
}

function rowHtml({ text, code }: Row): Content {
  const block = code?.language === 'sh' ? command : preformatted;
  return [text !== '' && html`<p>${text}</p>`, code && block(code.lines.join('\n'))];
}

function linkHtml(link: PlaygroundLink): Html {
  if ('missing' in link) return note(linkLine(link));
  return html`<p><a href="${link.url}" rel="noreferrer">Open it in the playground</a></p>${link.warning !== undefined && note(link.warning)}`;
}

function sectionHtml(content: Section): Content {
  return content.items.length > 0 && section(content.heading, plate(sectionBody(content)));
}

function sectionBody(content: Section): Content {
  const code = (text: string | undefined): Html => html`<code>${text}</code>`;
  switch (content.kind) {
    case 'list':
    case 'bullets':
      return list(content.items);
    case 'entries':
      return content.items.map((entry) => entryHtml(entry));
    case 'verdicts':
      return table(
        ['Property', 'Verdict', 'Observed'],
        content.items.map(({ property, verdict, observed }) => [code(property), badge(verdict), observed]),
      );
    case 'table':
      return table(
        content.columns,
        content.items.map(([name, ...cells]) => [code(name), ...cells]),
      );
    case 'grid':
      return gridHtml(content.heading, content);
  }
}

function gridHtml(heading: string, { columns, items, legend }: Grid): Content {
  const head = columns.map((lines) => html`<th scope="col">${lines.join(' ').trim()}</th>`);
  const body = items.map(({ name, cells }) => {
    const row = cells.map(({ text, tone, sign }) =>
      tone === undefined
        ? html`<td>${text}</td>`
        : html`<td class="${tone}">${sign && `${sign} `}${text}</td>`,
    );
    return html`<tr><th scope="row">${name}</th>${row}</tr>`;
  });
  return [
    scrolling(
      heading,
      html`<table class="grid wide"><thead><tr><td></td>${head}</tr></thead><tbody>${body}</tbody></table>`,
    ),
    legend && note(legend),
  ];
}
