// The buckets of a table, which are derived from it and never saved. They are computed when they are first read, and then updated from a
// log of changes: followers see every change but are seldom read.

import type { Kind, Records } from '../model/objects.ts';
import { type Bucket, emptyBucket, place } from './buckets.ts';
import type { Change } from './event.ts';
import { type Binder, emptyShelf, refile, type Shelf } from './shelf.ts';

/** The data derived from one table. */
export interface Derived<R> {
  /** Undefined until it is first read. */
  shelf: Shelf<Bucket<R>> | undefined;
  /** The changes that the shelf does not contain yet. */
  log: Change<R>[];
}

export type Table<R> = ReadonlyMap<string, R>;

/** Up to this many changes, following them one by one is always worth it. */
const allowance = 1_000;

export function nothingDerived<R>(): Derived<R> {
  return { shelf: undefined, log: [] };
}

/** Notes a change that the table already contains. */
export function noteChange<R>(table: Table<R>, derived: Derived<R>, change: Change<R>): void {
  // What has never been read will be computed from the whole table.
  if (derived.shelf === undefined) return;
  derived.log.push(change);
  // With many changes it is faster to start again from the table. A long log would also keep old records in memory.
  if (derived.log.length <= (table.size + allowance) / 4) return;
  derived.shelf = undefined;
  derived.log = [];
}

/** The current buckets of the table. */
export function shelfOf<K extends Kind>(
  kind: K,
  table: Table<Records[K]>,
  derived: Derived<Records[K]>,
): Shelf<Bucket<Records[K]>> {
  derived.shelf ??= fileTable(kind, table);
  const { log, shelf } = derived;
  if (log.length === 0) return shelf;
  const binder = bucketBinder<Records[K]>();
  // Only the first and the last state of each record count.
  const filed = new Set<string>();
  for (const { id, before } of log) {
    if (!filed.has(id)) refile(kind, shelf, binder, id, before, table.get(id));
    filed.add(id);
  }
  derived.log = [];
  return shelf;
}

function fileTable<K extends Kind>(kind: K, table: Table<Records[K]>): Shelf<Bucket<Records[K]>> {
  const shelf = emptyShelf<Bucket<Records[K]>>(emptyBucket);
  const binder = bucketBinder<Records[K]>();
  // In ascending ID order, so that every record goes to the end of its buckets.
  const records = [...table.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
  for (const record of records) refile(kind, shelf, binder, record.id, undefined, record);
  return shelf;
}

function bucketBinder<R extends { readonly id: string }>(): Binder<R, Bucket<R>> {
  return { make: emptyBucket, put: place, isEmpty: (bucket) => bucket.records.length === 0 };
}
