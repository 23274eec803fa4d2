// Saves the playground as one file that opens on the current run or lesson.

import { type FileStart, oneFileHtml } from '../../one-file/format.ts';
import type { Refusal } from '../../protocol.ts';
import { download } from '../state/download.ts';
import { lessonsModule, lessonToShare } from '../state/lesson.ts';
import { notify } from '../state/notices.ts';
import { askFile } from '../state/worker-link.ts';
import { ownArchive, ownFiles } from './contents.ts';

/** Whether a link to this page works only on this computer. A file has no host. */
export function isLocalPage(): boolean {
  return /^(?:|(?:.+\.)?localhost|127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\])$/.test(location.hostname);
}

/** @param lesson the link to a step. Default: the step that is being played, if any */
export async function saveOneFile(lesson = lessonToShare.value): Promise<void> {
  const start = await startOf(lesson);
  if ('refused' in start) return notify({ what: 'refused', why: start.refused });
  const archive = await ownArchive().catch(() => undefined);
  if (archive === undefined) return notify({ what: 'no file' });
  const own = {
    ...ownFiles.value,
    ...(lesson !== undefined && { lessons: lessonsModule.value?.lessonsToPack() ?? [] }),
  };
  download('swarmlab.html', new Blob([await oneFileHtml(archive, start, own)], { type: 'text/html' }));
}

async function startOf(lesson: string | undefined): Promise<FileStart | Refusal> {
  const lessons = lessonsModule.value;
  if (lesson !== undefined && lessons !== undefined) return { lesson: lessons.linkInFile(lesson) };
  const plan = await askFile('plan');
  // A run that began with a saved session has no plan.
  const file = 'refused' in plan ? await askFile('session') : plan;
  return 'refused' in file ? file : { world: { name: 'swarm', text: file.text }, isPaused: true };
}
