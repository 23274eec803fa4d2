// The texts of lessons by language. The page has the captions of subjects in its own tables.

import { chinese } from './chinese.ts';
import { terminal as englishTerminal } from './en/terminal.ts';
import { english } from './english.ts';
import { terminal as chineseTerminal } from './zh/terminal.ts';

export type LessonTexts = typeof english;

export const lessonTexts = { en: english, zh: chinese };

/** Apart from the others, so that the playground does not download them. */
export const messages = { en: englishTerminal, zh: chineseTerminal };
