// The implementation of a transaction on the leader. Its writes go to an overlay on the committed state,
// which stays unchanged, and become store actions. It exists only within one call of the writer and is never
// saved.

import { enablePatches, isDraft, produceWithPatches } from 'immer';
import type { Kind, Meta, Records } from '../model/objects.ts';
import { assert } from '../sim/assert.ts';
import { type Bucket, putInBucket, readBucket } from './buckets.ts';
import { completeRecord } from './complete.ts';
import { StoreError } from './errors.ts';
import type { Change, StoreEvent } from './event.ts';
import { freezeAll } from './freeze.ts';
import { type BucketOps, emptyIndex, foldName, nameOf, type RecordIndex, reindex } from './record-index.ts';
import { estimateSize } from './size.ts';
import { type Store, tableIndex } from './tables.ts';
import type { Transaction } from './transaction.ts';

enablePatches();

/** The maximum estimated size of a proposal in bytes; a larger one is rejected (R-R8). */
export const maxTransactionSize = 1_572_864;
/**
 * A batch ends after this many changes or estimated bytes; the latter is three quarters of the maximum
 * (R-R202).
 */
const batchChanges = 200;
const batchSize = 1_179_648;
/** Estimated bytes of an action besides its record: tag, ID and framing. */
const actionOverhead = 32;

/** A transaction with its result. */
export interface RunningTransaction extends Transaction {
  /** Estimated bytes written so far; to be compared with `maxTransactionSize` before proposing. */
  readonly size: number;
  /**
   * The writes in order. Each create, update and remove is an action of its own, even if several concern the
   * same record (E-107). Empty when nothing has changed; nothing is proposed then (R-R200).
   */
  actions(): readonly StoreEvent[];
}

/** What a transaction has written to one table. */
interface Overlay<R> {
  /** The newest state of each written record, and the IDs of removed ones. */
  readonly records: Map<string, R>;
  readonly removed: Set<string>;
  /** The record that was last read or written: a record is usually read just before it is written. */
  latest: R | undefined;
  readonly log: Change<R>[];
  /**
   * The changes of each bucket, computed from the log when they are first read. The scheduler never reads
   * them.
   */
  index: RecordIndex<BucketChanges<R>> | undefined;
  /** How many entries of the log the index contains. */
  indexed: number;
}

/** What a transaction has changed in one bucket. */
interface BucketChanges<R> {
  /** In order; undefined where a record leaves the bucket. */
  readonly changes: { readonly id: string; readonly record: R | undefined }[];
  /** The committed content with the changes applied, once it has been read. */
  merged: Bucket<R> | undefined;
}

function noChanges<R>(): BucketChanges<R> {
  return { changes: [], merged: undefined };
}

function changeBucketOps<R extends { readonly id: string }>(): BucketOps<R, BucketChanges<R>> {
  return {
    create: noChanges,
    put(changed, id, record) {
      changed.changes.push({ id, record });
      if (changed.merged !== undefined) putInBucket(changed.merged, id, record);
    },
    // A bucket without changes can still have records.
    isEmpty: () => false,
  };
}

/** Widens an action on one kind to an action on any kind. The compiler can check this only kind by kind. */
const widenAction: { readonly [K in Kind]: (action: StoreEvent<K>) => StoreEvent } = {
  cluster: (action) => action,
  config: (action) => action,
  network: (action) => action,
  node: (action) => action,
  secret: (action) => action,
  service: (action) => action,
  task: (action) => action,
  volume: (action) => action,
};

/**
 * Starts a transaction on the committed state. `version` is the current commit index and becomes the version
 * of everything written (R-R198). The store must not change while the transaction runs: there is only one
 * writer (R-R200).
 */
