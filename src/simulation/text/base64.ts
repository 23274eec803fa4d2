// The encoding and decoding of the `base64` command.

import { decodeBase64, encodeBase64 } from '../model/encoding/base64.ts';
import { fromBytes, toBytes } from './text.ts';

/**
 * Encodes the next part of the input. Call it with an empty `text` at the end, to flush the remaining bytes.
 * @param width the length of an output line; 0 for one line without a newline
 * @param progress `previous` carries over the bytes that did not fill a group of four lines (with width 0, four digits)
 */
export function encodePart(text: string, width: number, progress: { previous?: string }): string {
  const bytes = (progress.previous ?? '') + toBytes(text);
  const end = text === '' ? bytes.length : bytes.length - (bytes.length % (3 * (width || 1)));
  progress.previous = bytes.slice(end);
  const encoded = encodeBase64(fromBytes(bytes.slice(0, end)));
  return width === 0 ? encoded : encoded.replace(new RegExp(`.{1,${width}}`, 'g'), '$&\n');
}

/** Decodes up to the first error. */
export function decodeAll(
  text: string,
  ignoresGarbage: boolean,
): { readonly decoded: string; readonly isValid: boolean } {
  const digits = text.replace(ignoresGarbage ? /[^A-Za-z\d+/=]/g : /\n/g, '');
  const valid = /^[A-Za-z\d+/=]*/.exec(digits)?.[0] ?? '';
  // Encoded texts may follow each other, each with its own padding.
  const parts = valid.match(/[^=]+=*|=+/g) ?? [];
  const isValid = valid === digits && parts.every((part) => part.length % 4 === 0 && !part.endsWith('==='));
  return { decoded: parts.map(decodeBase64).join(''), isValid };
}
