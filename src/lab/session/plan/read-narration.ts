// Validates the narration of a plan.

import { isRecord } from '../../../simulation/model/is-record.ts';
import { ScenarioFailure } from '../../base/failure.ts';
import type { Narration } from './narration.ts';

/** @throws ScenarioFailure if it is malformed */
export function readNarration(value: unknown): Narration {
  if (isNarration(value)) return value;
  throw new ScenarioFailure(
    'plan.narration must have a title, and chapters with text, from, to, actions, changes and checks: correct or remove it',
  );
}

const isText = (value: unknown): boolean => typeof value === 'string';
const isListOf = (value: unknown, isItem: (item: unknown) => boolean): boolean =>
  Array.isArray(value) && value.every(isItem);

function isNarration(value: unknown): value is Narration {
  return isRecord(value) && isText(value.title) && isListOf(value.chapters, isChapter);
}

function isChapter(value: unknown): boolean {
  return (
    isRecord(value) &&
    isText(value.text) &&
    [value.from, value.to].every(Number.isSafeInteger) &&
    isListOf(value.actions, isText) &&
    isListOf(value.changes, isText) &&
    isListOf(
      value.checks,
      (check) => isRecord(check) && isText(check.text) && typeof check.held === 'boolean',
    )
  );
}
