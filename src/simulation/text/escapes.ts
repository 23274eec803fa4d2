// Backslash escapes, as echo and printf read them.

import { controlEscapes } from '../model/encoding/quote.ts';

const letters: ReadonlyMap<string, string> = new Map([
  ...controlEscapes,
  ['e', '\x1b'],
  ['E', '\x1b'],
  ['\\', '\\'],
  ["'", "'"],
  ['"', '"'],
]);

/** A byte of 0x80 or more is kept as a raw byte, to be decoded with its neighbours later (model/encoding/bytes.ts). */
function byte(code: number): string {
  const value = code & 0xff;
  return String.fromCharCode(value < 0x80 ? value : 0xdc00 + value);
}

/**
 * Interprets backslash escapes, as `echo -e`, `printf` and its `%b` do.
 * @param octal the prefix of octal escapes: `\0` for echo and %b, `\` for printf
 * @returns the text, and whether `\c` ended it
 */
export function readEscapes(
  text: string,
  octal: '\\0' | '\\',
): { readonly text: string; readonly isEnd: boolean } {
  const bytes = octal === '\\0' ? '0[0-7]{0,3}|[1-7][0-7]{0,2}' : '[0-7]{1,3}';
  const regex = new RegExp(
    `\\\\(?:(${bytes})|x([\\da-fA-F]{1,2})|u([\\da-fA-F]{1,4})|U([\\da-fA-F]{1,8})|([^]))`,
    'g',
  );
  let read = '';
  let at = 0;
  for (const match of text.matchAll(regex)) {
    const [whole, digits, hex, short, long, letter = ''] = match;
    read += text.slice(at, match.index);
    at = match.index + whole.length;
    if (letter === 'c') return { text: read, isEnd: true };
    const point = short ?? long;
    if (digits !== undefined) read += byte(Number.parseInt(digits, 8));
    else if (hex !== undefined) read += byte(Number.parseInt(hex, 16));
    else if (point !== undefined)
      read += String.fromCodePoint(Math.min(Number.parseInt(point, 16), 0x10ffff));
    else read += letters.get(letter) ?? whole;
  }
  return { text: read + text.slice(at), isEnd: false };
}
