// Shell quoting.

import { bytesOfText, textOfBytes } from '../../simulation/model/encoding/bytes.ts';
import { escapesOfControls } from '../../simulation/model/encoding/quote.ts';
import { readEscapes } from '../../simulation/text/escapes.ts';

/** A control character, or a byte that is not UTF-8. */
const unprintable = /[\p{Cc}\p{Cs}]/u;

/** Quotes `a b` as `'a b'`, as `${x@Q}` and `set -x` do. */
export function quotedWord(text: string): string {
  if (unprintable.test(text)) return `$'${withEscapes(text)}'`;
  return singleQuoted(text);
}

export function singleQuoted(text: string): string {
  return `'${text.replaceAll("'", `'\\''`)}'`;
}

/** Quotes a word only if necessary. */
export function quoteIfNeeded(text: string): string {
  return text !== '' && /^[\w%+,./:=@^~\u0080-\uffff-]+$/.test(text) && !text.startsWith('~')
    ? text
    : quotedWord(text);
}

/** Quotes `a b` as `a\ b`, as `printf %q` does. */
export function backslashed(text: string): string {
  if (text === '') return "''";
  if (unprintable.test(text)) return `$'${withEscapes(text)}'`;
  return text.replace(/[^\w%+./:=@^\u0080-\uffff-]/g, '\\$&').replace(/^~/, '\\~');
}

const names: ReadonlyMap<string, string> = new Map([
  ...escapesOfControls,
  ['\x1b', '\\E'],
  ['\\', '\\\\'],
  ["'", "\\'"],
]);

function withEscapes(text: string): string {
  return text.replace(
    /[\p{Cc}\p{Cs}\\']/gu,
    (letter) => names.get(letter) ?? `\\${(letter.charCodeAt(0) & 0xff).toString(8).padStart(3, '0')}`,
  );
}

/** Quotes a value as `declare -p` does. */
export function doubleQuoted(text: string): string {
  return unprintable.test(text) ? quotedWord(text) : `"${text.replace(/["\\$`]/g, '\\$&')}"`;
}

/** The value of `$'...'`. It ends at a null character. */
export function decodeAnsiC(written: string): string {
  const plain = written.replace(/\\(?:c(.)|.)/gs, (pair, control?: string) => {
    if (control !== undefined) return String.fromCharCode(control.charCodeAt(0) & 0x1f);
    return pair === '\\?' ? '?' : pair;
  });
  return decodeBytes(readEscapes(plain, '\\').text.replace(/\0.*/s, ''));
}

/** Decodes UTF-8 sequences that were written byte by byte. */
export function decodeBytes(text: string): string {
  return /[\udc80-\udcff]/.test(text) ? textOfBytes(bytesOfText(text)) : text;
}
