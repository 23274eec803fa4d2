// Says how the learner's experiment differs from the one that a question asks about.

import type { Sentence } from './catalogue/sentence.ts';
import { type LessonTexts, lessonTexts } from './catalogue/texts.ts';
import { commandBlocks, type Language, type Lesson, type Position, sectionAt } from './lesson.ts';

/** Commands that only look or wait. */
const harmless =
  /^(?:docker (?:\S+ )?(?:ls|ps|inspect|logs|info)|lab (?:wait|expect|explain|why-not|status|story)|cat|ls|help|clear|curl)\b[^;&>]*$/;
/** The most commands that are named. */
const maxCommands = 3;

/** @param typed the learner's own commands since the lesson was opened, oldest first */
export function differenceText(
  lesson: Lesson,
  position: Position,
  typed: readonly string[],
  language: Language,
): readonly Sentence[] {
  const t = lessonTexts[language];
  const sections = [...lesson.steps.slice(0, position.step), sectionAt(lesson, position)];
  const suggested = sections
    .flatMap((section) => commandBlocks(section?.before ?? []))
    .flatMap(({ commands }) => commands.map((command) => wordsOf(command.text)));
  const sentences = typed
    .filter((command) => !harmless.test(command))
    .map((command) => ofCommand(command, suggested, t))
    .filter((sentence) => sentence !== undefined);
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
