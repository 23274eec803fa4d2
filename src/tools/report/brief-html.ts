// A brief, as the first section of an HTML report.

import type { Brief, Entry, Row } from '../brief/brief.ts';
import { type Content, html } from './html.ts';
import { plate, preformatted, rows, section } from './page.ts';

/** The page has the verdict in its header, and draws the table of addresses with their routes. */
export function briefHtml({ entries, notes = [] }: Brief): Content {
  if (entries.length + notes.length === 0) return false;
  return section('Summary', entries.map(entryHtml), notes.length > 0 && plate(rowsHtml(notes)));
}

function entryHtml({ tag, title, rows: own }: Entry): Content {
  const badge = tag && html`<span class="badge ${tag.tone}">${tag.text}</span> `;
  return plate(html`<h3>${badge}${title}</h3>`, rowsHtml(own));
}

function rowsHtml(all: readonly Row[]): Content {
  return rows(labelled(all));
}

/** Joins each row with those that continue it. */
export function labelled(all: readonly Row[]): readonly (readonly [label: string, content: Content])[] {
  const joined: [string, Content[]][] = [];
  for (const row of all) {
    if (row.label !== '' || joined.length === 0) joined.push([row.label, []]);
    joined.at(-1)?.[1].push(rowContent(row));
  }
  return joined;
}

export function rowContent({ text, code }: Row): Content {
  return [text !== '' && html`<p>${text}</p>`, code && preformatted(code.lines.join('\n'))];
}
