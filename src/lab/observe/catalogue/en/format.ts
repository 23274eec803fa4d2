// Numbers and lists in English.

import type { Restored } from '../../view-model/restored.ts';

const smallNumbers = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];

export function few(n: number): string {
  return smallNumbers[n] ?? String(n);
}

export function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

export function many(n: number, noun: string): string {
  return `${few(n)} ${noun}${n === 1 ? '' : 's'}`;
}

export function list(names: readonly string[]): string {
  const shown = names.length > 4 ? [...names.slice(0, 3), `${names.length - 3} more`] : names;
  return shown.length < 2 ? shown.join('') : `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}`;
}

/** What a service is rolled back to. */
export function restoredText({ image, replicas }: Restored): string {
  const parts = [image ?? [], replicas === undefined ? [] : many(replicas, 'replica')].flat();
  return parts.length === 0 ? 'its previous settings' : list(parts);
}
