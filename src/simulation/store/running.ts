// The implementation of a transaction on the leader. Its writes go to an overlay on the committed state,
// which stays unchanged, and become store actions. It exists only within one call of the writer and is never
// saved.

import { enablePatches, isDraft, produceWithPatches } from 'immer';
import type { Kind, Meta, Records } from '../model/objects.ts';
import { assert } from '../sim/assert.ts';
import { type Bucket, changesByKey, withChanges } from './buckets.ts';
import { completeRecord } from './complete.ts';
import { StoreError } from './errors.ts';
import type { Change, StoreEvent } from './event.ts';
import { indexQueries, type KeyOf, nameOf } from './index-keys.ts';
import { estimateSize } from './size.ts';
import { lookUp, type Store } from './tables.ts';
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
  /** The indexes that were read after a write. */
  indexes: Map<KeyOf<R>, OverlayIndex<R>> | undefined;
}

/** The buckets of one index that a transaction has changed. */
interface OverlayIndex<R> {
  readonly buckets: Map<string, Bucket<R>>;
  /** How many entries of the log they contain. */
  applied: number;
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

  /** A bucket as the transaction sees it. */
  function bucketAt<K extends Kind>(kind: K, keyOf: KeyOf<Records[K]>, key: string): Bucket<Records[K]> {
    const overlay = overlays[kind];
    if (overlay === undefined) return lookUp(store, kind, keyOf, key);
    overlay.indexes ??= new Map();
    const index = overlay.indexes.get(keyOf) ?? {
      buckets: new Map<string, Bucket<Records[K]>>(),
      applied: 0,
    };
    overlay.indexes.set(keyOf, index);
    const current = (at: string) => index.buckets.get(at) ?? lookUp(store, kind, keyOf, at);
    for (const [at, changes] of changesByKey(overlay.log.slice(index.applied), keyOf)) {
      index.buckets.set(at, withChanges(current(at), changes));
    }
    index.applied = overlay.log.length;
    return current(key);
  }

  function checkName<K extends Kind>(kind: K, record: Records[K]): void {
    const name = nameOf[kind](record);
    if (name === undefined) return;
    const holder = bucketAt(kind, nameOf[kind], name)[0];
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
      indexes: undefined,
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

  const { list, findByName, tasksOfService, tasksOfNode, tasksOfSlot } = indexQueries(bucketAt);
  // No getters and no spread: V8 would build a slow object for each transaction.
  const tx: RunningTransaction & { full: boolean; size: number } = {
    now,
    full: false,
    size: 0,
    get: find,
    list,
    findByName,
    tasksOfService,
    tasksOfNode,
    tasksOfSlot,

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

/**
 * Deep-freezes a record that was created without a draft; Immer freezes what it creates. An object that is
 * already frozen is assumed to be deeply frozen.
 */
function freezeAll<Data extends object>(data: Data): void {
  Object.freeze(data);
  for (const key in data) {
    const content: unknown = data[key];
    if (typeof content === 'object' && content !== null && !Object.isFrozen(content)) freezeAll(content);
  }
}
