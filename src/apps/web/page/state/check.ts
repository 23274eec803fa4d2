// Whether there is a stack check, and whether it is in view. The rest of its state is loaded with it.

import { signal } from '@preact/signals';

const key = 'swarmlab.check';

/** What the tab's storage has of the check from before a reload. */
export function storedCheck(): string | undefined {
  try {
    return sessionStorage.getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

export function storeCheck(text: string): void {
  try {
    // If the new text does not fit, an older one must not come back.
    sessionStorage.removeItem(key);
    sessionStorage.setItem(key, text);
  } catch {
    // Storage is full or not available, so a reload discards the check.
  }
}

export const checkDialog = signal<'none' | 'open' | 'closed'>(
  storedCheck() === undefined ? 'none' : 'closed',
);
