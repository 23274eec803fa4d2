// The order of names in reports.

import { compareStrings } from './wording.ts';

/** Puts `worker2` before `worker10`. */
export function compareNames(one: string, other: string): number {
  const padded = (name: string): string => name.replace(/\d+/g, (digits) => digits.padStart(12, '0'));
  return compareStrings(padded(one), padded(other)) || compareStrings(one, other);
}
