// Reads a teacher's lesson from a link: from a file beside the page, or from the link itself.

import { fileText } from '../../../../lab/base/file-text.ts';
import { unpackText } from '../../../../lab/session/plan/link.ts';
import type { UserFile } from '../../protocol.ts';
import type { LessonLink } from './link.ts';
import { words } from './words.ts';

/** @returns the file, or why there is none */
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
