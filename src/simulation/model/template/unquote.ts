// Reads Go's quoted strings, raw strings and character constants.

import { controlEscapes } from '../encoding/quote.ts';

const simple: ReadonlyMap<string, string> = new Map([
  ...controlEscapes,
  ['\\', '\\'],
  ["'", "'"],
  ['"', '"'],
]);

const escapeSequence = /(\\(?:x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8}|[0-7]{3}|.?))/s;

/** The text between the quotes; undefined for an escape that Go does not know. */
export function unquote(quoted: string): string | undefined {
  const inner = quoted.slice(1, -1);
  if (quoted.startsWith('`')) return inner.replaceAll('\r', '');
  const parts = inner
    .split(escapeSequence)
    .map((part) => (part.startsWith('\\') ? characterOf(part.slice(1)) : part));
  return parts.includes(undefined) ? undefined : parts.join('');
}

/** @param sequence what follows the backslash: `n`, `x41` or `101` */
function characterOf(sequence: string): string | undefined {
  if (sequence.length <= 1) return simple.get(sequence);
  const isOctal = /^[0-7]/.test(sequence);
  const code = isOctal ? Number.parseInt(sequence, 8) : Number.parseInt(sequence.slice(1), 16);
  return isRune(code) ? String.fromCodePoint(code) : undefined;
}

/** Go's `utf8.ValidRune`: a code point that is no surrogate. */
export function isRune(code: number): boolean {
  return code >= 0 && code <= 0x10ffff && (code < 0xd800 || code > 0xdfff);
}
