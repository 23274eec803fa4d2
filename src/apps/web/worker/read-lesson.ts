// Parses a lesson that the user has opened in the playground.

import type { Lesson } from '../../../tools/lessons/lesson.ts';
import { LessonError, parseLesson } from '../../../tools/lessons/parse.ts';
import type { UserFile } from '../protocol.ts';

/** How deeply quotes, lists and emphasis may be nested, in levels of the parsed data. */
const maxDepth = 60;

export function readLesson({ name, text }: UserFile): Lesson | { readonly error: string } {
  const isTooDeep = (value: unknown, depth: number): boolean =>
    typeof value === 'object' &&
    value !== null &&
    (depth > maxDepth || Object.values(value).some((each) => isTooDeep(each, depth + 1)));
  try {
    const lesson = parseLesson(name, text);
    if (!isTooDeep(lesson, 0)) return lesson;
  } catch (error) {
    if (error instanceof LessonError) return { error: `${error.message}.` };
    // The parser is recursive, so anything else is a stack overflow.
  }
  return { error: `${name}: quotes or lists are nested too deeply; use fewer levels.` };
}
