// `--cap-add` and `--cap-drop`: which Linux capabilities a service's containers gain and lose.

import { compareText } from '../output/format.ts';

export interface Capabilities {
  readonly add: readonly string[];
  readonly drop: readonly string[];
}

/** Stands for every capability. */
const all = 'ALL';
/** Clears the capabilities that were added or dropped before. */
const reset = 'RESET';

/** The capabilities of a new service. Add wins over drop, and `ALL` replaces the rest of its list. */
export function newCapabilities(added: readonly string[], dropped: readonly string[]): Capabilities {
  const add = toSortedList(normaliseAll(added));
  return { add, drop: toSortedList(normaliseAll(dropped)).filter((name) => !add.includes(name)) };
}

/**
 * The capabilities after an update. Adding a dropped capability only removes it from the drop list, and a
 * second update is needed to add it. Dropping works the same way. Add wins over drop.
 */
export function updatedCapabilities(
  current: Capabilities,
  added: readonly string[],
  dropped: readonly string[],
): Capabilities {
  const toAdd = normaliseAll(added);
  const toDrop = normaliseAll(dropped);
  const add = toAdd.delete(reset) ? new Set<string>() : normaliseAll(current.add);
  const drop = toDrop.delete(reset) ? new Set<string>() : normaliseAll(current.drop);
  for (const capability of toDrop) {
    if (toAdd.has(capability)) continue;
    if (!add.delete(capability)) drop.add(capability);
  }
  for (const capability of toAdd) {
    if (!drop.delete(capability)) add.add(capability);
  }
  return { add: toSortedList(add), drop: toSortedList(drop) };
}

function normaliseAll(texts: readonly string[]): Set<string> {
  return new Set(texts.map(normalise));
}

function normalise(text: string): string {
  const name = text.trim().toUpperCase();
  return name === all || name === reset || name.startsWith('CAP_') ? name : `CAP_${name}`;
}

function toSortedList(names: ReadonlySet<string>): readonly string[] {
  if (names.has(all)) return [all];
  return [...names].filter((name) => name !== reset).sort(compareText);
}
