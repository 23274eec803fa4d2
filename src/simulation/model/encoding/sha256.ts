// SHA-256 of a string's UTF-8 bytes, for digests that docker shows. That of Node.js is not in browsers, and theirs is
// asynchronous.

import { sha256 as hash } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';

/** In hexadecimal. */
export function sha256(text: string): string {
  return bytesToHex(hash(new TextEncoder().encode(text)));
}
