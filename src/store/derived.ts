// Lazy maintenance of a table's index, which is derived from the table and never saved. The index is built
// when it is first read, and then updated from a log of changes: followers apply every change but are seldom
// read.

import type { Kind, Records } from '../model/objects.ts';
import { type Bucket, emptyBucket, putInBucket } from './buckets.ts';
import type { Change } from './event.ts';
import { type BucketOps, emptyIndex, type RecordIndex, reindex } from './record-index.ts';

/** The index of one table, with the changes that are still to be applied to it. */
export interface DerivedIndex<R> {
  /** Undefined until it is first read. */
  index: RecordIndex<Bucket<R>> | undefined;
  /** The changes that the index does not contain yet. */
  log: Change<R>[];
}

export type Table<R> = ReadonlyMap<string, R>;

/** Added to the table's size in the rebuild threshold, so that small tables are updated incrementally. */
const rebuildSlack = 1_000;

export function emptyDerivedIndex<R>(): DerivedIndex<R> {
  return { index: undefined, log: [] };
}

/** Logs a change that was already made to the table. */
export function logChange<R>(table: Table<R>, derived: DerivedIndex<R>, change: Change<R>): void {
  // An index that has never been read will be built from the whole table.
  if (derived.index === undefined) return;
  derived.log.push(change);
  // With many changes it is faster to rebuild the index. A long log would also keep old records in memory.
  if (derived.log.length <= (table.size + rebuildSlack) / 4) return;
  derived.index = undefined;
  derived.log = [];
}

/** Brings the table's index up to date and returns it. */
export function currentIndex<K extends Kind>(
  kind: K,
  table: Table<Records[K]>,
  derived: DerivedIndex<Records[K]>,
): RecordIndex<Bucket<Records[K]>> {
  derived.index ??= buildIndex(kind, table);
  const { log, index } = derived;
  if (log.length === 0) return index;
  const ops = recordBucketOps<Records[K]>();
  // Only the first and the last state of each record count.
  const indexed = new Set<string>();
  for (const { id, before } of log) {
    if (!indexed.has(id)) reindex(kind, index, ops, id, before, table.get(id));
    indexed.add(id);
  }
  derived.log = [];
  return index;
}

function buildIndex<K extends Kind>(kind: K, table: Table<Records[K]>): RecordIndex<Bucket<Records[K]>> {
  const shelf = emptyIndex<Bucket<Records[K]>>(emptyBucket);
  const ops = recordBucketOps<Records[K]>();
  // In ascending ID order, so that every record goes to the end of its buckets.
  const records = [...table.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
  for (const record of records) reindex(kind, shelf, ops, record.id, undefined, record);
  return shelf;
}

function recordBucketOps<R extends { readonly id: string }>(): BucketOps<R, Bucket<R>> {
  return { create: emptyBucket, put: putInBucket, isEmpty: (bucket) => bucket.records.length === 0 };
}
