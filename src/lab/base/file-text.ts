// Decodes script, plan and session files in the encodings that editors use.

import { bytesOfText, textOfBytes } from '../../simulation/model/encoding/bytes.ts';

/** The form of UTF-16 that a file's byte order mark names, if it has such a mark. */
export function utf16Of([first, second]: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : undefined;
}

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark. Drops the mark, and converts CR-only line endings to LF.
 */
export function fileText(bytes: Uint8Array): string {
  const utf16 = utf16Of(bytes);
  const text = utf16 ? new TextDecoder(utf16).decode(bytes) : textOfBytes(bytes).replace(/^\ufeff/, '');
  return text.includes('\n') ? text : text.replaceAll('\r', '\n');
}

/** Encodes an edited `fileText` with the encoding, byte order mark and line endings of the original. */
export function encodeLike(original: Uint8Array, text: string): Uint8Array {
  const [first, second, third] = original;
  const lines = original.includes(0x0a) || !original.includes(0x0d) ? text : text.replaceAll('\n', '\r');
  const utf16 = utf16Of(original);
  if (utf16 === undefined)
    return bytesOfText(first === 0xef && second === 0xbb && third === 0xbf ? `\ufeff${lines}` : lines);
  const units = `\ufeff${lines}`;
  const view = new DataView(new ArrayBuffer(2 * units.length));
  for (let i = 0; i < units.length; i++) view.setUint16(2 * i, units.charCodeAt(i), utf16 === 'utf-16le');
  return new Uint8Array(view.buffer);
}

/** `fileText` for a file of a simulated machine, whose bytes are held as a string. */
export function decodeFile(content: string): string {
  return fileText(bytesOfText(content));
}

/** Names the first line of a `fileText` that is in another encoding. UTF-16 without its mark has NUL bytes. */
export function encodingProblem(file: string, text: string): string | undefined {
  const at = text.search(/[\p{Surrogate}\0]/u);
  if (at < 0) return undefined;
  return `${file}:${text.slice(0, at).split('\n').length}: the text is not UTF-8; save the file as UTF-8`;
}
