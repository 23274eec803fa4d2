// Numbers and lists in English.

import { listOf } from '../../../base/wording.ts';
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
  return names.length === 0 ? '' : listOf(names);
}

/** What a service is rolled back to. */
export function restoredText({ image, replicas }: Restored): string {
  const parts = [image ?? [], replicas === undefined ? [] : many(replicas, 'replica')].flat();
  return parts.length === 0 ? 'its previous settings' : list(parts);
}
