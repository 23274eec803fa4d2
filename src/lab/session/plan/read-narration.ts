// Validates the narration of a plan.

import { equalData } from '../../../simulation/model/equal.ts';
import { isRecord } from '../../../simulation/model/is-record.ts';
import { ScenarioFailure } from '../../base/failure.ts';
import { parseSubject } from '../../observe/view-model/subject.ts';
import { type Narration, raftRoles, type SavedEntry, taskChanges } from './narration.ts';

/** @throws ScenarioFailure if it is malformed */
export function readNarration(value: unknown): Narration {
  if (isNarration(value)) return value;
  throw new ScenarioFailure(
    'plan.narration must have a title, and chapters with text, from, to, actions, changes and checks, as swarmlab wrote them: correct or remove it',
  );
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
  note: record({ text }),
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
  actions: list(text),
  changes: list(text),
  checks: list(entries.check),
});

function isNarration(value: unknown): value is Narration {
  return record({ title: text, zh: optional(text), chapters: list(chapter) })(value);
}
