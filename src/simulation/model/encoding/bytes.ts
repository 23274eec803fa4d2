// Lossless conversion between bytes and strings. Files and streams are handled as strings, but some hold
// keys, archives or a legacy encoding. Each byte that is not valid UTF-8 becomes the lone low surrogate
// 0xdc00 + byte, which no valid string contains, as in Python's `surrogateescape`.

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const encoder = new TextEncoder();
const escapeBase = 0xdc00;

/** Matches an escaped byte, one that was not valid UTF-8, in a decoded string. */
export const escapedByte = /(?<![\ud800-\udbff])[\udc80-\udcff]/;

export function textOfBytes(bytes: Uint8Array): string {
  try {
    return decoder.decode(bytes);
  } catch {
    return decodeWithEscapes(bytes);
  }
}

export function bytesOfText(text: string): Uint8Array {
  if (!escapedByte.test(text)) return encoder.encode(text);
  const bytes = new Uint8Array(3 * text.length);
  let length = 0;
  for (let at = 0; at < text.length; at++) {
    const code = text.codePointAt(at) ?? 0;
    if (code < 0x80 || (code >= escapeBase + 0x80 && code <= escapeBase + 0xff))
      bytes[length++] = code & 0xff;
    else {
      length += encoder.encodeInto(String.fromCodePoint(code), bytes.subarray(length)).written;
      if (code > 0xffff) at += 1;
    }
  }
  return bytes.slice(0, length);
}

/** The string that has these UTF-16 code units. */
export function textOfCodes(codes: Uint8Array | Uint16Array): string {
  const maxArguments = 8_192;
  let text = '';
  for (let at = 0; at < codes.length; at += maxArguments)
    text += Reflect.apply(String.fromCharCode, undefined, codes.subarray(at, at + maxArguments));
  return text;
}

/** @param bytes one character for each byte */
export function arrayOfBytes(bytes: string): Uint8Array {
  const array = new Uint8Array(bytes.length);
  for (let at = 0; at < array.length; at++) array[at] = bytes.charCodeAt(at);
  return array;
}

export function concat(parts: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(parts.reduce((length, part) => length + part.length, 0));
  let at = 0;
  for (const part of parts) {
    bytes.set(part, at);
    at += part.length;
  }
  return bytes;
}

/** Decodes the valid UTF-8 sequences and escapes the bytes between them. */
function decodeWithEscapes(bytes: Uint8Array): string {
  const codes = new Uint16Array(bytes.length);
  let count = 0;
  for (let at = 0; at < bytes.length; ) {
    const length = characterLength(bytes, at);
    const first = bytes[at++] ?? 0;
    let code = length === 0 ? escapeBase + first : length === 1 ? first : first & (0x7f >> length);
    for (let i = 1; i < length; i++) code = (code << 6) | ((bytes[at++] ?? 0) & 0x3f);
    if (code > 0xffff) codes[count++] = 0xd7c0 + (code >> 10);
    codes[count++] = code > 0xffff ? 0xdc00 + (code & 0x3ff) : code;
  }
  return textOfCodes(codes.subarray(0, count));
}

/** The length in bytes of the UTF-8 sequence that starts at `at`; 0 if it is invalid. */
function characterLength(bytes: Uint8Array, at: number): number {
  const first = bytes[at] ?? 0;
  if (first < 0x80) return 1;
  const length = first >= 0xc2 && first < 0xe0 ? 2 : first >= 0xe0 && first < 0xf0 ? 3 : 4;
  if (first < 0xc2 || first > 0xf4 || at + length > bytes.length) return 0;
  for (let i = at + 1; i < at + length; i++) if (((bytes[i] ?? 0) & 0xc0) !== 0x80) return 0;
  const second = bytes[at + 1] ?? 0;
  // An overlong encoding, a surrogate, or a code point above U+10FFFF.
  const isInvalid =
    (first === 0xe0 && second < 0xa0) ||
    (first === 0xed && second > 0x9f) ||
    (first === 0xf0 && second < 0x90) ||
    (first === 0xf4 && second > 0x8f);
  return isInvalid ? 0 : length;
}
