// Merges what two Compose files say about one object. Unlike in `docker stack`, an empty value overrides too.

import { stringAt } from '../read.ts';
import { isMapping, isSequence, type Mapping, printValue, type Value } from '../value.ts';

/** The keys whose lists a later file replaces as a whole. All other lists are merged. */
const commandLists = ['command', 'entrypoint', 'test'];

/** Merges `later` into a copy of `base`. Both must be in long syntax. */
export function override(base: Mapping, later: Mapping): Mapping {
  const merged = new Map(base);
  for (const [key, value] of later) merged.set(key, overrideValue(key, base.get(key), value));
  return merged;
}

function overrideValue(key: string, base: Value | undefined, later: Value): Value {
  if (isMapping(base) && later === null) return base;
  if (isMapping(base) && isMapping(later)) {
    const changesLogDriver =
      key === 'logging' &&
      base.has('driver') &&
      later.has('driver') &&
      base.get('driver') !== later.get('driver');
    return changesLogDriver ? later : override(base, later);
  }
  if (!isSequence(base) || !isSequence(later) || commandLists.includes(key)) return later;
  return [...new Map([...base, ...later].map((item) => [identityOf(item), item])).values()];
}

/** Returns the key by which a list item replaces an earlier item: its `target` path if it has one, or else its text. */
function identityOf(item: Value): string {
  return (isMapping(item) && stringAt(item, 'target')) || printValue(item);
}
