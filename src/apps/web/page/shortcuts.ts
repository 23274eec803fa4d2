// Keyboard shortcuts. They are off in text fields, menus and dialogs.

import { isDialogOpen, showKeys } from './panels/dialogs.tsx';
import { goToChapter, narration } from './state/chapters.ts';
import { editNewest } from './state/editor.ts';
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
  e: editNewest,
  s: () => {
    tab.value = 'story';
  },
  y: () => {
    tab.value = 'why';
  },
  '/': () => document.getElementById('find')?.focus(),
  '?': showKeys,
};

/** These keys work only in a scenario or a lesson. A presenter's remote control sends the last two. */
const chapterKeys: Readonly<Record<string, 'next' | 'back'>> = {
  ArrowRight: 'next',
  ArrowLeft: 'back',
  PageDown: 'next',
  PageUp: 'back',
};

/** Finds the lesson button with this key in `aria-keyshortcuts`. A held key is ignored, because it would skip steps. */
function lessonAction({ key, repeat, shiftKey }: KeyboardEvent): (() => void) | undefined {
  const button = document.querySelector<HTMLElement>(`.lesson [aria-keyshortcuts="${key}"]`);
  return button === null || repeat || shiftKey ? undefined : () => button.click();
}

function actionOf(event: KeyboardEvent): (() => void) | undefined {
  const { key, target } = event;
  const direction = chapterKeys[key];
  if (direction === undefined) return keys[key];
  const hasOwnKeys =
    target instanceof Element &&
    target.closest('[role="slider"], [role="tab"], [role="separator"], pre') !== null;
  if (hasOwnKeys) return undefined;
  return narration.value === undefined ? lessonAction(event) : () => goToChapter(direction);
}

export function listenToKeys(): void {
  addEventListener('keydown', (event) => {
    if (isDialogOpen()) return;
    const { target, key } = event;
    const types =
      target instanceof HTMLElement && target.closest('input, textarea, [role="menu"], .xterm') !== null;
    // Space presses a button that has the focus.
    const presses =
      key === ' ' && target instanceof HTMLElement && target.closest('button, summary, a') !== null;
    const act = actionOf(event);
    if (types || presses || event.ctrlKey || event.metaKey || event.altKey || act === undefined) return;
    event.preventDefault();
    act();
  });
}
