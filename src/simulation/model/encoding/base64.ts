// Base64 encoding of a string's UTF-8 bytes, the wire format of config and secret data.

import { ParseFailure } from '../failure.ts';
import { arrayOfBytes, bytesOfText, textOfBytes, textOfCodes } from './bytes.ts';

export function encodeBase64(text: string): string {
  return btoa(textOfCodes(bytesOfText(text)));
}

/**
 * Decodes Base64. Bytes that are not valid UTF-8 are preserved (see bytes.ts).
 * @throws ParseFailure if the input is not Base64
 */
export function decodeBase64(encoded: string): string {
  const digits = encoded.replace(/=+$/, '');
  // `atob` would skip spaces, which Go rejects.
  if (/[^A-Za-z\d+/]/.test(digits)) throw new ParseFailure(`${JSON.stringify(encoded)} is not base 64`);
  // `base64 -d` prints the whole bytes of a truncated text.
  return textOfBytes(arrayOfBytes(atob(digits.length % 4 === 1 ? digits.slice(0, -1) : digits)));
}
