// The learner's progress in localStorage. If storage is blocked, or holds a later version, progress lasts until
// the page is closed.

import { signal } from '@preact/signals';
import {
  isNewerProgress,
  type Progress,
  parseProgress,
  progressText,
} from '../../../../tools/lessons/progress.ts';
import { download } from '../state/download.ts';
import { progressKey } from '../state/lesson.ts';
import { load, store } from '../state/preferences.ts';

/** What storage held when this page last read or wrote it. */
let known = load(progressKey) ?? '';

export const progress = signal<Progress>(parseProgress(known));

/** False once storage has not taken a change. */
export const isProgressKept = signal(true);

export function updateProgress(change: (progress: Progress) => Progress): void {
  const stored = load(progressKey) ?? '';
  const isNewer = isNewerProgress(stored);
  // Another tab may have stored progress since.
  progress.value = change(stored === known || isNewer ? progress.peek() : parseProgress(stored));
  const text = progressText(progress.peek());
  if (!isNewer) store(progressKey, text);
  known = load(progressKey) ?? '';
  isProgressKept.value = known === text;
}

export function exportProgress(): void {
  download('swarmlab-progress.json', new Blob([progressText(progress.value)], { type: 'application/json' }));
}
