// The learner's progress in localStorage. If storage is blocked, or holds a later version, progress lasts until
// the page is closed.

import { signal } from '@preact/signals';
import {
  isNewerProgress,
  type Progress,
  parseProgress,
  progressText,
  withoutBlankTests,
} from '../../../../tools/lessons/progress.ts';
import { download } from '../state/download.ts';
import { progressKey } from '../state/lesson.ts';
import { load, store } from '../state/preferences.ts';

/** What storage held when this page last read or wrote it. */
let known = load(progressKey) ?? '';

export const progress = signal<Progress>(parseProgress(known));

/** False once storage has not taken a change. */
export const isProgressKept = signal(true);

/** Takes over what another tab has stored since. */
export function currentProgress(): Progress {
  const stored = load(progressKey) ?? '';
  if (stored !== known && !isNewerProgress(stored)) progress.value = parseProgress(stored);
  known = stored;
  return progress.peek();
}

addEventListener('storage', currentProgress);

export function updateProgress(change: (progress: Progress) => Progress): void {
  progress.value = change(currentProgress());
  const text = progressText(progress.peek());
  if (!isNewerProgress(known)) store(progressKey, text);
  known = load(progressKey) ?? '';
  isProgressKept.value = known === text;
}

export function exportProgress(): void {
  const text = progressText(withoutBlankTests(currentProgress()));
  download('swarmlab-progress.json', new Blob([text], { type: 'application/json' }));
}
