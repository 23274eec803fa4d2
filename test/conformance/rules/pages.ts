// Parses the pages of docs/rules/ into numbered entries, each with its text and link anchor.

import { readFileSync } from 'node:fs';

/** A rule or an edge case. */
export interface Entry {
  /** For instance `R-O43`. */
  readonly id: string;
  /** The link anchor, such as `r-o43`. */
  readonly address: string;
  /** Markdown: the fact, then its location in the real source code or the rules that it follows from. */
  readonly text: string;
}

export interface Page {
  readonly name: string;
  /** In the order of the page. */
  readonly entries: readonly Entry[];
}

/** Pages by name: `managers` is docs/rules/managers.md. */
export const pageNames: readonly string[] = ['managers', 'scheduler', 'orchestration', 'network', 'docker'];

/** Reads the page of that name. The project's root must be the working directory. */
export function readPage(name: string): Page {
  return { name, entries: entriesOf(readFileSync(`docs/rules/${name}.md`, 'utf8')) };
}

/** A list item that begins with its anchor and its number. Continuation lines are indented. */
const item = /^- <a id="([^"]*)"><\/a>\*\*([^*]+)\*\* (.*(?:\n {2}.*)*)/gm;

export function entriesOf(markdown: string): Entry[] {
  return [...markdown.matchAll(item)].map(([, address = '', id = '', text = '']) => ({
    id,
    address,
    text: text.replaceAll(/\s+/g, ' '),
  }));
}
