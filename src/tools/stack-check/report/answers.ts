// Builds the YAML for `swarmlab.yml` with which a user answers the questions of a stack check (questions.ts).
// It is one block, because YAML allows each key only once. Its lines state what the check assumed, so pasting
// it unedited hides no finding. The alternatives are YAML comments.

import { distinctBy, type Group, groupsOf } from '../../../lab/base/groups.ts';
import type { Change } from '../../../lab/fixes/change.ts';
import { compactLines, fragmentOf, pairText } from '../../../lab/fixes/yaml-fragment.ts';
import type { Entry } from '../../report/report.ts';
import type { Catalogue } from '../catalogue/english.ts';
import type { Question } from './questions.ts';

interface Offer {
  readonly change: Change;
  readonly isAssumed: boolean;
  /** The first two keys of the entry at which it is printed. */
  readonly entry: readonly string[];
  /** The number of its question. */
  readonly number: string;
}

/** With the indentation of a report, this fits 100 columns. */
const maxWidth = 94;
/** The maximum number of entries for one question about images or roles. The next run asks about the rest. */
const maxEntries = 3;

/** Returns the report entry with the YAML block, or nothing if there are no questions. */
export function answersEntry(questions: readonly Question[], t: Catalogue): readonly Entry[] {
  if (questions.length === 0) return [];
  const sections = groupsOf(questions.flatMap(offersOf), ({ entry }) => entry[0]);
  const lines = sections.flatMap((offers) => {
    const numbers = [...new Set(offers.map(({ number }) => number))];
    return sectionLines(offers, questions.length > 1 ? [t.answersQuestions(numbers)] : [], t);
  });
  return [
    {
      tag: { text: t.label('answers'), tone: 'partial' },
      title: t.confirmGuesses(),
      rows: [{ label: '', text: '', code: { language: 'yaml', lines } }],
    },
  ];
}

function offersOf({ assumed, answers, topic }: Question, index: number): readonly Offer[] {
  const offer = (change: Change, isAssumed: boolean, { at }: Change = change): Offer => ({
    change,
    isAssumed,
    entry: at.slice(0, 2),
    number: String(index + 1),
  });
  // An alternative stack is printed at the entry of the assumed stack that it replaces.
  const others = answers.flatMap(({ changes }) =>
    changes.map((change, i) => offer(change, false, change.at[0] === 'stacks' ? assumed[i] : change)),
  );
  const all = [...assumed.map((change) => offer(change, true)), ...others];
  const offers = distinctBy(all, ({ change }) => change);
  return topic === 'other'
    ? groupsOf(offers, ({ entry }) => entry)
        .slice(0, maxEntries)
        .flat()
    : offers;
}

/** Returns the lines for one top-level key of `swarmlab.yml`. */
function sectionLines(offers: Group<Offer>, notes: readonly string[], t: Catalogue): readonly string[] {
  const entries = groupsOf(offers, ({ entry }) => entry);
  if (entries.length === 1 || !offers.some(({ isAssumed }) => isAssumed)) return entryLines(offers, notes, t);
  const inner = (offer: Offer): Offer => ({
    ...offer,
    change: { ...offer.change, at: offer.change.at.slice(1) },
  });
  return [
    withComment(`${offers[0].entry[0]}:`, notes),
    ...entries.flatMap((own) => entryLines(own.map(inner), [], t)).map((line) => `  ${line}`),
  ];
}

/** If no setting says what was assumed, the whole entry is a comment. */
function entryLines(offers: readonly Offer[], notes: readonly string[], t: Catalogue): readonly string[] {
  const assumed = offers.filter(({ isAssumed }) => isAssumed).map(({ change }) => change);
  const others = offers.filter(({ isAssumed }) => !isAssumed).map(({ change }) => change);
  if (assumed.length === 0) {
    const [first = '', ...rest] = compactLines(others).map((line) => `# ${line}`);
    return [withComment(first, notes), ...rest];
  }
  const [first = '', ...rest] = compactLines(assumed);
  const alternatives = others.map(({ at, value }) => t.orElse(pairText(at.at(-1) ?? '', fragmentOf(value))));
  const whole = withComment(first, [...notes, ...alternatives]);
  if (whole.length <= maxWidth) return [whole, ...rest];
  return [withComment(first, notes), ...rest, ...alternatives.map((text) => `  # ${text}`)];
}

function withComment(line: string, parts: readonly string[]): string {
  return parts.length === 0 ? line : `${line}  # ${parts.join('; ')}`;
}
