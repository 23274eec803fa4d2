// What a reload must keep, and the stored world does not have yet. It is written when the page is left, to the
// tab's own storage, because only that can be written at once.

import type { LessonRecord, ToWorker } from '../../protocol.ts';

export interface BeforeReload {
  /** The end of the run, if time was paused. */
  pausedAt?: number | undefined;
  /** The lines that were typed since the world was last stored. */
  unsaved: Extract<ToWorker, { readonly kind: 'line' }>[];
  /** The open lesson, with the learner's work in it. */
  lesson?: LessonRecord | undefined;
}

const key = 'swarmlab.reload';

function take(): BeforeReload {
  try {
    const text = sessionStorage.getItem(key);
    sessionStorage.removeItem(key);
    const { hash, ...kept } = JSON.parse(text ?? '{}');
    // Another link in the same tab is no reload.
    return { unsaved: [], ...(hash === location.hash && kept) };
  } catch {
    return { unsaved: [] };
  }
}

/** From the page that this one replaces. */
export const beforeReload = take();
/** For the page that will replace this one. */
export const forReload: BeforeReload = { unsaved: [] };

export function writeForReload(): void {
  try {
    sessionStorage.setItem(key, JSON.stringify({ ...forReload, hash: location.hash }));
  } catch {
    // Without storage there is no stored world either.
  }
}
