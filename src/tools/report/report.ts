// A report as data. Each command builds one `Report`, and `text.ts`, `markdown.ts` and `html/report.ts`
// render it.
//
// A report has two levels of detail. The short level is the default text: the verdict, each cause once, the
// questions, and what was tried. The full level is `--verbose`, Markdown and HTML. It replaces the summaries
// of the short level with the complete lists.

import { commandForUser } from '../io/user-shell.ts';
import type { AddressAnswer } from '../project/routes/answers.ts';
import type { Verdict } from '../sweep/evidence.ts';
import type { NamedLink } from './playground-link.ts';
import type { FailedRun, WatchableRun } from './rerun.ts';

export type Level = 'short' | 'full';

export interface Report {
  readonly verdict: Tag;
  readonly headline: string;
  readonly addresses?: AddressTable | undefined;
  /** The worst cause comes first, and the questions come last. */
  readonly entries: readonly Entry[];
  /** Short level: what limits the verdict, such as its conditions. */
  readonly notes?: readonly Row[];
  /** Short level: what was tried, and how to see more. The texts share a line if they fit. */
  readonly footer?: readonly string[];
  /** Full level: what was tried, with one line for each fact. */
  readonly facts?: readonly string[];
  /** Full level: the evidence, the limits and all caveats. */
  readonly sections?: readonly Section[];
  /** Full level: what the reader can do next. */
  readonly hints?: readonly Row[];
}

/** The first row has the headings. */
export type Table = readonly (readonly string[])[];

/**
 * What happens to each address of a project under faults. The short level shows only the most important rows.
 */
export interface AddressTable extends Readonly<Record<Level, Table>> {
  /** Sentences that explain the cells. */
  readonly notes: readonly string[];
  /** The data of the rows, from which HTML draws each route. */
  readonly answers: readonly AddressAnswer[];
  /** The services that one failure takes down. A failed request shows only the first of them on its route. */
  readonly downServices: readonly string[];
}

/** A coloured word before a title, such as `FAILED` or `error 1`. */
export interface Tag {
  readonly text: string;
  readonly tone: 'good' | 'bad' | 'partial';
}

interface Part {
  /** The only level that shows this part. Default: both levels. */
  readonly only?: Level;
}

/** A cause, a finding or a question. */
export interface Entry extends Part {
  readonly tag?: Tag;
  readonly title: string;
  readonly rows: readonly Row[];
  /**
   * Replacements for `rows` in case the short report exceeds one screen, from the longest to the shortest.
   */
  readonly shorter?: readonly (readonly Row[])[];
  readonly isQuestion?: true;
  /**
   * Full level: the faults and last events of the run, preformatted. It is lazy because it replays the run.
   */
  readonly log?: (() => string | undefined) | undefined;
  /** HTML draws the timeline of this run. A watchable run also gets a link with `--playground`. */
  readonly failedRun?: FailedRun | WatchableRun | undefined;
  readonly link?: NamedLink | undefined;
}

export interface Row extends Part {
  /** Empty if the row continues the row before it. */
  readonly label: string;
  readonly text: string;
  /** Lines for the user to paste. They follow the text, and are never wrapped. */
  readonly code?: { readonly language: 'sh' | 'yaml'; readonly lines: readonly string[] };
}

/** A heading with its content. A section without items is not shown. */
export type Section = { readonly heading: string } & (
  | { readonly kind: 'list' | 'bullets'; readonly items: readonly string[] }
  | { readonly kind: 'entries'; readonly items: readonly Entry[] }
  | { readonly kind: 'verdicts'; readonly items: readonly VerdictRow[] }
  | { readonly kind: 'table'; readonly columns: readonly string[]; readonly items: Table }
  | Grid
);

interface VerdictRow {
  readonly property: string;
  readonly verdict: Verdict;
  readonly observed: string;
}

/** A table of short cells, which HTML colours. */
export interface Grid {
  readonly kind: 'grid';
  /** The lines of each column's heading. */
  readonly columns: readonly (readonly string[])[];
  readonly items: readonly { readonly name: string; readonly cells: readonly GridCell[] }[];
  readonly legend?: string;
}

export interface GridCell {
  readonly text: string;
  readonly tone?: Tag['tone'] | 'unknown';
  /** HTML shows it before the text, so that the meaning does not depend on colour. */
  readonly sign?: string;
}

export const verdictTags: Readonly<Record<Verdict, Tag>> = {
  held: { text: 'PASSED', tone: 'good' },
  violated: { text: 'FAILED', tone: 'bad' },
  'not tested': { text: 'NOT TESTED', tone: 'partial' },
};

/** Returns the entries that a level shows, each with the rows of that level. */
export function entriesAt(level: Level, entries: readonly Entry[]): readonly Entry[] {
  const isShown = ({ only = level }: Part): boolean => only === level;
  return entries.filter(isShown).map((entry) => ({ ...entry, rows: entry.rows.filter(isShown) }));
}

/** Restricts rows or entries to one level. */
export function onlyAt<P extends Part>(level: Level, parts: readonly P[]): readonly P[] {
  return parts.map((part) => ({ ...part, only: level }));
}

/** Returns one row, or none if there is no text. */
export function row(label: string, text: string | false | undefined): readonly Row[] {
  return text ? [{ label, text }] : [];
}

/** Returns one row with shell code, or none if there is no code. */
export function codeRow(label: string, code: string | undefined, text = ''): readonly Row[] {
  return code ? [{ label, text, code: { language: 'sh', lines: commandForUser(code).split('\n') } }] : [];
}

/** Returns a row for each text, under one label. */
export function listRows(label: string, texts: readonly string[]): readonly Row[] {
  return texts.map((text, i) => ({ label: i === 0 ? label : '', text }));
}

export function listed(heading: string, items: readonly string[]): Section {
  return { heading, kind: 'list', items };
}

/** Keeps the first texts. If there are more than `max`, the last text counts the omitted ones. */
export function atMost(
  max: number,
  texts: readonly string[],
  more: (count: number) => string = (count) => `and ${count} more`,
): readonly string[] {
  if (texts.length <= max) return texts;
  return [...texts.slice(0, max - 1), more(texts.length - max + 1)];
}

/** Keeps the last lines. If there are more than `max`, the first line counts the omitted ones. */
export function lastOf(max: number, lines: readonly string[]): readonly string[] {
  return atMost(max, lines.toReversed(), (count) => `(${count} earlier lines)`).toReversed();
}

/**
 * Tags the entries of each cause with its number, unless there is only one cause. The first entry of a cause
 * stands for it. Its further entries, such as other machines that fail in the same way, appear only at the
 * full level.
 */
export function numbered(causes: readonly (readonly Entry[])[]): readonly Entry[] {
  return causes.flatMap((entries, i) => {
    const tagOf = (place: number): Tag => ({
      text: `${place > 0 ? 'also ' : ''}cause ${i + 1}`,
      tone: 'bad',
    });
    const tagged = causes.length === 1 ? entries : entries.map((entry, j) => ({ ...entry, tag: tagOf(j) }));
    return [...tagged.slice(0, 1), ...onlyAt('full', tagged.slice(1))];
  });
}