export function begin(
  store: Store,
  { version, now }: { readonly version: number; readonly now: number },
): RunningTransaction {
  const actions: StoreEvent[] = [];
  const overlays: { [K in Kind]?: Overlay<Records[K]> } = {};
  let latestMeta: Meta | undefined;

  /**
   * The `meta` for `assign`. Tasks that were created together share one object, because there are many of
   * them.
   */
  function metaAfter({ createdAt }: Meta): Meta {
    if (latestMeta?.createdAt !== createdAt)
      latestMeta = Object.freeze({ version, createdAt, updatedAt: now });
    return latestMeta;
  }

  function find<K extends Kind>(kind: K, id: string): Records[K] | undefined {
    const overlay = overlays[kind];
    if (overlay === undefined) return store.tables[kind].get(id);
    if (overlay.latest?.id === id) return overlay.latest;
    let found = overlay.records.get(id);
    if (found === undefined && !(overlay.removed.size > 0 && overlay.removed.has(id))) {
      found = store.tables[kind].get(id);
    }
    if (found !== undefined) overlay.latest = found;
    return found;
  }

  /** The changes of each bucket of a kind; undefined when nothing of that kind was written. */
  function changesOf<K extends Kind>(kind: K): RecordIndex<BucketChanges<Records[K]>> | undefined {
    const overlay = overlays[kind];
    if (overlay === undefined) return undefined;
    const { log } = overlay;
    const changes = overlay.index ?? emptyIndex<BucketChanges<Records[K]>>(noChanges);
    overlay.index = changes;
    if (overlay.indexed < log.length) {
      const ops = changeBucketOps<Records[K]>();
      for (; overlay.indexed < log.length; overlay.indexed++) {
        const change = log[overlay.indexed];
        if (change !== undefined) reindex(kind, changes, ops, change.id, change.before, change.after);
      }
    }
    return changes;
  }

  function findByName<K extends Kind>(kind: K, name: string): Records[K] | undefined {
    const key = foldName(name);
    return merge(tableIndex(store, kind).byName.get(key), changesOf(kind)?.byName.get(key))[0];
  }

  function checkName<K extends Kind>(kind: K, record: Records[K]): void {
    const name = nameOf[kind](record);
    if (name === undefined) return;
    const holder = findByName(kind, name);
    if (holder !== undefined && holder.id !== record.id) {
      throw new StoreError('name conflicts with an existing object');
    }
  }

  function write<K extends Kind>(action: StoreEvent<K>): void {
    const { kind, id } = action;
    overlays[kind] ??= {
      records: new Map(),
      removed: new Set(),
      latest: undefined,
      log: [],
      index: undefined,
      indexed: 0,
    };
    const { records, removed, log } = overlays[kind];
    const after = action.action === 'remove' ? undefined : action.after;
    overlays[kind].latest = after;
    if (after === undefined) {
      records.delete(id);
      removed.add(id);
    } else {
      records.set(id, after);
      if (removed.size > 0) removed.delete(id);
    }
    log.push(action);
    actions.push(widenAction[kind](action));
    tx.size += actionOverhead + (after === undefined ? 0 : estimateSize[kind](after));
    tx.full = actions.length >= batchChanges || tx.size >= batchSize;
  }

  // No getters: V8 would build a slow object for each transaction.
  const tx: RunningTransaction & { full: boolean; size: number } = {
    now,
    full: false,
    size: 0,
    get: find,
    list: (kind) => merge(tableIndex(store, kind).all, changesOf(kind)?.all),
    findByName,
    tasksOfService: (serviceId) =>
      merge(tableIndex(store, 'task').byService.get(serviceId), changesOf('task')?.byService.get(serviceId)),
    tasksOfNode: (nodeId) =>
      merge(tableIndex(store, 'task').byNode.get(nodeId), changesOf('task')?.byNode.get(nodeId)),
    tasksOfSlot: (serviceId, slot) =>
      merge(
        tableIndex(store, 'task').bySlot.get(serviceId)?.get(slot),
        changesOf('task')?.bySlot.get(serviceId)?.get(slot),
      ),

    create(kind, rest) {
      assert(!isDraft(rest), 'a draft must not be used outside its recipe');
      if (find(kind, rest.id) !== undefined) throw new StoreError('object already exists');
      const record = completeRecord[kind](rest, { version, createdAt: now, updatedAt: now });
      freezeAll(record);
      checkName(kind, record);
      write({ action: 'create', kind, id: record.id, after: record });
      return record;
    },

    update(kind, id, recipe) {
      const before = find(kind, id);
      if (before === undefined) throw new StoreError('object does not exist');
      const [edited, patches] = produceWithPatches(before, recipe);
      // There are also no patches when the recipe has undone its own changes.
      if (patches.length === 0) return before;
      assert(edited.id === id && edited.meta === before.meta, 'a recipe must not change id or meta');
      const meta = Object.freeze({ version, createdAt: before.meta.createdAt, updatedAt: now });
      const record = completeRecord[kind](edited, meta);
      // Immer has frozen the parts that it created.
      Object.freeze(record);
      checkName(kind, record);
      write({ action: 'update', kind, id, before, after: record });
      return record;
    },

    assign(kind, id, fields) {
      const before = find(kind, id);
      if (before === undefined) throw new StoreError('object does not exist');
      if (!changesAnyField(before, fields)) return before;
      const record = Object.assign(completeRecord[kind](before, metaAfter(before.meta)), fields);
      Object.freeze(record);
      checkName(kind, record);
      write({ action: 'update', kind, id, before, after: record });
      return record;
    },

    remove(kind, id) {
      const before = find(kind, id);
      if (before === undefined) throw new StoreError('object does not exist');
      write({ action: 'remove', kind, id, before });
    },

    actions: () => actions,
  };
  return tx;
}

/** The records of a bucket as the transaction sees them. */
function merge<R extends { readonly id: string }>(
  committed: Bucket<R> | undefined,
  changed: BucketChanges<R> | undefined,
): readonly R[] {
  if (changed === undefined || changed.changes.length === 0) return readBucket(committed);
  if (changed.merged === undefined) {
    changed.merged = { records: [...readBucket(committed)], shared: false };
    for (const { id, record } of changed.changes) putInBucket(changed.merged, id, record);
  }
  return readBucket(changed.merged);
}

/** Whether an assignment changes anything. Freezes the new values. */
function changesAnyField<R extends object>(before: R, fields: Partial<R>): boolean {
  let changed = false;
  for (const key in fields) {
    const value: unknown = fields[key];
    if (value === before[key]) continue;
    changed = true;
    if (typeof value === 'object' && value !== null && !Object.isFrozen(value)) freezeAll(value);
  }
  return changed;
}
