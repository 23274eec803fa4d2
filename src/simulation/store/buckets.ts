// Buckets: the records that have the same key in an index, sorted by ID. A bucket never changes, so callers can
// keep it. Changes are applied in batches, because each batch copies the buckets that it touches.

import type { Change } from './event.ts';
import type { KeyOf } from './index-keys.ts';

export interface Identified {
  readonly id: string;
}

export type Bucket<R> = readonly R[];

/** Groups records into buckets. */
export function buildBuckets<R extends Identified>(
  records: Iterable<R>,
  keyOf: KeyOf<R>,
): Map<string, Bucket<R>> {
  const buckets = new Map<string, R[]>();
  for (const record of records) {
    const key = keyOf(record);
    if (key === undefined) continue;
    const bucket = buckets.get(key);
    if (bucket === undefined) buckets.set(key, [record]);
    else bucket.push(record);
  }
  for (const bucket of buckets.values()) bucket.sort((a, b) => (a.id < b.id ? -1 : 1));
  return buckets;
}

/** The changes of one bucket: the newest record by ID, or undefined if the record has left the bucket. */
type BucketChanges<R> = Map<string, R | undefined>;

/** Groups changes by the key of the buckets that they touch. */
export function changesByKey<R>(
  changes: readonly Change<R>[],
  keyOf: KeyOf<R>,
): Map<string, BucketChanges<R>> {
  const byKey = new Map<string, BucketChanges<R>>();
  const put = (key: string, id: string, record: R | undefined) => {
    const known = byKey.get(key);
    if (known === undefined) byKey.set(key, new Map<string, R | undefined>().set(id, record));
    else known.set(id, record);
  };
  for (const { id, before, after } of changes) {
    const from = before === undefined ? undefined : keyOf(before);
    const to = after === undefined ? undefined : keyOf(after);
    if (from !== undefined && from !== to) put(from, id, undefined);
    if (to !== undefined) put(to, id, after);
  }
  return byKey;
}

/** A copy of a bucket with the changes applied. */
export function withChanges<R extends Identified>(bucket: Bucket<R>, changes: BucketChanges<R>): Bucket<R> {
  const result: R[] = [];
  let next = 0;
  const copyUpTo = (end: number) => {
    for (; next < end; next++) {
      const record = bucket[next];
      if (record !== undefined) result.push(record);
    }
  };
  for (const id of [...changes.keys()].sort((a, b) => (a < b ? -1 : 1))) {
    copyUpTo(search(bucket, id, next));
    if (bucket[next]?.id === id) next++;
    const record = changes.get(id);
    if (record !== undefined) result.push(record);
  }
  copyUpTo(bucket.length);
  return result;
}

/** The first position, from `start` on, of a record whose ID is not below `id`. */
function search(bucket: Bucket<Identified>, id: string, start: number): number {
  let low = start;
  let high = bucket.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const record = bucket[middle];
    if (record !== undefined && record.id < id) low = middle + 1;
    else high = middle;
  }
  return low;
}
