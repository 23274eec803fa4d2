// The hash of a whole store, and its incremental update after each transaction.

import type { Kind, Records } from '../model/objects.ts';
import { kinds } from '../model/objects.ts';
import type { StoreEvent } from './event.ts';
import {
  addHash,
  hashField,
  hashOfFields,
  hashRecord,
  hashRemoval,
  hashUpdate,
  subtractHash,
} from './hash.ts';

export interface Hashes {
  /**
   * For each table, in the order of `kinds`, the sum of its records' hashes. Insertion order does not matter.
   */
  readonly tables: readonly number[];
  /** The sum over the tables, each hashed with its name. */
  readonly fields: number;
  readonly whole: number;
}

/**
 * Cached results by transaction. All managers apply the same changes to the same state, so only the first one
 * computes the hashes.
 */
const transitionCache = new WeakMap<readonly StoreEvent[], { readonly from: number; readonly to: Hashes }>();

export function hashesOf(content: { readonly [K in Kind]: ReadonlyMap<string, Records[K]> }): Hashes {
  let fields = 0;
  const tables = kinds.map((kind) => {
    let sum = 0;
    for (const record of content[kind].values()) sum = addHash(sum, hashRecord(record));
    fields = addHash(fields, hashField(kind, sum));
    return sum;
  });
  return { tables, fields, whole: hashOfFields(fields) };
}

export function hashesAfter(before: Hashes, events: readonly StoreEvent[]): Hashes {
  const cached = transitionCache.get(events);
  if (cached?.from === before.whole) return cached.to;
  let { fields } = before;
  const tables = before.tables.slice();
  for (const event of events) {
    const at = kinds.indexOf(event.kind);
    const sum = tables[at] ?? 0;
    if (event.action === 'create') tables[at] = addHash(sum, hashRecord(event.after));
    else if (event.action === 'remove') tables[at] = subtractHash(sum, hashRemoval(event.before));
    else tables[at] = addHash(sum, hashUpdate(event.before, event.after));
  }
  for (const [at, kind] of kinds.entries()) {
    if (tables[at] === before.tables[at]) continue;
    fields = addHash(subtractHash(fields, hashField(kind, before.tables[at])), hashField(kind, tables[at]));
  }
  const to = { tables, fields, whole: hashOfFields(fields) };
  transitionCache.set(events, { from: before.whole, to });
  return to;
}
