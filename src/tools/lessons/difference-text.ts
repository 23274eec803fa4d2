// Says how the learner's experiment differs from the one that a step asks for.

import type { Sentence } from './catalogue/sentence.ts';
import { lessonTexts } from './catalogue/texts.ts';
import { type Language, linesOf, type Section, type SourceLine } from './lesson.ts';
import { squeezed } from './undo.ts';

interface Difference {
  readonly command: string;
  /** The command without its arguments, such as `docker service create`. */
  readonly name: string;
  /** The most similar suggested command of that name, and the words in which the two differ. */
  readonly closest:
    | { readonly line: SourceLine; readonly added: readonly string[]; readonly missing: readonly string[] }
    | undefined;
}

/** The most commands that are named. */
const maxCommands = 3;

/** @param typed the learner's own commands that the outcome may be due to, oldest first */
export function differenceText(
  section: Section,
  typed: readonly string[],
  language: Language,
): readonly Sentence[] {
  const t = lessonTexts[language];
  const sentences = differencesOf(section, typed).map(({ command, name, closest }) => {
    if (closest === undefined) return t.alsoRan(command);
    const [added, missing] = [closest.added.join(' '), closest.missing.join(' ')];
    if (added === '') return t.ranWithout(name, missing);
    return missing === '' ? t.ranWith(name, added) : t.ranInstead(name, added, missing);
  });
  return sentences.length === 0 ? [t.otherTiming] : sentences.slice(-maxCommands);
}

/** Whether a command is the step's last suggested one, with other arguments. */
export function missesLastLine(section: Section, command: string): boolean {
  const [difference] = differencesOf(section, [command]);
  return difference?.closest !== undefined && difference.closest.line === linesOf(section).at(-1);
}

/** Leaves out the commands that do what a suggested one does, alone or together. */
function differencesOf(section: Section, typed: readonly string[]): readonly Difference[] {
  const all = typed.map((command) => differenceOf(command, linesOf(section)));
  return all.filter(({ closest }) => {
    if (closest === undefined || closest.added.length > 0) return true;
    // `lab crash a` and `lab crash b` are the parts of `lab crash a b`.
    const parts = all.flatMap(({ closest: other }) =>
      other?.line === closest.line && other.added.length === 0 ? other : [],
    );
    return closest.missing.some((word) => parts.every(({ missing }) => missing.includes(word)));
  });
}

function differenceOf(command: string, suggested: readonly SourceLine[]): Difference {
  const words = significantWords(command);
  const name = words.slice(0, words[0] === 'docker' ? 3 : 2).join(' ');
  const [closest] = suggested
    .map((line) => ({ line, suggestedWords: significantWords(line.text) }))
    .filter(({ suggestedWords }) => `${suggestedWords.join(' ')} `.startsWith(`${name} `))
    .map(({ line, suggestedWords }) => ({
      line,
      added: without(words, suggestedWords),
      missing: without(suggestedWords, words),
    }))
    .sort((a, b) => a.added.length + a.missing.length - b.added.length - b.missing.length);
  return { command, name, closest };
}

/** Splits a command into words. Drops `--detach` and the `=` after a flag, which do not change the experiment. */
function significantWords(command: string): string[] {
  return squeezed(command)
    .replace(/( --[\w-]+)=/g, '$1 ')
    .split(' ')
    .filter((word) => !['-d', '--detach'].includes(word));
}

function without(words: readonly string[], others: readonly string[]): readonly string[] {
  return words.filter((word) => !others.includes(word));
}
