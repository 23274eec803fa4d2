// Decodes script, plan and session files in the encodings that editors use.

import { bytesOfText, textOfBytes } from '../model/bytes.ts';

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark. Drops the mark, and converts CR-only line endings to LF.
 */
export function fileText(bytes: Uint8Array): string {
  const [first, second] = bytes;
  const text =
    first === 0xff && second === 0xfe
      ? new TextDecoder('utf-16le').decode(bytes)
      : first === 0xfe && second === 0xff
        ? new TextDecoder('utf-16be').decode(bytes)
        : textOfBytes(bytes).replace(/^\ufeff/, '');
  return text.includes('\n') ? text : text.replaceAll('\r', '\n');
}

/** `fileText` for a file of a simulated machine, whose bytes are held as a string. */
export function decodeFile(content: string): string {
  return fileText(bytesOfText(content));
}
