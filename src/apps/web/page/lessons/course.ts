// The lessons and exercises of the course. Each language is one download.

import { type CourseName, courseName, inCourseOrder } from '../../../../tools/lessons/course.ts';
import type { Language } from '../state/preferences.ts';

export interface CourseLesson extends CourseName {
  readonly title: string;
  /** The Markdown. */
  readonly text: string;
}

export async function loadCourse(language: Language): Promise<readonly CourseLesson[]> {
  const { sources } = await (language === 'zh' ? import('./course-zh.ts') : import('./course-en.ts'));
  return Object.entries(sources)
    .flatMap(([path, text]) => {
      const entry = courseName(path.split('/').at(-2) ?? '');
      return entry === undefined ? [] : [{ ...entry, title: titleIn(text), text }];
    })
    .sort(inCourseOrder);
}

/** The title of a lesson, which only the worker parses. */
export function titleIn(markdown: string): string {
  return /^# (.*)/m.exec(markdown)?.[1]?.replaceAll('`', '').trim() ?? '';
}
