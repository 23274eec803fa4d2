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
  const pieces = text.split(new RegExp(`(${escapedByte.source})`));
  // Every second piece is an escaped byte.
  const encoded = pieces.map((piece, i) =>
    i % 2 === 0 ? encoder.encode(piece) : Uint8Array.of(piece.charCodeAt(0) - escapeBase),
  );
  const bytes = new Uint8Array(encoded.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const piece of encoded) {
    bytes.set(piece, at);
    at += piece.length;
  }
  return bytes;
}

/** Decodes the valid UTF-8 sequences and escapes the bytes between them. */
function decodeWithEscapes(bytes: Uint8Array): string {
  let text = '';
  let validStart = 0;
  let at = 0;
  const flush = () => {
    text += decoder.decode(bytes.subarray(validStart, at));
  };
  while (at < bytes.length) {
    const length = characterLength(bytes, at);
    if (length > 0) {
      at += length;
      continue;
    }
    flush();
    text += String.fromCharCode(escapeBase + (bytes[at] ?? 0));
    at += 1;
    validStart = at;
  }
  flush();
  return text;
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
