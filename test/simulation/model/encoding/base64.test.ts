import fc from 'fast-check';
import { expect, it } from 'vitest';
import { decodeBase64, encodeBase64 } from '../../../../src/simulation/model/encoding/base64.ts';
import { ParseFailure } from '../../../../src/simulation/model/failure.ts';
import { inBothTiers } from '../../../support/tiers.ts';

it('matches standard Base64 and round-trips (property)', inBothTiers, () => {
  fc.assert(
    fc.property(fc.string({ unit: 'grapheme' }), (text) => {
      const encoded = encodeBase64(text);
      expect(encoded).toBe(Buffer.from(text, 'utf8').toString('base64'));
      expect(decodeBase64(encoded)).toBe(text.replace(/^\ufeff/, ''));
    }),
  );
});

it.each(['a-b=', 'YW Jj', 'YQ==YQ=='])('rejects %s', (encoded) => {
  expect(() => decodeBase64(encoded)).toThrow(ParseFailure);
});

it.each([
  ['YWJjZ', 'abc'],
  ['YWJjZA', 'abcd'],
  ['YWJjZA=', 'abcd'],
])('decodes the whole bytes of the truncated %s', (encoded, text) => {
  expect(decodeBase64(encoded)).toBe(text);
});
