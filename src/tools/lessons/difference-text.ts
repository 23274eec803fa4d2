// Says how the learner's experiment differs from the one that a question asks about.

import { type Sentences, text } from './goal-text.ts';
import {
  commandBlocks,
  type Inline,
  type Language,
  type Lesson,
  type Position,
  sectionAt,
} from './lesson.ts';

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
): readonly (readonly Inline[])[] {
  const sections = [...lesson.steps.slice(0, position.step), sectionAt(lesson, position)];
  const suggested = sections
    .flatMap((section) => commandBlocks(section?.before ?? []))
    .flatMap(({ commands }) => commands.map((command) => wordsOf(command.text)));
  const sentences = typed
    .filter((command) => !harmless.test(command))
    .flatMap((command) => ofCommand(command, suggested) ?? []);
  const timing = {
    en: text`Your commands ran at other times, or in another order.`,
    zh: text`你的命令运行的时机或顺序不同。`,
  };
  return (sentences.length === 0 ? [timing] : sentences.slice(-maxCommands)).map((each) => each[language]);
}

function ofCommand(command: string, suggested: readonly (readonly string[])[]): Sentences | undefined {
  const words = wordsOf(command);
  const name = words.slice(0, words[0] === 'docker' ? 3 : 2).join(' ');
  const [closest] = suggested
    .filter((each) => `${each.join(' ')} `.startsWith(`${name} `))
    .map((each) => ({ added: without(words, each), missing: without(each, words) }))
    .sort((a, b) => a.added.length + a.missing.length - b.added.length - b.missing.length);
  if (closest === undefined) return { en: text`You also ran ${command}.`, zh: text`你还运行了 ${command}。` };
  const { added, missing } = closest;
  if (added === '' && missing === '') return undefined;
  if (added === '')
    return { en: text`You ran ${name} without ${missing}.`, zh: text`你运行 ${name} 时少了 ${missing}。` };
  if (missing === '')
    return { en: text`You added ${added} to ${name}.`, zh: text`你运行 ${name} 时多了 ${added}。` };
  return {
    en: text`You ran ${name} with ${added} instead of ${missing}.`,
    zh: text`你运行 ${name} 时用了 ${added}，而题目是 ${missing}。`,
  };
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
