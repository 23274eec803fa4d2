// String maps as the API encodes them: JSON objects with sorted keys.

import type { StringMap } from '../engine/api.ts';
import { splitPair } from '../model/labels.ts';
import { compareText } from './output/format.ts';

export function sortedMap<V = string>(
  pairs: Iterable<readonly [key: string, value: V]>,
): Readonly<Record<string, V>> {
  return Object.fromEntries([...new Map(pairs)].sort(([a], [b]) => compareText(a, b)));
}

/** The entries of an optional map, sorted by key. */
export function entriesOf(
  map: StringMap | null | undefined,
): readonly (readonly [key: string, value: string])[] {
  return Object.entries(map ?? {}).sort(([a], [b]) => compareText(a, b));
}

/** Parses `key=value` strings. For a duplicate key, the last value wins. */
export function parsePairs(texts: readonly string[]): Map<string, string> {
  return new Map(texts.map(splitPair));
}
