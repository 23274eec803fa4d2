// The texts of the page, in the language that was chosen.

import { computed, signal } from '@preact/signals';
import { language } from '../state/preferences.ts';
import { en } from './en.ts';

/** What a language has to say. */
export type Texts = typeof en;

const chinese = signal<Texts | undefined>(undefined);

/** English is always there; another language when it has been loaded. */
export const texts = computed<Texts>(() => (language.value === 'zh' ? (chinese.value ?? en) : en));

/** Loads the language that was chosen. Where that fails, as without a network, the page goes on in English. */
export async function loadTexts(): Promise<void> {
  if (language.value !== 'zh' || chinese.value !== undefined) return;
  try {
    const { zh } = await import('./zh.ts');
    chinese.value = zh;
  } catch {
    // It is tried again when the language is chosen again.
  }
}
