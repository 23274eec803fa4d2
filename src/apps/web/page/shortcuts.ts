// Keyboard shortcuts. They are off in text fields, menus and dialogs.

import { showKeys } from './panels/dialogs.tsx';
import { goToChapter, narration } from './state/chapters.ts';
import { edit } from './state/editor.ts';
import { tab } from './state/preferences.ts';
import { present } from './state/presentation.ts';
import { tell } from './state/worker-link.ts';
import { focusTerminal } from './terminal/input.ts';
import { changePace, playOrPause } from './timeline/controls.tsx';

const keys: Readonly<Record<string, () => void>> = {
  ' ': playOrPause,
  ',': () => tell({ kind: 'step', by: 'event-back' }),
  '.': () => tell({ kind: 'step', by: 'event' }),
  n: () => tell({ kind: 'step', by: 'timelineEvent' }),
  '+': () => changePace(1),
  '=': () => changePace(1),
  '-': () => changePace(-1),
  p: present,
  t: focusTerminal,
  e: () => edit(),
  s: () => {
    tab.value = 'story';
  },
  y: () => {
    tab.value = 'why';
  },
  '/': () => document.getElementById('find')?.focus(),
  '?': showKeys,
};

/** Only while a scenario is shown. A presenter's remote control sends the last two. */
const chapterKeys: Readonly<Record<string, 'next' | 'back'>> = {
  ArrowRight: 'next',
  ArrowLeft: 'back',
  PageDown: 'next',
  PageUp: 'back',
};

function actionOf({ key, target }: KeyboardEvent): (() => void) | undefined {
  const direction = chapterKeys[key];
  if (direction === undefined || narration.value === undefined) return keys[key];
  const hasOwnKeys =
    target instanceof Element && target.closest('[role="slider"], [role="tab"], [role="separator"]') !== null;
  return hasOwnKeys ? undefined : () => goToChapter(direction);
}

export function listenToKeys(): void {
  addEventListener('keydown', (event) => {
    const { target, key } = event;
    const types =
      target instanceof HTMLElement &&
      target.closest('input, textarea, dialog, [role="menu"], .xterm') !== null;
    // Space presses a button that has the focus.
    const presses =
      key === ' ' && target instanceof HTMLElement && target.closest('button, summary, a') !== null;
    const act = actionOf(event);
    if (types || presses || event.ctrlKey || event.metaKey || event.altKey || act === undefined) return;
    event.preventDefault();
    act();
  });
}
