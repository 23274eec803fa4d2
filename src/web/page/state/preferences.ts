// What the visitor chose: how the page looks, and what is open in it.

import { effect, signal } from '@preact/signals';

export type Language = 'en' | 'zh';
export type Theme = 'light' | 'dark';
export type Tab = 'story' | 'why' | 'compare';
/** On a phone one part of the page is there at a time. */
export type Part = 'picture' | 'terminal' | 'story';

function kept(name: string): string | null {
  try {
    return localStorage.getItem(`swarmlab.${name}`);
  } catch {
    // A browser that keeps nothing, or a frame that may not: the choice holds until the page is closed.
    return null;
  }
}

function keep(name: string, value: string): void {
  try {
    localStorage.setItem(`swarmlab.${name}`, value);
  } catch {
    // See `kept`.
  }
}

const dark = matchMedia('(prefers-color-scheme: dark)');
const ownTheme = kept('theme');

export const theme = signal<Theme>(
  ownTheme === 'dark' || ownTheme === 'light' ? ownTheme : dark.matches ? 'dark' : 'light',
);
const ownLanguage = kept('language') ?? navigator.language;
export const language = signal<Language>(ownLanguage.startsWith('zh') ? 'zh' : 'en');

export const tab = signal<Tab>('story');
export const part = signal<Part>('picture');
/** The machine whose terminal is open. */
export const terminal = signal('manager1');
/** Pixels; undefined until the user resizes the terminal. */
export const terminalHeight = signal(Number(kept('terminal-height')) || undefined);
/** The speed at which time runs when it runs. */
export const pace = signal(1);
export const slowElections = signal(kept('slow-elections') !== 'no');

/** Whether something less than the whole width of a phone is there, and whether things may move. */
const narrowest = matchMedia('(max-width: 799px)');
export const phone = signal(narrowest.matches);
const still = matchMedia('(prefers-reduced-motion: reduce)');
export const calm = signal(still.matches);

export function chooseTheme(to: Theme): void {
  theme.value = to;
  keep('theme', to);
}

export function chooseLanguage(to: Language): void {
  language.value = to;
  keep('language', to);
}

export function chooseTerminalHeight(pixels: number): void {
  terminalHeight.value = pixels;
  keep('terminal-height', String(pixels));
}

export function chooseSlowElections(on: boolean): void {
  slowElections.value = on;
  keep('slow-elections', on ? 'yes' : 'no');
}

/** Follows the system and writes the choices to the document. */
export function followChoices(): void {
  narrowest.addEventListener('change', () => {
    phone.value = narrowest.matches;
  });
  still.addEventListener('change', () => {
    calm.value = still.matches;
  });
  dark.addEventListener('change', () => {
    if (kept('theme') === null) theme.value = dark.matches ? 'dark' : 'light';
  });
  effect(() => {
    document.documentElement.dataset.theme = theme.value;
  });
}
