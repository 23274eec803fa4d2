// Base64 encoding of a string's UTF-8 bytes, the wire format of config and secret data.

import { ParseFailure } from '../failure.ts';
import { bytesOfText, textOfBytes, textOfCodes } from './bytes.ts';

const digits = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

export function encodeBase64(text: string): string {
  return btoa(textOfCodes(bytesOfText(text)));
}

/**
 * Decodes Base64. Bytes that are not valid UTF-8 are preserved (see bytes.ts).
 * @throws ParseFailure if the input is not Base64
 */
export function decodeBase64(encoded: string): string {
  const bytes: number[] = [];
  let bits = 0;
  let buffer = 0;
  for (const digit of encoded.replace(/=+$/, '')) {
    const value = digits.indexOf(digit);
    if (value < 0) throw new ParseFailure(`${JSON.stringify(encoded)} is not base 64`);
    buffer = ((buffer << 6) | value) & 0xfff;
    bits += 6;
    if (bits < 8) continue;
    bits -= 8;
    bytes.push((buffer >> bits) & 0xff);
  }
  return textOfBytes(new Uint8Array(bytes));
}
