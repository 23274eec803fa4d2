// What a reload must keep, and the stored world does not have yet. It is written when the page is left, to the
// tab's own storage, because only that can be written at once.

import type { LessonRecord, ToWorker } from '../../protocol.ts';
import type { Place } from './place.ts';

/** A change of the world, with the branch and the moment that were shown. */
export interface Change {
  readonly message: Extract<ToWorker, { readonly kind: 'line' | 'begin' }>;
  readonly branch: number;
  readonly at: number;
  /** See `nextSerial`. */
  readonly serial: number;
}

export interface BeforeReload {
  place?: Place | undefined;
  /** The changes since the world was last stored. */
  unsaved: Change[];
  /** The open lesson, with the learner's work in it. */
  lesson?: LessonRecord | undefined;
}

const key = 'swarmlab.reload';

/** `wasLeft` is false in a new tab, and in a duplicated one, which has a copy of the open tab's storage. */
function take(): BeforeReload & { readonly wasLeft: boolean } {
  try {
    const text = sessionStorage.getItem(key);
    sessionStorage.removeItem(key);
    const { hash, place, unsaved = [], ...ofLesson } = JSON.parse(text ?? '{}');
    // Restore the lesson only if the address is unchanged. Otherwise the user has opened another link.
    return { place, unsaved, ...(hash === location.hash && ofLesson), wasLeft: text !== null };
  } catch {
    return { unsaved: [], wasLeft: false };
  }
}

/** From the page that this one replaces. */
export const beforeReload = take();
/** For the page that will replace this one. */
export const forReload: BeforeReload = { unsaved: [] };

let serial = 0;

/** A time in milliseconds that is never repeated, so that it shows whether a stored world includes a change. */
export function nextSerial(): number {
  serial = Math.max(Date.now(), serial + 1);
  return serial;
}

export function writeForReload(): void {
  try {
    sessionStorage.setItem(key, JSON.stringify({ ...forReload, hash: location.hash }));
  } catch {
    // Without storage there is no stored world either.
  }
}
