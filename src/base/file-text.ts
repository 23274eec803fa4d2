// What files of scripts, plans and sessions say, as editors save them.

import { bytesOfText, textOfBytes } from '../model/bytes.ts';

/** Editors on Windows put a mark at the beginning, and some save UTF-16 after it; what is very old ends lines with `\r` alone. */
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
