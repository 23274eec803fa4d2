// Orders the keys of JSON data, which a formatter may have moved.

import { isRecord } from '../../simulation/model/is-record.ts';

/** A copy of JSON data with the keys of each object in a fixed order, for a checksum that ignores their order. */
export function withSortedKeys(data: unknown): unknown {
  if (Array.isArray(data)) return data.map(withSortedKeys);
  if (!isRecord(data)) return data;
  const keys = Object.keys(data).sort((a, b) => (a < b ? -1 : 1));
  return Object.fromEntries(keys.map((key) => [key, withSortedKeys(data[key])]));
}
