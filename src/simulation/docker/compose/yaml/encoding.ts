// Decodes YAML input: UTF-8 with or without a byte order mark, or UTF-16 with one. Other encodings are
// rejected, not guessed.

import { bytesOfText, escapedByte } from '../../../model/encoding/bytes.ts';
import { YamlSyntaxError } from './cursor.ts';

/**
 * @param file the file's text, with invalid UTF-8 bytes escaped as in model/encoding/bytes.ts
 * @throws YamlSyntaxError with Go's message
 */
export function decodeYaml(file: string): string {
  const [bom] = /^(?:\udcff\udcfe|\udcfe\udcff)/.exec(file) ?? [];
  if (bom !== undefined) return utf16(bytesOfText(file), bom === '\udcff\udcfe');
  const stray = escapedByte.exec(file);
  if (stray !== null) throw new YamlSyntaxError(utf8ErrorOf(bytesOfText(file.slice(stray.index))));
  return file.replace(/^\ufeff/, '');
}

function utf16(bytes: Uint8Array, littleEndian: boolean): string {
  if (bytes.length % 2 !== 0) throw new YamlSyntaxError('incomplete UTF-16 character');
  const text = new TextDecoder(littleEndian ? 'utf-16le' : 'utf-16be').decode(bytes);
  if (/(?<![\ud800-\udbff])[\udc00-\udfff]/.test(text))
    throw new YamlSyntaxError('unexpected low surrogate area');
  return text;
}

/** Go's error message for an invalid UTF-8 sequence. */
function utf8ErrorOf(bytes: Uint8Array): string {
  const [first = 0] = bytes;
  const length = first >= 0xf0 && first < 0xf8 ? 4 : first >= 0xe0 ? 3 : 2;
  if (first < 0xc0 || first >= 0xf8) return 'invalid leading UTF-8 octet';
  if (length > bytes.length) return 'incomplete UTF-8 octet sequence';
  if (bytes.subarray(1, length).some((byte) => (byte & 0xc0) !== 0x80)) return 'invalid trailing UTF-8 octet';
  const isSurrogate = first === 0xed || first >= 0xf4;
  return isSurrogate ? 'invalid Unicode character' : 'invalid length of a UTF-8 sequence';
}
