// JSON as Go writes and reads it.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  bool,
  bytes,
  decode,
  duration,
  embedded,
  int64,
  labels,
  optional,
  pointer,
  slice,
  struct,
  text,
} from '../../../../src/simulation/engine/api/schema.ts';
import { encodeJson, encodeJsonEscapingHtml } from '../../../../src/simulation/engine/encoding/json.ts';
import { parseJson } from '../../../../src/simulation/engine/encoding/parse.ts';
import { inBothTiers } from '../../../support/tiers.ts';

test('map keys are sorted, fields keep their order, and undefined is omitted', () => {
  expect(
    encodeJson({
      Name: 'x',
      Labels: Object.fromEntries([
        ['10', 'a'],
        ['2', 'b'],
        ['-', 'c'],
      ]),
      Gone: undefined,
    }),
  ).toBe('{"Name":"x","Labels":{"-":"c","10":"a","2":"b"}}');
});

test('HTML is escaped only where the daemon escapes it, and large integers are exact', () => {
  expect(encodeJson({ a: '<&>' })).toBe('{"a":"<&>"}');
  expect(encodeJsonEscapingHtml({ a: '<&>\u2028', t: 1_795_424_242_525_000_001n })).toBe(
    '{"a":"\\u003c\\u0026\\u003e\\u2028","t":1795424242525000001}',
  );
});

test('encoded values round-trip through JSON.parse', inBothTiers, () => {
  fc.assert(
    fc.property(fc.jsonValue({ noUnicodeString: false }), (value) => {
      expect(JSON.parse(encodeJson(value))).toEqual(JSON.parse(JSON.stringify(value)));
    }),
  );
});

function plain(value: ReturnType<typeof parseJson>): unknown {
  if (value instanceof Map) return Object.fromEntries([...value].map(([key, item]) => [key, plain(item)]));
  if (Array.isArray(value)) return value.map(plain);
  return typeof value === 'object' && value !== null && 'number' in value ? Number(value.number) : value;
}

test('the output of JSON.stringify is parsed', inBothTiers, () => {
  fc.assert(
    fc.property(fc.jsonValue(), (value) => {
      expect(plain(parseJson(JSON.stringify(value)))).toEqual(JSON.parse(JSON.stringify(value)));
    }),
  );
});

test('a text is rejected exactly when JSON.parse rejects it', inBothTiers, () => {
  const almost = fc
    .tuple(
      fc.jsonValue({ maxDepth: 2 }),
      fc.nat(),
      fc.constantFrom('', '"', '{', ',', ':', '0', '-', '\\', 'x', '\n'),
    )
    .map(([value, at, character]) => {
      const json = JSON.stringify(value);
      const place = at % (json.length + 1);
      return json.slice(0, place) + character + json.slice(place + 1);
    });
  const refuses = (read: () => unknown): boolean => {
    try {
      return read() === undefined;
    } catch {
      return true;
    }
  };
  fc.assert(
    fc.property(almost, (json) => {
      // A closing bracket after a value is left for the next read.
      fc.pre(refuses(() => parseJson(json)) || !/[}\]]\s*$/.test(json) || !refuses(() => JSON.parse(json)));
      expect(refuses(() => parseJson(json))).toBe(refuses(() => JSON.parse(json)));
    }),
  );
});

test.each([
  ['{x', "invalid character 'x' looking for beginning of object key string"],
  ['{"a" 1}', "invalid character '1' after object key"],
  ['{"a":1 "b"}', "invalid character '\"' after object key:value pair"],
  ['[1 2]', "invalid character '2' after array element"],
  ['nul', 'unexpected EOF'],
  ['nuxl', "invalid character 'x' in literal null (expecting 'l')"],
  ['-x', "invalid character 'x' in numeric literal"],
  ["'", "invalid character '\\'' looking for beginning of value"],
  ['{} {}', 'unexpected content after JSON'],
])("%s is rejected with Go's message", (json, message) => {
  expect(() => parseJson(json)).toThrow(message);
});

const sample = struct('pkg.Outer', {
  Head: embedded(struct('pkg.Head', { Name: optional(text), Labels: labels })),
  On: bool,
  Inner: optional(pointer(struct('pkg.Inner', { Count: optional(int64), Delay: optional(duration) }))),
  Names: optional(slice(text)),
  Parts: optional(slice(pointer(struct('pkg.Part', { Size: int64 })))),
  Data: optional(bytes),
});

function read(json: string): unknown {
  const value = parseJson(json);
  return value === undefined ? undefined : decode(value, sample);
}

test('field names are case-insensitive, null counts as absent, and unknown fields are ignored', () => {
  expect(
    read('{"name":"a","ON":true,"Stranger":1,"Inner":null,"Names":["x",null],"Parts":[{},null]}'),
  ).toEqual({
    Name: 'a',
    Labels: null,
    On: true,
    Names: ['x', ''],
    Parts: [{ Size: 0 }, { Size: 0 }],
  });
  expect(read('null')).toEqual({ Labels: null, On: false });
  expect(read('{"Name":"a","name":"b"}')).toMatchObject({ Name: 'b' });
});

// Messages follow Go 1.24's source (encoding/json/decode.go): the innermost struct, then the field path
// including embedded structs but not map keys. Pointers appear only in slice types.
test.each([
  ['{"Name":1}', 'number into Go struct field Outer.Head.Name of type string'],
  ['{"Inner":{"Count":"1"}}', 'string into Go struct field Inner.Inner.Count of type int64'],
  ['{"Inner":{"Count":1.5}}', 'number 1.5 into Go struct field Inner.Inner.Count of type int64'],
  ['{"Inner":{"Count":1e400}}', 'number 1e400 into Go struct field Inner.Inner.Count of type int64'],
  [
    '{"Inner":{"Delay":9223372036854775808}}',
    'number 9223372036854775808 into Go struct field Inner.Inner.Delay of type time.Duration',
  ],
  ['{"Inner":[]}', 'array into Go struct field Outer.Inner of type pkg.Inner'],
  ['{"Labels":{"a":1}}', 'number into Go struct field Outer.Head.Labels of type string'],
  ['{"Parts":{}}', 'object into Go struct field Outer.Parts of type []*pkg.Part'],
  ['{"Parts":[{"Size":1},{"Size":"x"}]}', 'string into Go struct field Part.Parts.Size of type int64'],
  ['{"On":"first","Name":1}', 'string into Go struct field Outer.On of type bool'],
  ['[]', 'array into Go value of type pkg.Outer'],
])('%s is rejected with the field path', (json, message) => {
  expect(() => read(json)).toThrow(`json: cannot unmarshal ${message}`);
});

test('invalid base64 is rejected', () => {
  expect(() => read('{"Data":"a=b"}')).toThrow('illegal base64 data at input byte 1');
});
