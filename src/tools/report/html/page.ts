// The page frame of every HTML report, and the building blocks that the reports share.

import { release } from '../../../lab/base/release.ts';
import type { Verdict } from '../../sweep/evidence.ts';
import { type Report, verdictTags } from '../report.ts';
import { type Content, type Html, html } from './html.ts';
import { style } from './style.ts';

interface PageHeader extends Pick<Report, 'verdict' | 'headline' | 'facts'> {
  /** The command line, such as `swarmlab check shop.yml`. */
  readonly title: string;
}

/** Returns the whole file. Its content security policy forbids scripts and all downloads. */
export function page({ title, verdict, headline, facts = [] }: PageHeader, body: Content): string {
  const { markup } = html`<html lang="en">
    <head>
      <meta charset="utf-8">
      <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>${title}: ${headline}</title>
      <style>${style}</style>
    </head>
    <body>
      <header>
        <p class="title">${title}</p>
        <h1><span class="badge ${verdict.tone}">${verdict.text}</span> ${headline}</h1>
        ${facts.map((fact) => html`<p>${fact}</p>`)}
      </header>
      <main>${body}</main>
      <footer>Simulated by swarmlab ${release}. All times are virtual.</footer>
    </body>
  </html>`;
  return `<!doctype html>\n${markup}\n`;
}

/** The report of a command that could not run, or has not finished. */
export function errorHtml(title: string, message: string): string {
  const header = { title, verdict: verdictTags['not tested'], headline: 'There is no result' };
  return page(header, section('Why', plate(preformatted(message))));
}

/** How a cell, a bar or a badge looks. Each has its own sign or pattern, besides its colour. */
export type Tone = 'good' | 'bad' | 'unknown';

const tones: Readonly<Record<Verdict, Tone>> = {
  held: 'good',
  violated: 'bad',
  'not tested': 'unknown',
};
export const signs: Readonly<Record<Tone, string>> = { good: '✓', bad: '✕', unknown: '?' };

export function badge(verdict: Verdict): Html {
  const tone = tones[verdict];
  return html`<span class="badge ${tone}"><span aria-hidden="true">${signs[tone]}</span> ${verdict}</span>`;
}

export function section(heading: string, ...content: readonly Content[]): Html {
  return html`<section><h2>${heading}</h2>${content}</section>`;
}

/** A card whose content is not split across printed pages. */
export function plate(...content: readonly Content[]): Html {
  return html`<div class="plate">${content}</div>`;
}

export function note(text: Content): Html {
  return html`<p class="note">${text}</p>`;
}

/** Stands in for a chart or a figure that has no data. */
export function notMeasured(reason: string): Html {
  return html`<p class="absent"><b>Not measured:</b> ${reason}.</p>`;
}

const maxListed = 50;

export function list(items: readonly Content[], max = maxListed): Html {
  const more = items.length > max && html`<li>and ${items.length - max} more</li>`;
  return html`<ul>${items.slice(0, max).map((item) => html`<li>${item}</li>`)}${more}</ul>`;
}

/** Left out if there are no lines. */
export function listSection(heading: string, lines: readonly string[]): Content {
  return lines.length > 0 && section(heading, plate(list(lines)));
}

export function rows(entries: readonly (readonly [label: string, content: Content])[]): Html {
  return html`<dl>${entries.map(([label, content]) => html`<dt>${label}</dt><dd>${content}</dd>`)}</dl>`;
}

export function preformatted(text: string): Html {
  return html`<pre>${text.trimEnd()}</pre>`;
}

/** A command line that one click selects as a whole. */
export function command(line: string): Html {
  return html`<pre class="command">${line}</pre>`;
}

/** A collapsible block. It starts closed on a screen, and is open when printed. */
export function folded(summary: string, content: Content): Html {
  return html`<details><summary>${summary}</summary>${content}</details>`;
}

/** A table that scrolls sideways where it does not fit, also by keyboard. */
export function scrolling(label: string, table: Html): Html {
  return html`<div class="scrolling" role="group" aria-label="${label}" tabindex="0">${table}</div>`;
}

/** The first cell of each row is its heading. On a phone, each row becomes a block. */
export function table(headings: readonly string[], body: readonly (readonly Content[])[]): Html {
  const row = ([first, ...rest]: readonly Content[]) =>
    html`<tr><th scope="row">${first}</th>${rest.map((cell, i) => html`<td data-heading="${headings[i + 1]}">${cell}</td>`)}</tr>`;
  return html`<table class="plain">
    <thead><tr>${headings.map((heading) => html`<th scope="col">${heading}</th>`)}</tr></thead>
    <tbody>${body.map(row)}</tbody>
  </table>`;
}

export function legend(entries: readonly (readonly [sample: Html, meaning: string])[]): Html {
  return html`<ul class="legend">${entries.map(([sample, meaning]) => html`<li>${sample} ${meaning}</li>`)}</ul>`;
}

export function swatch(kind: string, sign = ''): Html {
  return html`<span class="swatch ${kind}">${sign}</span>`;
}
