// The user's preferences, and which parts of the page are open.

import { effect, signal } from '@preact/signals';

export type Language = 'en' | 'zh';
export type Theme = 'light' | 'dark';
export type Tab = 'story' | 'why' | 'lessons' | 'compare';
/** A phone shows one part of the page at a time. */
export type Part = 'picture' | 'terminal' | 'story' | 'lessons';

export function load(name: string): string | null {
  try {
    return localStorage.getItem(`swarmlab.${name}`);
  } catch {
    // Storage is not available, so preferences last until the page is closed.
    return null;
  }
}

export function store(name: string, value: string): void {
  try {
    localStorage.setItem(`swarmlab.${name}`, value);
  } catch {
    // See `load`.
  }
}

const dark = matchMedia('(prefers-color-scheme: dark)');
const storedTheme = load('theme');

export const theme = signal<Theme>(
  storedTheme === 'dark' || storedTheme === 'light' ? storedTheme : dark.matches ? 'dark' : 'light',
);
const storedLanguage = load('language') ?? navigator.language;
export const language = signal<Language>(storedLanguage.startsWith('zh') ? 'zh' : 'en');

export const tab = signal<Tab>('story');
export const part = signal<Part>('picture');
/** The machine whose terminal is open. */
export const terminal = signal('manager1');
/** Pixels; undefined until the user resizes the terminal. */
export const terminalHeight = signal(Number(load('terminal-height')) || undefined);
/** The speed to use when time is not paused. */
export const pace = signal(1);
export const slowElections = signal(load('slow-elections') !== 'no');

const narrowScreen = matchMedia('(max-width: 799px)');
export const phone = signal(narrowScreen.matches);
const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
export const prefersReducedMotion = signal(reducedMotion.matches);

export function chooseTheme(to: Theme): void {
  theme.value = to;
  store('theme', to);
}

export function chooseLanguage(to: Language): void {
  language.value = to;
  store('language', to);
}

export function chooseTerminalHeight(pixels: number): void {
  terminalHeight.value = pixels;
  store('terminal-height', String(pixels));
}

export function chooseSlowElections(on: boolean): void {
  slowElections.value = on;
  store('slow-elections', on ? 'yes' : 'no');
}

/** Follows the system's settings and applies the theme to the document. */
export function followChoices(): void {
  narrowScreen.addEventListener('change', () => {
    phone.value = narrowScreen.matches;
  });
  reducedMotion.addEventListener('change', () => {
    prefersReducedMotion.value = reducedMotion.matches;
  });
  dark.addEventListener('change', () => {
    if (load('theme') === null) theme.value = dark.matches ? 'dark' : 'light';
  });
  effect(() => {
    document.documentElement.dataset.theme = theme.value;
  });
}
