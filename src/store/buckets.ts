// Buckets: copy-on-write lists of records, sorted by ID. A bucket returns its own array and copies it before
// the next change, so that reading is free and a list that was read never changes.

export interface Bucket<R> {
  records: R[];
  /** Whether a caller may hold a reference to the array. */
  shared: boolean;
}

export function emptyBucket<R>(): Bucket<R> {
  return { records: [], shared: false };
}

/** The records of a bucket in ascending ID order. The array never changes once it has been handed out. */
export function readBucket<R>(bucket: Bucket<R> | undefined): readonly R[] {
  if (bucket === undefined) return [];
  bucket.shared = true;
  return bucket.records;
}

/**
 * Puts `record` into the bucket, in place of the one with this ID; removes that one if `record` is undefined.
 */
export function putInBucket<R extends { readonly id: string }>(
  bucket: Bucket<R>,
  id: string,
  record: R | undefined,
): void {
  if (bucket.shared) {
    bucket.records = bucket.records.slice();
    bucket.shared = false;
  }
  const { records } = bucket;
  const at = search(records, id);
  if (records[at]?.id !== id) {
    if (record !== undefined) records.splice(at, 0, record);
  } else if (record !== undefined) {
    records[at] = record;
  } else {
    records.splice(at, 1);
  }
}

/** The position of the first record whose ID is not below `id`. */
function search<R extends { readonly id: string }>(records: readonly R[], id: string): number {
  let low = 0;
  let high = records.length;
  const last = records[high - 1];
  // New records often come last.
  if (last === undefined || last.id < id) return high;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const record = records[middle];
    if (record !== undefined && record.id < id) low = middle + 1;
    else high = middle;
  }
  return low;
}
