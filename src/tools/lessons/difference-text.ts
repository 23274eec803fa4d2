// Says how the learner's experiment differs from the one that a step asks for.

import type { Sentence } from './catalogue/sentence.ts';
import { type LessonTexts, lessonTexts } from './catalogue/texts.ts';
import { type Language, linesOf, type Section } from './lesson.ts';

/** The most commands that are named. */
const maxCommands = 3;

/** @param typed the learner's own commands that the outcome may be due to, oldest first */
export function differenceText(
  section: Section,
  typed: readonly string[],
  language: Language,
): readonly Sentence[] {
  const t = lessonTexts[language];
  const suggested = linesOf(section).map(({ text }) => wordsOf(text));
  const sentences = typed
    .map((command) => ofCommand(command, suggested, t))
    .filter((each) => each !== undefined);
  return sentences.length === 0 ? [t.otherTiming] : sentences.slice(-maxCommands);
}

function ofCommand(
  command: string,
  suggested: readonly (readonly string[])[],
  t: LessonTexts,
): Sentence | undefined {
  const words = wordsOf(command);
  const name = words.slice(0, words[0] === 'docker' ? 3 : 2).join(' ');
  const [closest] = suggested
    .filter((each) => `${each.join(' ')} `.startsWith(`${name} `))
    .map((each) => ({ added: without(words, each), missing: without(each, words) }))
    .sort((a, b) => a.added.length + a.missing.length - b.added.length - b.missing.length);
  if (closest === undefined) return t.alsoRan(command);
  const { added, missing } = closest;
  if (added === '' && missing === '') return undefined;
  if (added === '') return t.ranWithout(name, missing);
  if (missing === '') return t.ranWith(name, added);
  return t.ranInstead(name, added, missing);
}

/** Whether a command waits for its service makes no difference. */
function wordsOf(command: string): string[] {
  return command
    .replaceAll('\\\n', ' ')
    .split(/\s+/)
    .filter((word) => !['', '-d', '--detach'].includes(word));
}

function without(words: readonly string[], others: readonly string[]): string {
  return words.filter((word) => !others.includes(word)).join(' ');
}
