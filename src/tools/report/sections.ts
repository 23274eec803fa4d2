// The sections of a report, as HTML.

import type { RunEntry, Section } from './content.ts';
import { type Content, html } from './html.ts';
import { badge, command, list, plate, scrolling, section, table } from './page.ts';
import { addressesHtml } from './route-chart.ts';

/** What a run has besides its text. */
export interface RunExtras {
  readonly chart?: Content;
  /** It follows the command. */
  readonly ending?: Content;
}

export function sectionHtml(content: Section, extras?: ReadonlyMap<RunEntry, RunExtras>): Content {
  if (content.items.length === 0) return false;
  if (content.kind !== 'runs') return section(content.heading, plate(bodyHtml(content)));
  return section(
    content.heading,
    content.items.map((entry) => plate(entryHtml(entry, extras?.get(entry)))),
  );
}

export function entryHtml(
  { title, lines, command: line }: RunEntry,
  { chart, ending }: RunExtras = {},
): Content {
  return [
    html`<h3>${title}</h3>`,
    lines.map((text) => html`<p>${text}</p>`),
    chart,
    line && command(line),
    ending,
  ];
}

function bodyHtml(content: Exclude<Section, { kind: 'runs' }>): Content {
  switch (content.kind) {
    case 'list':
      return list(content.items);
    case 'verdicts':
      return table(
        ['Property', 'Verdict', 'Observed'],
        content.items.map(({ property, verdict, observed }) => [
          html`<code>${property}</code>`,
          badge(verdict),
          observed,
        ]),
      );
    case 'addresses':
      return addressesHtml(content.items, content.faults, content.downServices);
    case 'table':
      return table(
        content.columns,
        content.items.map(([name, ...cells]) => [html`<code>${name}</code>`, ...cells]),
      );
    case 'counts': {
      const cell = (text: string) =>
        text === '-' ? html`<td class="unknown">none</td>` : html`<td class="good">${text}</td>`;
      const head = content.columns.slice(1).map((name) => html`<th scope="col">${name}</th>`);
      const body = content.items.map(
        ([name, ...row]) => html`<tr><th scope="row">${name}</th>${row.map(cell)}</tr>`,
      );
      return scrolling(
        content.heading,
        html`<table class="grid wide"><thead><tr><td></td>${head}</tr></thead><tbody>${body}</tbody></table>`,
      );
    }
  }
}
