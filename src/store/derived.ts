// Lazy maintenance of a table's index, which is derived from the table and never saved. The index is built
// when it is first read, and then updated from a log of changes: followers apply every change but are seldom
// read.

import type { Kind, Records } from '../model/objects.ts';
import { type Bucket, emptyBucket, place } from './buckets.ts';
import type { Change } from './event.ts';
import { type Binder, emptyShelf, refile, type Shelf } from './shelf.ts';

/** The index of one table, with the changes that are still to be applied to it. */
export interface Derived<R> {
  /** Undefined until it is first read. */
  shelf: Shelf<Bucket<R>> | undefined;
  /** The changes that the index does not contain yet. */
  log: Change<R>[];
}

export type Table<R> = ReadonlyMap<string, R>;

/** Added to the table's size in the rebuild threshold, so that small tables are updated incrementally. */
const rebuildSlack = 1_000;

export function nothingDerived<R>(): Derived<R> {
  return { shelf: undefined, log: [] };
}

/** Logs a change that was already made to the table. */
export function noteChange<R>(table: Table<R>, derived: Derived<R>, change: Change<R>): void {
  // An index that has never been read will be built from the whole table.
  if (derived.shelf === undefined) return;
  derived.log.push(change);
  // With many changes it is faster to rebuild the index. A long log would also keep old records in memory.
  if (derived.log.length <= (table.size + rebuildSlack) / 4) return;
  derived.shelf = undefined;
  derived.log = [];
}

/** Brings the table's index up to date and returns it. */
export function shelfOf<K extends Kind>(
  kind: K,
  table: Table<Records[K]>,
  derived: Derived<Records[K]>,
): Shelf<Bucket<Records[K]>> {
  derived.shelf ??= buildIndex(kind, table);
  const { log, shelf } = derived;
  if (log.length === 0) return shelf;
  const ops = recordBucketOps<Records[K]>();
  // Only the first and the last state of each record count.
  const indexed = new Set<string>();
  for (const { id, before } of log) {
    if (!indexed.has(id)) refile(kind, shelf, ops, id, before, table.get(id));
    indexed.add(id);
  }
  derived.log = [];
  return shelf;
}

function buildIndex<K extends Kind>(kind: K, table: Table<Records[K]>): Shelf<Bucket<Records[K]>> {
  const shelf = emptyShelf<Bucket<Records[K]>>(emptyBucket);
  const ops = recordBucketOps<Records[K]>();
  // In ascending ID order, so that every record goes to the end of its buckets.
  const records = [...table.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
  for (const record of records) refile(kind, shelf, ops, record.id, undefined, record);
  return shelf;
}

function recordBucketOps<R extends { readonly id: string }>(): Binder<R, Bucket<R>> {
  return { make: emptyBucket, put: place, isEmpty: (bucket) => bucket.records.length === 0 };
}
