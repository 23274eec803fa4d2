// The texts of the page in the chosen language.

import { computed, signal } from '@preact/signals';
import { language } from '../state/preferences.ts';
import { en } from './en.ts';

/** The texts that every language must define. */
export type Texts = typeof en;

const chinese = signal<Texts | undefined>(undefined);

/** English is built in. Chinese is used once it has been loaded. */
export const texts = computed<Texts>(() => (language.value === 'zh' ? (chinese.value ?? en) : en));

/** Loads the chosen language. If that fails, the page stays in English. */
export async function loadTexts(): Promise<void> {
  if (language.value !== 'zh' || chinese.value !== undefined) return;
  try {
    const { zh } = await import('./zh.ts');
    chinese.value = zh;
  } catch {
    // Choosing the language again retries the download.
  }
}
