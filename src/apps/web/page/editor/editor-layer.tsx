// Loads the editor when a file is first opened.

import { signal, useSignalEffect } from '@preact/signals';
import type { JSX } from 'preact';
import { draft } from '../state/editor.ts';

const loaded = signal<typeof import('./editor.tsx') | undefined>(undefined);

export function EditorLayer(): JSX.Element | null {
  useSignalEffect(() => {
    if (draft.value === undefined || loaded.value !== undefined) return;
    void import('./editor.tsx').then((module) => {
      loaded.value = module;
    });
  });
  if (draft.value === undefined || loaded.value === undefined) return null;
  return <loaded.value.Editor file={draft.value} />;
}
