// Lessons that a teacher has written, as opposed to those of the course. They are opened from this computer or from a
// link, or are packed into the "one file": the playground saved as a single HTML file.

import { computed, signal } from '@preact/signals';
import { fileText } from '../../../../lab/base/file-text.ts';
import { unpackText } from '../../../../lab/session/plan/link.ts';
import type { OwnLesson } from '../../one-file/format.ts';
import type { UserFile } from '../../protocol.ts';
import { ownFiles } from '../one-file/contents.ts';
import { language } from '../state/preferences.ts';
import { type LessonLink, linkFragment, readFragment } from './link.ts';
import { words } from './words.ts';

/** How a link names a lesson. */
export type LessonSource = Pick<LessonLink, 'lesson' | 'data'>;

interface ListedLesson extends OwnLesson {
  readonly source: LessonSource;
}

const opened = signal<readonly ListedLesson[]>([]);

/** All of the teacher's lessons. A packed lesson is in the page's language if it has that translation. */
export const ownLessons = computed((): readonly ListedLesson[] => [
  ...ownFiles.value.lessons.map((lesson) => ({
    ...lesson,
    ...(language.value === 'zh' && lesson.zh),
    source: { lesson: lesson.name },
  })),
  ...opened.value,
]);

/** Lists a lesson until the page is closed. It replaces one that was opened under the same name. */
export function listLesson(lesson: ListedLesson): void {
  opened.value = [...opened.peek().filter(({ name }) => name !== lesson.name), lesson];
}

/** Whether the one file has a lesson of this name. */
export function isPacked(name: string): boolean {
  return ownFiles.value.lessons.some((lesson) => lesson.name === name);
}

/** The lessons to pack when the page is saved as one file. */
export function lessonsToPack(): readonly OwnLesson[] {
  return [...ownFiles.value.lessons, ...opened.value.map(({ source, ...lesson }) => lesson)];
}

/** Rewrites a link to a lesson for use in the one file, where each lesson is packed under its name. */
export function linkInFile(text: string): string {
  const { lesson, data, ...place } = readFragment(text);
  const own = opened.value.find(({ source }) => source.lesson === lesson && source.data === data);
  return own === undefined ? text : linkFragment({ ...place, lesson: own.name });
}

/**
 * Reads a lesson from a file beside the page, or from the link itself.
 * @returns the file, or why there is none
 */
export async function readOwnLesson({ lesson, data }: LessonLink): Promise<UserFile | string> {
  const w = words.value;
  if (lesson === 'text')
    return await unpackText(data ?? '').then(
      (text) => ({ name: 'lesson.md', text }),
      () => w.damagedLink,
    );
  if (!/\.(?:md|markdown)$/i.test(lesson)) return w.noSuchLesson;
  try {
    // A link must not make the page load anything from another site.
    const response = await fetch(lesson, { mode: 'same-origin', cache: 'no-cache' });
    if (response.ok) return { name: lesson, text: fileText(new Uint8Array(await response.arrayBuffer())) };
  } catch {
    // The path is malformed or leads to another site, or the server is down.
  }
  return w.noSuchFile(lesson);
}
