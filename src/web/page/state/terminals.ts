// What each machine's terminal has printed, and what it asks for.

import { signal } from '@preact/signals';
import type { ToPage } from '../../protocol.ts';

/** So much of a terminal's text is kept, in letters. */
const most = 400_000;

const texts = new Map<string, string>();

/** Undefined: a command runs there. */
export const prompts = signal<ReadonlyMap<string, string | undefined>>(new Map());
/** Machines whose terminals have been used, in the order in which they were. */
export const used = signal<readonly string[]>([]);

/** Whoever shows a terminal. */
export interface Reader {
  readonly machine: string;
  /** `all`: instead of all that was there. */
  read(text: string, all: boolean): void;
}

let reader: Reader | undefined;

export function readBy(next: Reader | undefined): void {
  reader = next;
  next?.read(texts.get(next.machine) ?? '', true);
}

export function takeOutput({ machine, text, all }: Extract<ToPage, { kind: 'output' }>): void {
  const now = all ? text : (texts.get(machine) ?? '') + text;
  texts.set(machine, now.length > most ? now.slice(now.indexOf('\n', now.length - most / 2) + 1) : now);
  if (reader?.machine === machine) reader.read(text, all);
  if (text !== '') use(machine);
}

export function takePrompt({ machine, prompt }: Extract<ToPage, { kind: 'prompt' }>): void {
  prompts.value = new Map(prompts.value).set(machine, prompt);
}

export function use(machine: string): void {
  if (!used.value.includes(machine)) used.value = [...used.value, machine];
}
