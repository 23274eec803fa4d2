// Whether the user has started the playground's `swarmlab check`, and whether its dialog is open. The rest of the
// check's state is loaded on demand, with the dialog.

import { signal } from '@preact/signals';

const key = 'swarmlab.check';

/** The state of the check that this tab stored before a reload. */
export function storedCheck(): string | undefined {
  try {
    return sessionStorage.getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

export function storeCheck(text: string): void {
  try {
    // Remove the old text first, so that a reload cannot restore it if the new text does not fit.
    sessionStorage.removeItem(key);
    sessionStorage.setItem(key, text);
  } catch {
    // Storage is full or not available, so a reload discards the check.
  }
}

export const checkDialog = signal<'none' | 'open' | 'closed'>(
  storedCheck() === undefined ? 'none' : 'closed',
);
