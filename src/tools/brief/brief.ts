// The shape of every report, as data: the verdict, each cause once, the questions, and what was tried.
// `text.ts` prints it, and `report/brief-html.ts` draws it.

import type { Verdict } from '../sweep/evidence.ts';

export interface Brief {
  readonly verdict: Tag;
  readonly headline: string;
  /** The first row has the headings. */
  readonly table?: Table;
  /** The worst cause comes first, and the questions come last. */
  readonly entries: readonly Entry[];
  /** What limits the verdict, such as its conditions. */
  readonly notes?: readonly Row[];
  /** What was tried, and how to see more. They share a line if they fit. */
  readonly footer?: readonly string[];
}

export type Table = readonly (readonly string[])[];

/** A coloured word before a title, such as `FAILED` or `error 1`. */
export interface Tag {
  readonly text: string;
  readonly tone: 'good' | 'bad' | 'partial';
}

export interface Entry {
  readonly tag?: Tag;
  readonly title: string;
  readonly rows: readonly Row[];
  /** What a long report shows in place of `rows`, from the longest form to the shortest. */
  readonly shorter?: readonly (readonly Row[])[];
  /** For a question, its index among them. */
  readonly question?: number;
  /** It has only the settings that answer the questions. */
  readonly isAnswers?: true;
}

export interface Row {
  /** Empty if the row continues the one before it. */
  readonly label: string;
  readonly text: string;
  /** What the user pastes. It follows the text, and is never wrapped. */
  readonly code?: { readonly language: 'sh' | 'yaml'; readonly lines: readonly string[] };
}

export const verdictTags: Readonly<Record<Verdict, Tag>> = {
  held: { text: 'PASSED', tone: 'good' },
  violated: { text: 'FAILED', tone: 'bad' },
  'not tested': { text: 'NOT TESTED', tone: 'partial' },
};

/** No row without a text. */
export function row(label: string, text: string | false | undefined): readonly Row[] {
  return text ? [{ label, text }] : [];
}

/** No row without code. */
export function codeRow(label: string, code: string | undefined, text = ''): readonly Row[] {
  return code ? [{ label, text, code: { language: 'sh', lines: code.split('\n') } }] : [];
}

/** A row for each text, under one label. */
export function listRows(label: string, texts: readonly string[]): readonly Row[] {
  return texts.map((text, i) => ({ label: i === 0 ? label : '', text }));
}

/** At most `max` texts, of which the last counts those that are left out. */
export function atMost(
  max: number,
  texts: readonly string[],
  more: (count: number) => string = (count) => `and ${count} more`,
): readonly string[] {
  if (texts.length <= max) return texts;
  return [...texts.slice(0, max - 1), more(texts.length - max + 1)];
}

/** At most `max` lines, of which the first counts those that are left out. */
export function lastOf(max: number, lines: readonly string[]): readonly string[] {
  return atMost(max, lines.toReversed(), (count) => `(${count} earlier lines)`).toReversed();
}

/** For the start of a verbose report, whose details have the rest. */
export function causesOnly({ verdict, headline, entries }: Brief): Brief {
  return { verdict, headline, entries: entries.map(({ shorter: _, ...entry }) => entry) };
}

/** A single cause needs no number. */
export function numbered(causes: readonly Entry[]): readonly Entry[] {
  if (causes.length === 1) return causes;
  return causes.map((cause, i) => ({ ...cause, tag: { text: `cause ${i + 1}`, tone: 'bad' } }));
}
