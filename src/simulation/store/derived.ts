// The indexes of one table, which are derived from it and never saved. An index is built when it is first read, and
// brought up to date from a log of changes when it is read again. So an index that is not read costs nothing.

import { type Bucket, buildBuckets, changesByKey, type Identified, withChanges } from './buckets.ts';
import type { Change } from './event.ts';
import type { KeyOf } from './index-keys.ts';

interface Index<R> {
  /** Without empty ones. */
  readonly buckets: Map<string, Bucket<R>>;
  /** The changes that the buckets do not contain yet. */
  log: Change<R>[];
}

/** Added to the table's size in the limit of a log, so that small tables are updated incrementally. */
const rebuildSlack = 1_000;

export class TableIndexes<R extends Identified> {
  readonly #table: ReadonlyMap<string, R>;
  readonly #indexes = new Map<KeyOf<R>, Index<R>>();

  constructor(table: ReadonlyMap<string, R>) {
    this.#table = table;
  }

  /** Logs a change that was already made to the table. */
  logChange(change: Change<R>): void {
    for (const [keyOf, { log }] of this.#indexes) {
      log.push(change);
      // With many changes it is faster to rebuild the index. A long log would also keep old records in memory.
      if (log.length > (this.#table.size + rebuildSlack) / 2) this.#indexes.delete(keyOf);
    }
  }

  /** Returns the same array until one of its records changes. */
  lookUp(keyOf: KeyOf<R>, key: string): Bucket<R> {
    let index = this.#indexes.get(keyOf);
    if (index === undefined) {
      index = { buckets: buildBuckets(this.#table.values(), keyOf), log: [] };
      this.#indexes.set(keyOf, index);
    }
    if (index.log.length > 0) catchUp(index, keyOf);
    return index.buckets.get(key) ?? [];
  }
}

function catchUp<R extends Identified>(index: Index<R>, keyOf: KeyOf<R>): void {
  const { buckets } = index;
  for (const [key, changes] of changesByKey(index.log, keyOf)) {
    const bucket = withChanges(buckets.get(key) ?? [], changes);
    if (bucket.length === 0) buckets.delete(key);
    else buckets.set(key, bucket);
  }
  index.log = [];
}
