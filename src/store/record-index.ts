// Secondary indexes over the records of one kind: all records, the tasks of one service, node or slot, and
// the record with a name. The bucket type is generic: a store's buckets contain records, a transaction's
// contain changes. Derived, never saved.

import type { Kind, Records } from '../model/objects.ts';

export interface RecordIndex<B> {
  readonly all: B;
  /** By the folded name. A name belongs to one record; while a snapshot is restored, two can have it. */
  readonly byName: Map<string, B>;
  readonly byService: Map<string, B>;
  readonly byNode: Map<string, B>;
  readonly bySlot: Map<string, Map<number, B>>;
}

/** The operations on one type of bucket. */
export interface BucketOps<R, B> {
  create(): B;
  /** Puts `record` in place of the one with this ID; removes that one if `record` is undefined. */
  put(bucket: B, id: string, record: R | undefined): void;
  isEmpty(bucket: B): boolean;
}

/** Case-folds a name: names are compared case-insensitively (R-R196). */
export function foldName(name: string): string {
  return name.toLowerCase();
}

type Named = Exclude<Kind, 'task' | 'node'>;
const nameOfNamed = (record: Records[Named]): string => foldName(record.spec.name);
const noName = () => undefined;

/**
 * The folded name, which no other record of the kind may have. Nodes and tasks have no unique name (R-R196).
 */
export const nameOf: { readonly [K in Kind]: (record: Records[K]) => string | undefined } = {
  cluster: nameOfNamed,
  config: nameOfNamed,
  network: nameOfNamed,
  node: noName,
  secret: nameOfNamed,
  service: nameOfNamed,
  task: noName,
  volume: nameOfNamed,
};

export function emptyIndex<B>(make: () => B): RecordIndex<B> {
  return { all: make(), byName: new Map(), byService: new Map(), byNode: new Map(), bySlot: new Map() };
}

/** Moves a record from the buckets of its old state to those of its new one. Empty buckets are removed. */
export function reindex<K extends Kind, B>(
  kind: K,
  index: RecordIndex<B>,
  ops: BucketOps<Records[K], B>,
  id: string,
  before: Records[K] | undefined,
  after: Records[K] | undefined,
): void {
  ops.put(index.all, id, after);
  reindexers[kind](index, ops, id, before, after);
}

type Reindexer<R> = <B>(
  index: RecordIndex<B>,
  ops: BucketOps<R, B>,
  id: string,
  before: R | undefined,
  after: R | undefined,
) => void;

const reindexNamed: Reindexer<Records[Named]> = ({ byName }, ops, id, before, after) =>
  move(byName, ops, id, before && nameOfNamed(before), after && nameOfNamed(after), after);

const reindexers: { readonly [K in Kind]: Reindexer<Records[K]> } = {
  cluster: reindexNamed,
  config: reindexNamed,
  network: reindexNamed,
  node: () => {},
  secret: reindexNamed,
  service: reindexNamed,
  task: ({ byService, byNode, bySlot }, ops, id, before, after) => {
    move(byService, ops, id, before?.serviceId, after?.serviceId, after);
    // Tasks without a node are not indexed by node: there can be very many, and each would soon be moved.
    move(byNode, ops, id, before?.nodeId || undefined, after?.nodeId || undefined, after);
    const sameService = before?.serviceId === after?.serviceId;
    if (before !== undefined && !sameService) {
      const slots = slotsAt(bySlot, before.serviceId);
      move(slots, ops, id, before.slot, undefined, undefined);
      if (slots.size === 0) bySlot.delete(before.serviceId);
    }
    if (after === undefined) return;
    move(
      slotsAt(bySlot, after.serviceId),
      ops,
      id,
      sameService ? before?.slot : undefined,
      after.slot,
      after,
    );
  },
  volume: reindexNamed,
};

/**
 * Moves a record from one bucket to another, or changes it in its bucket. An undefined key means no bucket.
 */
function move<Key, R, B>(
  buckets: Map<Key, B>,
  ops: BucketOps<R, B>,
  id: string,
  from: Key | undefined,
  to: Key | undefined,
  record: R | undefined,
): void {
  if (from !== undefined && from !== to) {
    const source = bucketAt(buckets, ops, from);
    ops.put(source, id, undefined);
    if (ops.isEmpty(source)) buckets.delete(from);
  }
  if (to !== undefined) ops.put(bucketAt(buckets, ops, to), id, record);
}

function bucketAt<Key, R, B>(buckets: Map<Key, B>, ops: BucketOps<R, B>, key: Key): B {
  const existing = buckets.get(key);
  if (existing !== undefined) return existing;
  const created = ops.create();
  buckets.set(key, created);
  return created;
}

function slotsAt<B>(bySlot: Map<string, Map<number, B>>, serviceId: string): Map<number, B> {
  const existing = bySlot.get(serviceId);
  if (existing !== undefined) return existing;
  const created = new Map<number, B>();
  bySlot.set(serviceId, created);
  return created;
}
