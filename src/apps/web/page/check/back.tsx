// The button in the top bar that leads back to the stack check.

import type { JSX } from 'preact';
import { checkDialog } from '../state/check.ts';
import { phone } from '../state/preferences.ts';
import { texts } from '../texts/texts.ts';

export function BackToCheck(): JSX.Element | null {
  if (checkDialog.value === 'none') return null;
  return (
    <button
      type="button"
      class={`back-to-check ${phone.value ? 'touch' : 'button second'}`}
      onClick={() => {
        checkDialog.value = 'open';
      }}
    >
      <svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true">
        <path d="M1.5 2.5h13v11h-13zM1.5 8h13M6 2.5v11M10 2.5v11" />
      </svg>
      <span class={phone.value ? 'unseen' : ''}>{texts.value.check.back}</span>
    </button>
  );
}
