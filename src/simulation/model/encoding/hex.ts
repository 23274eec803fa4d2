// Hexadecimal hashes of strings, for image digests and the IDs of a machine's local objects.

import { hashText } from '../../sim/digest.ts';

const bytes = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

/** Four digits for the low 16 bits of a number. */
export function hex16(value: number): string {
  return `${bytes[(value >>> 8) & 255]}${bytes[value & 255]}`;
}

/** A hash of `text` as `length` hexadecimal digits. `length` must be a multiple of eight. */
export function hexOf(text: string, length: number): string {
  let digits = '';
  for (let part = 0; digits.length < length; part++) {
    const hash = hashText(text, hashText(`${part}/`));
    digits += hex16(hash >>> 16) + hex16(hash);
  }
  return digits;
}
