// Bytes survive being handled as text.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { decodeBase64, encodeBase64 } from '../../../../src/simulation/model/encoding/base64.ts';
import { bytesOfText, escapedByte, textOfBytes } from '../../../../src/simulation/model/encoding/bytes.ts';
import { inBothTiers } from '../../../support/tiers.ts';

test('all bytes round-trip through a string and through Base64', inBothTiers, () => {
  const near = fc.constantFrom(0x41, 0x80, 0xbf, 0xc2, 0xe0, 0xa0, 0xed, 0xef, 0xbb, 0xf0, 0x90, 0xf4, 0xff);
  const bytes = fc.oneof(
    fc.uint8Array(),
    fc.array(near).map((each) => Uint8Array.from(each)),
  );
  fc.assert(
    fc.property(bytes, (given) => {
      const text = textOfBytes(given);
      expect(bytesOfText(text)).toEqual(given);
      expect(encodeBase64(text)).toBe(Buffer.from(given).toString('base64'));
      expect(decodeBase64(encodeBase64(text))).toBe(text);
    }),
  );
});

test('valid UTF-8 decodes to plain text, including its byte order mark', inBothTiers, () => {
  fc.assert(
    fc.property(fc.string({ unit: 'grapheme' }), (text) => {
      expect(textOfBytes(new TextEncoder().encode(`\ufeff${text}`))).toBe(`\ufeff${text}`);
    }),
  );
  expect(textOfBytes(Buffer.from('caf\xe9', 'latin1'))).toMatch(escapedByte);
});
