// Validates the narration of a plan.

import { equalData } from '../../../simulation/model/equal.ts';
import { isRecord } from '../../../simulation/model/is-record.ts';
import { ScenarioFailure } from '../../base/failure.ts';
import { parseSubject } from '../../observe/view-model/subject.ts';
import {
  type Chapter,
  type ChapterSummary,
  type Narration,
  raftRoles,
  type SavedEntry,
  taskChanges,
} from './narration.ts';

/** @throws ScenarioFailure if it is malformed */
export function readNarration(value: unknown): Narration {
  if (isNarration(value)) return { ...value, chapters: value.chapters.map(currentChapter) };
  throw new ScenarioFailure(
    'plan.narration must have a title, and chapters with text, from, to and entries, as swarmlab wrote them: correct or remove it',
  );
}

/** Release 0.9.0 wrote only the summary, and a chapter that is written by hand may have only `entries`. */
type StoredChapter = Omit<Chapter, 'entries' | keyof ChapterSummary> & Partial<Chapter>;

function currentChapter({ actions = [], changes = [], checks = [], ...chapter }: StoredChapter): Chapter {
  const { from, to } = chapter;
  const entries = chapter.entries ?? [
    ...actions.map((text): SavedEntry => ({ what: 'note', at: from, text })),
    ...changes.map((text): SavedEntry => ({ what: 'note', at: to, text })),
    ...checks.map((check): SavedEntry => ({ ...check, what: 'check', at: to })),
  ];
  return { ...chapter, entries, actions, changes, checks };
}

type Test = (value: unknown) => boolean;

const text: Test = (value) => typeof value === 'string';
const boolean: Test = (value) => typeof value === 'boolean';
const integer: Test = Number.isSafeInteger;
const oneOf =
  (words: readonly unknown[]): Test =>
  (value) =>
    words.includes(value);
const optional =
  (test: Test): Test =>
  (value) =>
    value === undefined || test(value);
const list =
  (test: Test): Test =>
  (value) =>
    Array.isArray(value) && value.every(test);
const record =
  (shape: Readonly<Record<string, Test>>): Test =>
  (value) =>
    isRecord(value) && Object.entries(shape).every(([key, test]) => test(value[key]));

const entries: Readonly<Record<SavedEntry['what'], Test>> = {
  command: record({ line: text, isRead: optional(boolean) }),
  result: record({ machine: optional(text), line: text, hasFailed: boolean, output: text, omitted: integer }),
  task: record({ change: oneOf(taskChanges), task: text, machine: text, error: text }),
  check: record({ text, held: boolean }),
  end: record({}),
  note: record({ text, isRequest: optional(boolean) }),
};

const entry: Test = (value) =>
  isRecord(value) &&
  integer(value.at) &&
  Object.entries(entries).some(([what, test]) => value.what === what && test(value));

const subject: Test = (value) =>
  isRecord(value) &&
  text(value.kind) &&
  text(value.name) &&
  equalData(parseSubject(`${value.kind} ${value.name}`), value);

const chapter = record({
  text,
  zh: optional(text),
  subjects: optional(list(subject)),
  from: integer,
  to: integer,
  entries: optional(list(entry)),
  logs: optional(
    list(record({ name: text, state: oneOf(raftRoles), term: integer, log: list(integer), commit: integer })),
  ),
  actions: optional(list(text)),
  changes: optional(list(text)),
  checks: optional(list(entries.check)),
});

function isNarration(
  value: unknown,
): value is Omit<Narration, 'chapters'> & { readonly chapters: readonly StoredChapter[] } {
  return record({ title: text, zh: optional(text), chapters: list(chapter), opensAt: optional(integer) })(
    value,
  );
}
