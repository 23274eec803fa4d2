// The order of names in reports.

import { compareStrings } from './wording.ts';

/** Puts `worker2` before `worker10`. */
export function compareNames(one: string, other: string): number {
  return compareStrings(padded(one), padded(other)) || compareStrings(one, other);
}

/** A search sorts the same few names in every run. */
const paddedNames = new Map<string, string>();
const maxPaddedNames = 10_000;

function padded(name: string): string {
  const known = paddedNames.get(name);
  if (known !== undefined) return known;
  const text = name.replace(/\d+/g, (digits) => digits.padStart(12, '0'));
  if (paddedNames.size < maxPaddedNames) paddedNames.set(name, text);
  return text;
}
