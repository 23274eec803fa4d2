// Shows the file editor or the dialog of `swarmlab check`. Their code is loaded when either is first opened.

import { signal, useSignalEffect } from '@preact/signals';
import type { JSX } from 'preact';
import { checkDialog } from '../state/check.ts';
import { draft } from '../state/editor.ts';

const loaded = signal<typeof import('./dialogs.ts') | undefined>(undefined);

export function EditorLayer(): JSX.Element | null {
  useSignalEffect(() => {
    if ((draft.value === undefined && checkDialog.value !== 'open') || loaded.value !== undefined) return;
    void import('./dialogs.ts').then((module) => {
      loaded.value = module;
    });
  });
  if (loaded.value === undefined) return null;
  if (draft.value !== undefined) return <loaded.value.Editor file={draft.value} />;
  return checkDialog.value === 'open' ? <loaded.value.CheckDialog /> : null;
}
