// Applies `--x-add` and `--x-rm` flags to string lists and maps.

import type { StringMap } from '../../engine/api.ts';
import { splitPair } from '../../model/labels.ts';
import { entriesOf, sortedMap } from '../maps.ts';
import { compareText } from '../output/format.ts';

/** The current and added values minus the removed ones, sorted. */
export function updateSorted(
  current: readonly string[] | undefined,
  added: readonly string[],
  removed: readonly string[],
): readonly string[] {
  return [...(current ?? []), ...added].filter((text) => !removed.includes(text)).sort(compareText);
}

/** Removes keys first, so a key that is both removed and added is kept. */
export function updateMap(
  current: StringMap | null | undefined,
  added: readonly string[],
  removedKeys: readonly string[],
): StringMap {
  const kept = entriesOf(current).filter(([key]) => !removedKeys.includes(key));
  return sortedMap([...kept, ...added.map(splitPair)]);
}

/** Existing variables keep their position, and new ones are appended. */
export function updateVariables(
  current: readonly string[] | undefined,
  added: readonly string[],
  removedNames: readonly string[],
): readonly string[] {
  const kept = (current ?? []).filter((variable) => !removedNames.includes(splitPair(variable)[0]));
  if (added.length === 0) return kept;
  return [...new Map([...kept, ...added].map((variable) => [splitPair(variable)[0], variable])).values()];
}
