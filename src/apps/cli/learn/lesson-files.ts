// Finds and reads lessons: those of the course in docs/lessons, and a teacher's own files.

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { encodingProblem, fileText } from '../../../lab/base/file-text.ts';
import { type CourseName, courseName, inCourseOrder, isNamedBy } from '../../../tools/lessons/course.ts';
import type { Language, Lesson } from '../../../tools/lessons/lesson.ts';
import { LessonError, parseLesson } from '../../../tools/lessons/parse.ts';

export interface CourseEntry extends CourseName {
  readonly folder: string;
}

/** The lessons and exercises of the course, in order. */
export function course(): CourseEntry[] {
  // This module is in dist/chunks/ when it is bundled, and in src/apps/cli/learn/ otherwise.
  const root = ['../../docs/lessons', '../../../../docs/lessons']
    .map((path) => fileURLToPath(new URL(path, import.meta.url)))
    .find((path) => existsSync(path));
  if (root === undefined) throw new LessonError('docs/lessons is missing from this installation of swarmlab');
  return readdirSync(root)
    .flatMap((name) => courseName(name) ?? [])
    .map((entry) => ({ ...entry, folder: join(root, entry.name) }))
    .filter(({ folder }) => existsSync(join(folder, 'en.md')))
    .sort(inCourseOrder);
}

/** Finds a lesson by `1`, `01-first-service` or `first-service`, and an exercise by `e1` or its name. */
export function findInCourse(word: string): CourseEntry | undefined {
  return course().find((entry) => isNamedBy(entry, word));
}

/** The file for a language in a lesson's folder. Falls back to another language. */
export function fileIn(folder: string, language: Language): string {
  const files = [language, 'en', 'zh'].map((name) => join(folder, `${name}.md`));
  return files.find((file) => existsSync(file)) ?? join(folder, 'en.md');
}

export function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

/** @throws LessonError if the file is unreadable or malformed */
export function readLesson(file: string): Lesson {
  let bytes: Uint8Array;
  try {
    bytes = readFileSync(file);
  } catch {
    if (existsSync(file)) throw new LessonError(`${file}: the file cannot be read`);
    throw new LessonError(`${file}: there is no such lesson or file; \`swarmlab learn\` lists the lessons`);
  }
  const text = fileText(bytes);
  const problem = encodingProblem(file, text);
  if (problem !== undefined) throw new LessonError(problem);
  return parseLesson(file, text);
}
