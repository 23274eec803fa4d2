// Keyboard input of the terminal: the line being typed, history, completion, and switching machines.

import { computed, signal } from '@preact/signals';
import { isDaemonDown } from '../../../../lab/observe/view-model/view-model.ts';
import { openMenu } from '../panels/menu.tsx';
import { edit } from '../state/editor.ts';
import { isCauseHidden } from '../state/lesson.ts';
import { terminal } from '../state/preferences.ts';
import { historyOf, isIdle, markUsed, prompts, remember } from '../state/terminals.ts';
import { machinesFor } from '../state/typing.ts';
import { askCompletion, tell } from '../state/worker-link.ts';
import { machines } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { applyKey, complete, type Draft, empty, keysOf } from './line-editor.ts';
import type { Screen } from './screen.ts';
import { toggleMaximised } from './size.tsx';

/** With more machines, only recently used ones have a tab. */
export const maxTabs = 12;

/** The machines have no text editor, so these commands open the page's. */
const editorCommand = /^\s*(?:vim?|nano|edit)(?:\s+(?:\.\/)?([\w.-]+))?\s*$/;

export const draft = signal<Draft>(empty);
/** Undefined until the terminal library has been loaded. */
export const screen = signal<Screen | undefined>(undefined);
/** How many entries back in the history the draft is. */
let historyIndex = 0;

/**
 * Set when the daemon of the open terminal's machine cannot answer. `instead` is a machine that can run docker
 * commands. It is undefined if the daemon is only stopped, because the user has to start it from this terminal.
 */
export const outage = computed(() => {
  const state = machines.value.find(({ name }) => name === terminal.value)?.truth;
  if (!isDaemonDown(state) || isCauseHidden.value) return undefined;
  return { state, instead: state === 'stopped' ? undefined : machinesFor('docker')[0] };
});

export function clearDraft(): void {
  draft.value = empty;
  historyIndex = 0;
}

function recall(by: 1 | -1): void {
  const lines = historyOf(terminal.value);
  historyIndex = Math.max(0, Math.min(lines.length, historyIndex + by));
  const text = lines[historyIndex - 1] ?? '';
  draft.value = { text, at: [...text].length };
}

async function completeDraft(): Promise<void> {
  const before = draft.value;
  const machine = terminal.value;
  const found = await askCompletion(machine, [...before.text].slice(0, before.at).join(''));
  if (draft.value !== before || terminal.value !== machine) return;
  const { draft: after, show } = complete(before, found);
  if (show.length > 0)
    screen.value?.print(`${prompts.value.get(machine) ?? ''}${before.text}\n${show.join('  ')}\n`, false);
  draft.value = after;
}

function submit(): void {
  const machine = terminal.value;
  const { text } = draft.value;
  const editing = isIdle(machine) ? editorCommand.exec(text) : null;
  clearDraft();
  remember(machine, text);
  if (editing === null) tell({ kind: 'line', machine, text, clicked: false });
  else edit(editing[1]);
}

/** Handles typed or pasted text. */
export function typeKeys(data: string): void {
  for (const key of keysOf(data)) {
    const result = applyKey(draft.value, key);
    switch (result.what) {
      case 'draft':
        draft.value = result.draft;
        break;
      case 'enter':
        submit();
        break;
      case 'interrupt':
        tell({ kind: 'interrupt', machine: terminal.value });
        clearDraft();
        break;
      case 'end':
        tell({ kind: 'line', machine: terminal.value, text: '^D', clicked: false });
        break;
      case 'complete':
        void completeDraft();
        break;
      case 'older':
        recall(1);
        break;
      case 'newer':
        recall(-1);
        break;
      case 'clear':
        screen.value?.clear();
        break;
    }
  }
}

/**
 * Handles the keys that belong to the page. Esc leaves the terminal, and so does Tab on an empty line.
 * @returns whether the terminal should handle the key
 */
export function onKeyDown(event: KeyboardEvent): boolean {
  if (event.key === 'Escape') {
    // Focus the lesson's main button if it is visible. On the terminal's tab, the arrow keys would switch machines.
    const main = document.querySelector<HTMLElement>('.lesson .button.main');
    (main?.offsetParent ? main : document.getElementById(`at-${terminal.value}`))?.focus();
  } else if (event.ctrlKey && event.key === 'm') toNextMachine();
  else if (event.altKey && event.key === 'Enter') toggleMaximised();
  else if (event.key === 'Tab' && (event.shiftKey || draft.value.text === '')) return false;
  else return true;
  event.preventDefault();
  return false;
}

function toNextMachine(): void {
  const names = machines.value.map(({ name }) => name);
  if (names.length > maxTabs) chooseMachine();
  else openTerminal(names[(names.indexOf(terminal.value) + 1) % names.length] ?? terminal.value);
}

export function chooseMachine(): void {
  const opener = document.getElementById('another-machine');
  if (opener === null) return;
  openMenu(opener, texts.value.anotherMachine, () =>
    machines.value.slice(0, 300).map(({ name }) => ({ what: name, choose: () => openTerminal(name) })),
  );
}

export function openTerminal(machine: string): void {
  markUsed(machine);
  terminal.value = machine;
  focusTerminal();
}

export function focusTerminal(): void {
  screen.value?.focus();
}
