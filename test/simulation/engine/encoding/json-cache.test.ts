import { expect, test } from 'vitest';
import { cachedJson } from '../../../../src/simulation/engine/encoding/json-cache.ts';

test('a record is encoded again only when its inputs have changed', () => {
  const [record, network] = [{}, {}];
  const inputs = [[1, network], [1, network], [1, {}], [1], [2], [2]];
  expect(inputs.map((each, i) => cachedJson(record, each, () => `${i}`)).join('')).toBe('002344');
  expect(cachedJson({}, [2], () => 'other')).toBe('other');
});
