// Carries across a reload what the stored world (storage.ts) lacks: the user's place, the latest changes and the open
// lesson. They are written to sessionStorage when the page is left, because that write is synchronous.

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

/** The state that the previous page load has left. */
export const beforeReload = take();
/** The state to leave for the next page load. */
export const forReload: BeforeReload = { unsaved: [] };

let serial = 0;

/** A strictly increasing time in milliseconds. Comparing two shows whether a stored world includes a change. */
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
